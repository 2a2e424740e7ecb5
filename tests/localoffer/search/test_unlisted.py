"""Search says so when no listing mentions its main word, and shows the closest."""

import pytest

from localoffer.imports.actions.run import import_services
from localoffer.models import GuideIndexPage, GuidePage
from search.bootstrap import set_up_synonyms
from search.indexing.actions import rebuild
from tests.localoffer.support.council import club, page, text, titles

pytestmark = pytest.mark.usefixtures("clubs")


@pytest.fixture
def clubs(council):
    set_up_synonyms()
    listings = [
        club("Friday dance", "FR") | {"description": "Dance to your own music."},
        club("Judo club", "MO") | {"description": "Judo in a fenced yard.", "minimum_age": 12},
        club("Physio group", "TU") | {"description": "Stretching and running."},
        club("Safety workshop", "WE") | {"description": "Locks for a child's room."},
        club("Autism chat", "TH") | {"description": "Talk about sleep, school and haircuts."},
        club("Soccer school", "SA") | {"description": "Bike racks are by the mountain mural."},
    ]
    assert import_services(listings, source="clubs").refused == 0


def get_heading(client, query, **filters):
    return text(page(client, q=query, **filters).h1)


def test_the_answer_comes_before_the_closest_listings(client):
    soup = page(client, q="do you have ballet classes")

    assert text(soup.h1) == "No listing mentions ‘ballet’. These might help."
    assert soup.title.get_text().startswith("No listing mentions ‘ballet’")
    assert "Friday dance" in titles(soup)


@pytest.mark.parametrize(
    ("query", "name"),
    [
        ("laser tag", "laser tag"),
        ("caravan hire in skegness with hoist", "caravan"),
        ("fencing", "fencing"),
        ("bagpipe club", "bagpipe"),
        ("yoga", "yoga"),
        ("athletics", "athletics"),
        ("escape room", "escape room"),
        ("mountain biking", "mountain biking"),
        ("outdoor pilates", "outdoor pilates"),
    ],
)
def test_the_main_word_is_named(client, query, name):
    assert get_heading(client, query).startswith(f"No listing mentions ‘{name}’")


@pytest.mark.parametrize(
    "query",
    [
        "swimming",
        "swimming or ballet",
        "martial arts",
        "football",
        "not ballet",
        "half term is going to kill me",
        "terrified",
        "he collapsed at rugby and is not breathing",
    ],
)
def test_it_is_not_said_of_a_listed_activity_an_upset_word_or_a_danger(client, query):
    assert "No listing" not in get_heading(client, query)


def test_a_guide_or_a_passing_synonym_is_not_the_thing_to_book(client):
    guide = GuidePage(title="Haircuts and autism", summary="Tips for an autistic child.", body="Ask the hairdresser.")
    GuideIndexPage.objects.get().add_child(instance=guide).save_revision().publish()
    rebuild()

    soup = page(client, q="hairdresser that is good with autistic kids")

    assert text(soup.h1).startswith("No listing mentions ‘hairdresser’")
    assert guide.title in titles(soup)


def test_a_listing_that_the_filters_leave_out_still_counts(client):
    assert "No listing" not in get_heading(client, "judo", age="5", day="sunday")
