"""The coverage checklist marks each requirement as covered, partly covered or missing."""

import csv

import pytest
from django.db import IntegrityError, connection
from django.test.utils import CaptureQueriesContext
from hypothesis import given
from hypothesis import strategies as st

from localoffer.bootstrap import DATA, set_up
from localoffer.coverage.selectors import CoverageStatus, get_checklist, get_coverage_status
from localoffer.models import CoverageRow, Duty, Service, Status
from tests.localoffer.coverage.support import get_checklist_line, set_requirement

SOME = st.integers(0, 5)


def create_listing_for(code: str) -> Service:
    return Service.objects.create(name=f"For {code}", statutory=[code])


# The rule


@pytest.mark.everyday
@given(SOME, SOME, SOME, SOME)
def test_one_of_each_kind_is_enough_whatever_number_is_stored(
    listings: int, guides: int, wanted: int, wanted_guides: int
) -> None:
    status = get_coverage_status(listings=listings, guides=guides, listings_needed=wanted, guides_needed=wanted_guides)

    assert (status == CoverageStatus.COVERED) == (listings >= min(wanted, 1) and guides >= min(wanted_guides, 1))


@pytest.mark.everyday
def test_some_is_thin_and_none_is_missing() -> None:
    assert get_coverage_status(listings=1, guides=0, listings_needed=1, guides_needed=1) == CoverageStatus.THIN
    assert get_coverage_status(listings=0, guides=1, listings_needed=2, guides_needed=0) == CoverageStatus.THIN
    assert get_coverage_status(listings=0, guides=0, listings_needed=2, guides_needed=0) == CoverageStatus.MISSING


# The rows


@pytest.mark.usefixtures("directory")
def test_the_checklist_has_every_code_from_1_to_54_once() -> None:
    codes = [each.row.code for each in get_checklist().lines]

    assert codes == [f"LO{number:02}" for number in range(1, 55)]


@pytest.mark.usefixtures("directory")
def test_set_up_does_not_overwrite_changes() -> None:
    set_requirement("LO44", listings=99)
    CoverageRow.objects.filter(code="LO01").delete()

    set_up()

    assert get_checklist_line("LO44").row.listings_needed == 99
    assert not CoverageRow.objects.filter(code="LO01").exists()


@pytest.mark.everyday
def test_unverified_rows_have_no_legal_reference() -> None:
    unread = {"LO14", "LO15", "LO16", "LO17", "LO28", "LO29", *(f"LO{number}" for number in range(32, 38)), "LO47"}
    with (DATA / "coverage.csv").open(encoding="utf-8", newline="") as file:
        given_numbers = {row["code"] for row in csv.DictReader(file) if row["reference"]}

    assert not given_numbers & unread


@pytest.mark.usefixtures("directory")
def test_a_row_that_needs_nothing_is_refused() -> None:
    with pytest.raises(IntegrityError):
        set_requirement("LO44")


# Counting


@pytest.mark.usefixtures("directory")
def test_only_public_listings_count() -> None:
    set_requirement("LO44", listings=1)
    hidden = create_listing_for("LO44")
    hidden.status = Status.INACTIVE
    hidden.save()
    assert get_checklist_line("LO44").standing == CoverageStatus.MISSING

    hidden.status = Status.ACTIVE
    hidden.save()

    assert get_checklist_line("LO44").standing == CoverageStatus.COVERED
    assert [each.name for each in get_checklist_line("LO44").listings] == ["For LO44"]


@pytest.mark.usefixtures("directory")
def test_a_listing_that_names_a_code_twice_counts_once() -> None:
    Service.objects.create(name="Twice", statutory=["LO44", "LO44"])

    assert len(get_checklist_line("LO44").listings) == 1


@pytest.mark.usefixtures("directory")
def test_query_count_is_constant() -> None:
    def queries() -> int:
        with CaptureQueriesContext(
            connection,
        ) as captured:
            get_checklist()
        return len(captured)

    get_checklist()  # fills the cached lookups
    create_listing_for("LO44")
    few = queries()
    for number in range(20):
        create_listing_for(f"LO{number + 10}")

    assert queries() == few


# The public page


# The editors' page


@pytest.mark.usefixtures("directory")
def test_missing_statutory_rows_come_first() -> None:
    set_requirement("LO01", listings=1, guides=1)
    create_listing_for("LO01")
    CoverageRow.objects.exclude(code__in=["LO01", "LO02", "LO47"]).delete()
    CoverageRow.objects.filter(code="LO47").update(duty=Duty.SHOULD)

    rows = get_checklist().to_write

    assert [each.row.code for each in rows] == ["LO02", "LO01", "LO47"]
    assert [row.lacks for row in rows[:2]] == ["a listing and a guide", "a guide"]
    assert rows[2].row.duty == Duty.SHOULD
