"""A meaning that Word shows by colour, symbol, capitals or direction survives."""

from urllib.parse import quote

import pytest
from bs4 import BeautifulSoup

from signpost.errors import error_codes
from signpost.word.reader import read_word
from tests.factories.word import (
    cell,
    definition,
    font_colour,
    in_list,
    level,
    p,
    run,
    sample,
    shading,
    table,
    word_file,
)

pytestmark = pytest.mark.everyday

RED = shading("FFC7CE")
GREEN = shading("00B050")
BLUE = shading("DEEAF6")
GREY = shading("D9D9D9")


def texts(data, selector):
    return [each.text for each in BeautifulSoup(read_word(data).html, "html.parser").select(selector)]


@pytest.mark.parametrize(
    ("name", "selector", "expected"),
    [
        ("shaded-status", "td:last-child", ["Red", "Amber", "Green"]),
        ("tick-cross-list", "li", ["✓ A personal assistant", "✓ A holiday club", "✗ Household bills", "✗ School fees"]),
        ("outlook-link", "a[href='https://advice.example.org/parents']", ["the advice service"]),
        ("all-capitals", "h2", ["PART A: SEND PANEL", "ROLE OF THE ICB"]),
        ("clauses", "h2, h3, h4", ["1. Duties"]),
        ("clauses", "h2 + p", ["1.1 The school must:"]),
        ("pasted-bullets", "p + p", ["• School reports", "• Clinic letters"]),
    ],
)
def test_sample_files(name, selector, expected):
    assert texts(sample(name), selector) == expected


COLUMNS = {
    "figures": ([cell("41%", RED), cell("90%", GREEN), cell("", GREY)], ["41% (Red)", "90% (Green)", "Grey"]),
    "one colour": ([cell("", GREEN), cell("", GREEN)], ["Green", "Green"]),
    "dots": ([cell(p(run("●", font_colour("FF0000"))))], ["● (Red)"]),
    "already named": ([cell("R", RED), cell("Green", GREEN)], ["R", "Green"]),
    "tinted column": ([cell("Note", BLUE), cell("", BLUE)], ["Note", ""]),
    "timeline": ([cell("", GREY), cell("", "")], ["Grey", ""]),
    "greyed out": ([cell("", GREY)], [""]),
}


@pytest.mark.parametrize("name", COLUMNS)
def test_a_status_colour_is_named_but_decoration_is_not(name):
    cells, expected = COLUMNS[name]
    stripe = [cell("Schools", BLUE), cell("", BLUE)]
    data = word_file(table(["Action", "Now"], *(["Build", each] for each in cells), stripe))
    assert texts(data, "tr + tr td:last-child") == [*expected, ""]


def test_a_table_with_rows_in_status_colours_is_named():
    rows = [[cell("Build", fill), cell("May", fill)] for fill in (RED, GREEN)]
    notices = read_word(word_file(table(["Action", "Due"], *rows))).notices
    assert error_codes(notices)[0] == "table_colour"
    assert "Action Due" in notices[0]


@pytest.mark.parametrize(
    ("bullet", "font", "expected"),
    [("\uf04f", "Wingdings 2", "✗ Rent"), ("✘", "Arial", "✘ Rent"), ("\uf0a7", "Wingdings", "Rent")],
)
def test_only_a_bullet_with_a_meaning_is_kept(bullet, font, expected):
    numbering = definition(level(0, bullet, "bullet", extra=f'<w:rPr><w:rFonts w:ascii="{font}"/></w:rPr>'))
    assert texts(word_file(p("Rent", properties=in_list()), numbering=numbering), "li") == [expected]


def wrap(url):
    return f"https://gbr01.safelinks.protection.outlook.com/ap/w-59584e83/?url={quote(url, safe='')}&data=jo%40example.org&reserved=0"


def test_safe_links_are_unwrapped_in_text_too_and_then_checked():
    url = "https://example.org/a%20b?c=1&d=2"
    link = f'<w:hyperlink r:id="link">{run("Go")}</w:hyperlink>'
    data = word_file(p(f"See {wrap(wrap(url))}. ", link), link=wrap("javascript:alert(1)"))
    assert texts(data, "p, a") == [f"See {url}. Go"]


def test_direction_follows_word_or_else_most_of_the_text():
    body = p("Local Offer اردو", properties="<w:bidi/>"), p("EHC پلان کریں"), p("Ask for اردو")
    assert texts(word_file(*body), "p:not([dir=rtl])") == ["Ask for اردو"]


def test_a_phone_number_reads_left_to_right():
    assert texts(word_file(p("فون 024 7600 0000")), "p") == ["فون \u200e024 7600 0000"]
