"""A board's page, in search."""

import pytest

from governance.models import Body
from tests.search.support.queries import run_search

pytestmark = pytest.mark.usefixtures("demonstration")


@pytest.mark.parametrize(
    ("query", "name"),
    [
        ("when is the next partnership board meeting", "SEND and AP Partnership Board"),
        ("who chairs the health and wellbeing board", "Health and Wellbeing Board"),
    ],
)
def test_a_question_about_a_board_leads_to_its_page(client, query, name):
    first = run_search(query).result.hits[0]

    assert first.title == name
    assert first.url.endswith(f"/{Body.objects.get(name=name).slug}/")
    assert client.get(first.url).status_code == 200


@pytest.mark.parametrize("query", ["wellbeing", "health", "board games"])
def test_a_search_for_help_finds_no_board(query):
    assert "board" not in {hit.kind for hit in run_search(query).result.hits}
