"""Sorting minutes written in Word into notes."""

import pytest

from governance.meetings.minutes import imports
from governance.meetings.minutes.minutes_text import CLOSING, OPENING, list_lines
from governance.models import Access, AgendaItem
from signpost.errors import error_codes
from signpost.inputs.exceptions import UnreadableInputError
from tests.factories.word import bold, definition, in_list, level, p, run, table, word_file

pytestmark = pytest.mark.everyday

ITEMS = [
    AgendaItem(pk=1, number=1, title="Travel and transport"),
    AgendaItem(pk=2, number=2, title="Acme’s claim", public_title="A contract", access=Access.EXEMPT),
    AgendaItem(pk=3, number=3, title="Budget"),
]
WRITTEN = [(1, "Travel & Transport", "Buses were late."), (2, "A contract", "Secret."), (3, "Budget", "It balances.")]
LAYOUTS = {
    "heading styles": lambda number, title, text: p(title, style="H2") + p(text),
    "plain": lambda number, title, text: p(f"Item {number}: {title}") + p(text),
    "minute numbers": lambda number, title, text: bold(f"HWB/4{number}/26\t{title.upper()} (Pages 1-4)") + p(text),
    "misspelt": lambda number, title, text: bold(f"{number}.{title}s") + p(text),
    "automatic numbers": lambda number, title, text: p(title, properties=in_list()) + p(text),
    "run in": lambda number, title, text: p(run(f"{number}. {title}", "<w:b/>"), f": {text}"),
    "table": lambda number, title, text: table([f"{number}.", bold(title) + p(text), ""]),
}


def read(*body, sections=None):
    return imports.read_minutes(word_file(*body, numbering=definition(level(0, "%1."))), ITEMS, sections or {})


@pytest.mark.parametrize("layout", LAYOUTS)
def test_items_are_found_in_any_layout(layout):
    imported = read(*(LAYOUTS[layout](*item) for item in WRITTEN))

    assert imported.notes == {f"note_{number}": f"<p>{text}</p>" for number, _, text in WRITTEN}


def test_text_that_is_not_a_note_is_listed_and_hidden_text_is_removed():
    imported = read(
        p("Present: Ann"),
        p("Also present: the clerk"),
        bold("1. Travel and transport"),
        p("Buses were late.", run("Hidden.", "<w:vanish/>")),
        table(["Route", "<7>"]),
        p("RESOLVED that:"),
        p("(a) fares rise."),
        p("Officers were thanked."),
        bold("1a. Petitions"),
        p("None."),
        bold("2. Acme's claim"),
        p("(The meeting closed at 4.10 p.m.)"),
        sections={"decisions_1": "<p>That fares fall.</p>"},
    )

    assert {name: list_lines(html) for name, html in (imported.notes | imported.left_out).items()} == {
        OPENING: ["Also present: the clerk"],
        "note_1": ["Buses were late.", "Route | <7>", "Officers were thanked."],
        CLOSING: ["(The meeting closed at 4.10 p.m.)"],
        imports.FRONT_MATTER: ["Present: Ann"],
        imports.RESOLUTIONS: ["RESOLVED that:", "(a) fares rise."],
        imports.NOT_ON_AGENDA: ["1a. Petitions", "None."],
    }
    assert error_codes(imported.notices[1:]) == ["hidden_text", "table"]


@pytest.mark.parametrize(
    "lines",
    [
        ["Budget"],
        ["1. Travel and transport"],
        ["3. Budget", "PART II"],
        ["3. Budget", "Exempt appendix", "1. Travel and transport"],
        ["3. Budget", "1. Travel and transport (confidential)"],
    ],
)
def test_private_text_reaches_no_public_note(lines):
    start = bold("1. Travel and transport") + p("Buses were late.") + bold("2. A contract")

    imported = read(start, *map(bold, lines), p("Secret."))

    assert "Secret." in imported.notes.pop("note_2", "") + str(imported.left_out)
    assert "Secret." not in str(imported.notes)


@pytest.mark.parametrize(("heading", "code"), [("Lunch", "no_item_headings"), ("Budget", "private_heading_missing")])
def test_a_file_without_the_headings_is_refused(heading, code):
    with pytest.raises(UnreadableInputError) as raised:
        read(bold(heading), p("Secret."))

    assert raised.value.code == code


@pytest.mark.parametrize("heading", ["5. AOB", "5. A.O.B.", "Item 5: AOUB"])
def test_any_other_business_can_be_abbreviated(heading):
    items = [*ITEMS, AgendaItem(pk=5, number=5, title="Any other business")]
    file = word_file(bold("2. A contract"), p("Secret."), p(heading), p("None."))

    assert imports.read_minutes(file, items, {}).notes == {"note_2": "<p>Secret.</p>", "note_5": "<p>None.</p>"}


@pytest.mark.parametrize("style", [p, bold])
def test_a_heading_that_stays_in_a_private_note_is_reported(style):
    imported = read(style("2. A contract"), p("1. It is secret."), style("3. Money"), p("It balances."))

    (notice,) = (each for each in imported.notices if "exempt note on item 2" in each)
    assert "3. Money" in notice
