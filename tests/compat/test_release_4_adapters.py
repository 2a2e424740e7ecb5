"""Release 4's functions whose job has passed to others."""

from datetime import date
from pkgutil import resolve_name

import pytest

from localoffer.imports.formats.table.entry import Entry
from localoffer.models import Schedule
from search.lib.dates import today
from search.query import Preference, SearchRequest

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def find_conflicts(description, byday="TU"):
    schedules = [Schedule(freq="WEEKLY", byday=byday)]
    (conflicts,) = resolve_name("localoffer.schedules.conflicts:find_conflicts")("Art club", description, schedules)
    return conflicts


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        ("We meet on the 2nd and 4th Tuesday of the month.", {"weeks": (2, 4), "has_dates": True}),
        ("Term time only.", {"season": "term_time", "is_weekly_in_term": True}),
        ("We meet fortnightly.", {"words": "fortnightly", "has_dates": False}),
    ],
)
def test_a_conflict_gives_the_pattern_in_the_text(description, expected):
    conflict = find_conflicts(description)["TU"]

    assert {name: getattr(conflict, name) for name in expected} == expected


def test_a_conflict_gives_the_date_of_a_single_event():
    tuesday = date.fromisocalendar(today().year + 1, 10, 2)

    assert find_conflicts(f"Held on {tuesday:%A %d %B %Y}.")["TU"].only_date == tuesday


def test_a_day_that_the_text_leaves_alone_has_no_conflict():
    conflicts = find_conflicts("We meet on the first Tuesday of the month.", byday="TU,TH")

    assert conflicts["TU"].weeks == (1,)
    assert conflicts["TH"] is None


@pytest.mark.parametrize(("note", "has_break"), [("Not running in half term", True), ("Bring a towel", False)])
def test_a_break_in_a_note_gives_a_caution(note, has_break):
    check_for_breaks = resolve_name("localoffer.imports.formats.table.cautions:check_for_breaks")

    caution = check_for_breaks(Entry(2, rest={"Notes": note}), [{"freq": "WEEKLY", "byday": "TU"}])

    assert bool(caution) is has_break


@pytest.mark.parametrize(
    ("url", "score"),
    [("/view?id=12&print=1", (1, True, True)), ("/VIEW?id=12", (1, True, False)), ("/view?id=13", None)],
)
def test_an_old_url_is_scored(url, score):
    assert resolve_name("cms.redirects.matching:score_match")("/view?id=12", url) == score


def test_specialists_are_preferred_for_a_query_that_only_names_a_need(directory):
    prefer_specialists = resolve_name("search.pipeline.browsing.specialists:prefer_specialists")
    request = SearchRequest(preferences=(Preference("need", ("autism",)),))

    assert len(prefer_specialists(request).preferences) > 1
    assert prefer_specialists(SearchRequest()) == SearchRequest()
