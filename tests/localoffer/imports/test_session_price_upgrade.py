"""Sessions that release 8 stored with an amount in their words."""

from contextlib import contextmanager
from unittest.mock import patch

import pytest

from cms.repairs.session_prices import store_prices_once
from localoffer.imports.actions.undo import undo
from localoffer.models import CostOption, Flag, ImportPlan, Patch, PatchRow, Provider, Schedule, Service
from localoffer.schedules.details import get_details
from search.models import LoadedTable
from tests.localoffer.support.prices import import_club, price_of

pytestmark = pytest.mark.django_db


@contextmanager
def release_8():
    with (
        patch("localoffer.imports.writer.time_answers.separate_price", dict),
        patch("localoffer.imports.writer.stated_price.only_repeats_costs", return_value=False),
    ):
        yield


def upgrade():
    LoadedTable.objects.filter(name="session prices").delete()
    store_prices_once()


def stored_prices():
    return list(Schedule.objects.values_list("price", "price_description"))


@pytest.mark.parametrize(
    ("amount", "words", "repaired", "is_flagged"),
    [
        (None, "£3 a session", (3, "a session"), False),
        (3, "£3.00", (3, ""), False),
        (3, "£3 or £30 a term", (3, "or £30 a term"), False),
        (3, "From £3", (None, "From £3"), False),
        (0, "Donations welcome", (None, "Free. Donations welcome"), False),
        (5, "£3 a session", (3, "a session"), True),
        (5, "From £3", (None, "From £3"), True),
    ],
)
def test_families_read_the_same_price_and_the_editor_is_asked_about_a_second(amount, words, repaired, is_flagged):
    Schedule.objects.create(service=Service.objects.create(name="Judo"))
    Schedule.objects.update(price=amount, price_description=words)

    upgrade()

    assert stored_prices() == [repaired]
    assert Flag.objects.exists() == is_flagged


def test_the_editor_is_asked_about_a_listings_price_with_two_amounts():
    CostOption.objects.create(service=Service.objects.create(name="Judo"), amount=7, amount_description="£6 a week")

    upgrade()

    assert "entered as £7, but its words say “£6 a week”" in Flag.objects.get().words


def test_the_listing_stops_repeating_its_sessions_and_the_same_file_changes_nothing():
    with release_8():
        club = import_club("£3.00 a session", "£4 a session")
    assert price_of(club) == "£3.00 a session or £4 a session"

    upgrade()
    import_club("£3.00 a session", "£4 a session")

    assert price_of(club) == ""
    assert stored_prices() == [(3, "a session"), (4, "a session")]
    assert Schedule.history.count() == 2


def test_an_earlier_import_can_still_be_undone(admin_user):
    with release_8():
        import_club("£3 a session", "£3 a session")
        club = import_club("£3 a session", "£4 a session")
    upgrade()

    undo(plan=ImportPlan.objects.latest("pk"), by=admin_user)

    assert stored_prices() == [(None, ""), (None, "")]
    assert price_of(club) == "£3 a session"


def test_a_waiting_request_keeps_its_new_amount():
    with release_8():
        club = import_club("£3 a session", "£4 a session")
    session = club.schedules.all()[0]
    old = get_details(session)._asdict()
    request = Patch.objects.create(
        service=club, provider=Provider.objects.create(email="a@example.org", joined_on="2026-01-01")
    )
    row = PatchRow.objects.create(
        patch=request, key=f"session-{session.pk}", based_on=old, proposed=old | {"price": "5.00"}
    )

    upgrade()

    row.refresh_from_db()
    assert (row.based_on["price"], row.based_on["price_description"]) == ("3.00", "a session")
    assert (row.proposed["price"], row.proposed["price_description"]) == ("5.00", "a session")
