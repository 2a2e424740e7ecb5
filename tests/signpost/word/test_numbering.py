"""Paragraph numbers are the ones that Word shows."""

import pytest
from bs4 import BeautifulSoup

from signpost.errors import error_codes
from signpost.word.reader import read_word
from tests.factories.word import definition, in_list, instance, level, p, style, table, word_file

pytestmark = pytest.mark.everyday

REPORT = definition(level(0, "%1."), level(1, "%1.%2"), level(2, "(%3)", "lowerLetter"))


def item(depth=0, list_id=1):
    return p("x", properties=in_list(list_id, depth))


def numbers(*body, numbering=REPORT, **parts):
    html = read_word(word_file(*body, numbering=numbering, **parts)).html
    return " ".join(BeautifulSoup(html, "html.parser").get_text(" ").replace(" x", "").split())


def test_numbers_continue_across_text_and_tables_and_restart_under_a_new_section():
    body = item(), item(1), item(2), item(2), p("-"), table([item(1), "-"]), item(2), item(), item(1)
    assert numbers(*body) == "1. 1.1 (a) (b) - 1.2 - (a) 2. 2.1"


def test_lists_share_a_count_until_one_restarts():
    restart = '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride>'
    numbering = REPORT + instance(2, 1) + instance(3, 1, restart) + definition(level(0, "A%1"), list_id=4)
    assert numbers(*(item(0, each) for each in (1, 4, 2, 3, 3, 1, 4)), numbering=numbering) == "1. A1 2. 1. 2. 3. A2"


def test_setting_a_paragraphs_number_does_not_repeat_its_section():
    values = "".join(
        f'<w:lvlOverride w:ilvl="{n}"><w:startOverride w:val="{v}"/></w:lvlOverride>' for n, v in enumerate((1, 5))
    )
    assert numbers(item(), item(1, 2), item(0, 2), numbering=REPORT + instance(2, 1, values)) == "1. 1.5 2."


def test_numbers_come_from_inherited_styles_unless_turned_off():
    styles = style("Para", '<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr>')
    styles += style("Child", '<w:basedOn w:val="Para"/>')
    numbering = definition(level(0, "%1", start=4), level(1, "%1.%2", extra='<w:pStyle w:val="Para"/>'))
    body = p("x", style="Para"), p("-", style="Para", properties=in_list(0)), p("x", style="Child"), item()
    assert numbers(*body, numbering=numbering, styles=styles) == "4.1 - 4.2 5"


def test_list_style_refers_to_another_definition():
    numbering = REPORT + definition('<w:numStyleLink w:val="Legal"/>', list_id=2)
    styles = style("Legal", f"<w:pPr>{in_list()}</w:pPr>")
    assert numbers(item(), item(0, 2), numbering=numbering, styles=styles) == "1. 2."


def test_level_can_run_on_and_show_its_parents_as_digits():
    numbering = definition(level(0, "%1", "upperRoman"), level(1, "%1.%2", extra='<w:lvlRestart w:val="0"/><w:isLgl/>'))
    assert numbers(item(), item(1), item(), item(1), numbering=numbering) == "I 1.1 II 2.2"


@pytest.mark.parametrize(("mark", "expected"), [("<w:vanish/>", "1. 3."), ("<w:del/>", "1. 2.")])
def test_hidden_paragraph_counts_but_deleted_one_does_not(mark, expected):
    assert numbers(item(), p(properties=f"{in_list()}<w:rPr>{mark}</w:rPr>"), item()) == expected


def test_number_alone_in_a_cell_is_kept():
    assert numbers(table([p(properties=in_list()), "Recruit"])) == "1. Recruit"


@pytest.mark.parametrize(
    ("name", "start", "expected"),
    [
        ("upperLetter", 28, "BB"),
        ("upperRoman", 49, "XLIX"),
        ("decimalZero", 7, "07"),
        ("ordinal", 12, "12th"),
        ("cardinalText", 3, "Three"),
    ],
)
def test_formats(name, start, expected):
    assert numbers(item(), numbering=definition(level(0, "%1", name, start))) == expected


def test_unknown_format_is_named():
    assert error_codes(read_word(word_file(item(), numbering=definition(level(0, "%1", "hebrew1")))).notices) == [
        "number"
    ]
