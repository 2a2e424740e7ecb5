"""Suggestions, and their accuracy on directories that were not used to choose the method."""

import json
from collections import Counter
from datetime import date, time
from pathlib import Path

import pytest

from localoffer.imports.reader import parse_listing
from localoffer.imports.sources import rows
from localoffer.imports.term_mapping import Terms
from localoffer.imports.writer.suggestions import suggest_for
from localoffer.models import Term, Vocabulary
from localoffer.suggestions.suggester import Suggester, suggest_categories
from localoffer.suggestions.types import Evidence, Suggestion

pytestmark = pytest.mark.usefixtures("council")
DATA = Path(__file__).parents[2] / "search" / "data"


def test_a_councils_own_topic_is_suggested() -> None:
    Term.objects.create(vocabulary=Vocabulary.objects.get(code="topic"), name="Sleep", aliases=["bedtime"])

    suggested = suggest_categories(name="Night owls", description="Help when children cannot sleep.", kind="service")

    assert suggested == {"topic": ["sleep"], "need": []}


def test_nothing_is_suggested_without_evidence() -> None:
    assert suggest_categories(name="?", description="", kind="service") == {"topic": [], "need": []}


@pytest.mark.evaluation
def test_accuracy_on_held_out_directories() -> None:
    terms, counts = Terms(), Counter[str]()
    for path in DATA.glob("*/services.ndjson"):
        for listing in map(json.loads, path.read_text().splitlines()):
            labels = {terms.find(each["taxonomy_term"]["name"]) for each in listing.get("attributes", ())}
            kind = listing.get("send", {}).get("kind", "service")
            suggested = suggest_categories(name=listing["name"], description=listing.get("description", ""), kind=kind)
            for facet, codes in suggested.items():
                if expected := {code for vocabulary, code in filter(None, labels) if vocabulary == facet}:
                    for group in (facet, f"activity {facet}") if kind == "activity" else (facet,):
                        counts[f"{group} listings"] += 1
                        counts[f"{group} labels"] += len(expected)
                        counts[f"{group} suggested"] += len(codes)
                        counts[f"{group} right"] += len(expected.intersection(codes))
    print(dict(counts))  # noqa: T201 - the manual quotes these figures

    assert counts["topic right"] / counts["topic suggested"] > 0.85
    assert counts["topic suggested"] / counts["topic listings"] > 0.8
    assert counts["need right"] / counts["need suggested"] > 0.75


@pytest.mark.everyday
def test_sessions_are_told_from_opening_hours() -> None:
    evening = [{"byday": "TU", "opens_at": time(18), "closes_at": time(20)}]
    weekdays = [{"byday": "MO,TU,WE,TH,FR", "opens_at": time(9), "closes_at": time(17)}]
    one_day = [{"opens_at": time(10), "valid_from": date(2028, 4, 1), "valid_to": date(2028, 4, 1)}]
    suggester = Suggester()

    for name, description, schedules, kind in (
        ("Ukulele Strummers", "Beginners welcome", evening, "activity"),
        ("Oak Primary School Chess Club", "", evening, "activity"),
        ("Pre-school gymnastics", "", evening, "activity"),
        ("Egg hunt", "", one_day, "event"),
        ("Owl Line", "Ring for a chat", evening, "helpline"),
        ("Sue's Stars", "Childminder with crafts and singing", evening, "childcare"),
        ("County Sport", "", weekdays, ""),
        ("Citizens Advice", "Drop in", evening, ""),
        ("St Peter's Church", "All welcome", evening, ""),
    ):
        assert suggester.suggest(Evidence(name, description, schedules=schedules)).kind == kind, name


def test_short_breaks_must_be_breaks_from_caring() -> None:
    suggester = Suggester()

    for description in ("We do not offer respite", "Respite for older people", "Short breaks by coach"):
        assert "short-breaks-and-respite" not in suggester.suggest(Evidence("Oaks", description)).topics


def test_only_listings_for_send_count_towards_a_requirement() -> None:
    suggester = Suggester()

    assert suggester.suggest(Evidence("Judo club", "For autistic children")).statutory == ("LO30", "LO44")
    assert suggester.suggest(Evidence("Gaming club", "For autistic teenagers")).statutory == ("LO41", "LO44")
    for description in ("Disabled parking", "Send us a message", "Not suitable for children with additional needs"):
        assert suggester.suggest(Evidence("Judo club", description)).statutory == ()


def test_a_service_that_is_only_for_send_need_not_say_so() -> None:
    assert Suggester().suggest(Evidence("Portage", "Home visits for under 5s")).statutory == ("LO01",)
    assert Suggester().suggest(Evidence("Educational Psychology Service", "We work in schools")).statutory == ("LO12",)
    assert Suggester().suggest(Evidence("Oak School", "A special school", "setting")).statutory == ("LO11",)
    assert Suggester().suggest(Evidence("Elm School", "Has links with a special school", "setting")).statutory == ()


def test_nothing_replaces_what_is_stated() -> None:
    stated = Evidence("SEN judo club", kind="service", topics=["things-to-do"], statutory=["LO30"])

    assert Suggester().suggest(stated) == Suggestion()


def test_only_a_clear_category_is_matched() -> None:
    suggester = Suggester()

    assert suggester.match_category("Arts & Crafts") == ("topic", "things-to-do")
    for name in ("Support", "Health and fitness", "Adult education", "Sight or hearing loss"):
        assert suggester.match_category(name) is None


@pytest.mark.evaluation
def test_import_accuracy_on_held_out_directories() -> None:
    terms = Terms()
    suggester = Suggester()
    counts = Counter[str]()
    for path in DATA.glob("*/services.*json"):
        for row in rows(str(path), source="Test"):
            listing = parse_listing(row, terms=terms, source="Test")
            labels = {
                "type": {listing.values.pop("kind", "")} - {""},
                "topic": {code for vocabulary, code in listing.terms or () if vocabulary == "topic"},
            }
            listing.terms = []
            listing.values.pop("unmapped_terms", None)
            found = suggest_for(listing, suggester)
            suggested = {"type": {found.kind} - {""}, "topic": set(found.topics)}
            for facet, expected in labels.items():
                if expected:
                    counts[f"{facet} listings"] += 1
                    counts[f"{facet} labels"] += len(expected - {"service"})
                    counts[f"{facet} suggested"] += len(suggested[facet])
                    counts[f"{facet} right"] += len(expected & suggested[facet])
    print(dict(counts))  # noqa: T201 - the manual quotes these figures

    assert counts["type right"] / counts["type suggested"] > 0.85
    assert counts["type right"] / counts["type labels"] > 0.55
    assert counts["topic right"] / counts["topic suggested"] > 0.9
    assert counts["topic right"] / counts["topic labels"] > 0.4


@pytest.mark.parametrize(("schedules", "kind"), [([], "event"), ([{"byday": "SA"}], "")])
def test_a_listing_filed_under_events_is_an_event_unless_weekly(schedules, kind) -> None:
    found = Suggester().suggest(Evidence("Santa Grotto", categories=["Events"], schedules=schedules))

    assert (found.kind, found.topics) == (kind, ("things-to-do",))


@pytest.mark.parametrize(
    ("name", "description", "needs"),
    [
        ("Deaf Youth Club", "", ("deaf-and-hearing",)),
        ("Oaks", "A club for autistic teenagers.", ("autism",)),
        ("Oaks", "For disabled children, including those with autism.", ()),
        ("Oaks", "Suitable for wheelchair users. Our coach is deaf.", ()),
        ("Multi-sensory stories", "", ()),
    ],
)
def test_a_need_is_suggested_only_if_the_listing_is_for_it(name, description, needs) -> None:
    assert Suggester().suggest(Evidence(name, description)).needs == needs


@pytest.mark.parametrize(
    ("name", "description", "day", "hours", "kind"),
    [
        ("Chatterbox", "Make friends and build confidence. Call Jo to book.", "TU", 2, "activity"),
        ("Next Steps", "Young adults learn to budget and shop together.", "TU", 2, "activity"),
        ("The Den", "A youth club with games, music and a counsellor.", "TU", 2, "activity"),
        ("Sunbeams", "", "SA", 6, "activity"),
        ("Next Steps", "Drop in to see an adviser.", "TU", 2, ""),
        ("Sunbeams", "", "MO,TU,WE,TH,FR", 6, ""),
    ],
)
def test_sessions_make_a_club_unless_it_reads_like_a_service(name, description, day, hours, kind) -> None:
    schedules = [{"byday": day, "opens_at": time(10), "closes_at": time(10 + hours)}]

    assert Suggester().suggest(Evidence(name, description, schedules=schedules)).kind == kind
