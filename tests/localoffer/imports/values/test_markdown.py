"""Markdown in imported text."""

import pytest

from localoffer.imports.values.text import strip_markup

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("We sail.\n\n#Access information\nThere is a ramp.", "We sail.\n\nAccess information\nThere is a ramp."),
        ("# About us\r\n##Times ##\r\n### **Cost**", "About us\nTimes\nCost"),
        ("**By bus:** take the 9. **Note: **it is *slow*", "By bus: take the 9. Note: it is slow"),
        ("***Book*** __now__, _please_", "Book now, please"),
        ("See our [joining form](https://example.org/a_(b)).", "See our joining form (https://example.org/a_(b))."),
        ("[hi@example.org](mailto:hi@example.org)", "hi@example.org"),
        ("Bring:\n* a coat\n* lunch", "Bring:\n- a coat\n- lunch"),
        ("<p>**Free** &amp; fun</p>", "Free & fun"),
    ],
)
def test_marks_are_removed(text, expected):
    assert strip_markup(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "#1 club in town\nJoin us at unit #3",
        "#TeamSEND\nJoin us",
        "#Autism #Coventry\nJoin us",
        "#Inspire Youth Club",
        "# of places: 10",
        "A 5* club, £4* or £6*. 2*3*4 and 2 * 3 * 4",
        "£4*\n* Carers go free",
        "*Term time only\n**Book first",
        "https://example.org/_a_/b_c_d?q=*e* or _jo_@example.org",
        "Ages 5 to 11 [approx](ask us)",
    ],
)
def test_marks_that_are_part_of_the_text_stay(text):
    assert strip_markup(text) == text
