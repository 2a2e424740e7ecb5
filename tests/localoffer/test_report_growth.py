"""Reports do not read the rows that they have no use for."""

import pytest

from localoffer.coverage.selectors import get_checklist
from localoffer.models import Contact, Location, Service
from localoffer.reports.short_breaks import get_short_breaks
from tests.database_work import count_sqlite_steps

pytestmark = [pytest.mark.only_on("sqlite"), pytest.mark.usefixtures("directory")]

ADDED = 200


def count_warm_steps(function):
    """Count a call straight after a listing is edited, when only the small lookups are still cached."""
    function()
    Service.objects.filter(name="Saturday club").update(description="Edited.")
    return count_sqlite_steps(function)


def test_the_short_breaks_statement_does_not_read_other_listings():
    Service.objects.create(name="Saturday club", short_break=True)
    before = count_warm_steps(get_short_breaks)

    Service.objects.bulk_create(Service(name="Clinic", slug=f"clinic-{number}") for number in range(ADDED))

    assert count_warm_steps(get_short_breaks) - before < ADDED


def test_the_coverage_report_does_not_read_public_venues_or_contacts():
    club = Service.objects.create(name="Saturday club", statutory=["LO44"])
    before = count_warm_steps(get_checklist)

    Location.objects.bulk_create(Location(name="Hall") for _ in range(ADDED))
    Contact.objects.bulk_create(Contact(service=club, name="Office", is_personal=False) for _ in range(ADDED))

    assert count_warm_steps(get_checklist) - before < ADDED
