"""Urgent help is safe when the kind of danger is guessed wrongly, and says what each number is for."""

import pytest
from django.test import Client

from search.crisis.levels import Level
from search.crisis.theme_help import DEFAULT_INSTRUCTIONS
from search.models import CrisisInstruction
from tests.localoffer.support.council import page, text

pytestmark = pytest.mark.usefixtures("council")

FIRST = "Call 999 if someone is hurt, very ill or in danger."
QUERIES = ["I need help now", "I want to die", "my husband hits me", "we are homeless tonight", "my son is missing"]


@pytest.mark.parametrize("query", QUERIES)
def test_the_panel_opens_with_999_and_gives_each_number_once(client: Client, query: str) -> None:
    panel = page(client, q=query).select_one(".urgent")

    instruction, button, note = panel.h2.find_next_siblings()[:3]
    assert text(instruction) == FIRST
    assert panel.select(".govuk-button") == [button]
    assert (text(button), button["href"]) == ("Call 999", "tel:999")
    assert text(note).startswith("If you cannot speak, press 55")
    numbers = [link["href"] for link in panel.select("a[href^='tel:']")]
    assert len(numbers) == len(set(numbers))


@pytest.mark.parametrize("query", ["I need help now", "I want to die"])
def test_111_is_one_entry_that_explains_both_uses(client: Client, query: str) -> None:
    entry = text(page(client, q=query).select_one(".urgent a[href='tel:111']").find_parent("li"))

    assert "Medical advice" in entry
    assert "mental health" in entry


@pytest.mark.parametrize("query", QUERIES[:2])
def test_json_and_the_feed_start_with_999(client: Client, query: str) -> None:
    assert client.get("/local-offer/search.json", {"q": query}).json()["urgent"]["instruction"].startswith(FIRST)
    assert f">{FIRST}" in client.get("/local-offer/search.atom", {"q": query}).text


def test_an_editors_wording_follows_the_fixed_instruction(client: Client) -> None:
    CrisisInstruction.objects.create(theme="housing", text="Go to the Civic Centre.")

    panel = text(page(client, q="we are homeless tonight").select_one(".urgent"))

    assert panel.index(FIRST) < panel.index("Go to the Civic Centre.")


def test_each_section_of_the_help_page_says_when_to_call_999(client: Client) -> None:
    soup = page(client, "/help-now/")

    assert text(soup.select_one(".urgent .urgent__first")) == FIRST
    for theme in DEFAULT_INSTRUCTIONS:
        assert text(soup.find(id=theme).find_next_sibling()).startswith(FIRST)


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("I can't cope any more", "you do not have to face it alone. You can talk to Samaritans. Call 116 123"),
        ("the wheelchair is too heavy", "NHS 111 can tell you where to go, day or night. Call 111"),
        ("my child is missing", "Is someone hurt, very ill or in danger? Call 999"),
        ("childline", "Childline: Under 19? Talk or chat about anything."),
    ],
)
def test_the_calm_line_says_what_its_number_is_for(
    client: Client, monkeypatch: pytest.MonkeyPatch, query: str, expected: str
) -> None:
    monkeypatch.setattr("search.crisis.assessment.detect_level", lambda text: Level.POSSIBLE)

    line = page(client, q=query).select_one("#calm-line")

    assert expected in text(line)
    assert line.select("a")[-1]["href"] == "/help-now/"
