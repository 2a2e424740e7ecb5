"""Sections that have the same heading."""

import pytest

from governance.coproduction.public import _build_text_fragment
from governance.coproduction.sections import find_section, split_sections

pytestmark = pytest.mark.everyday

HEALTH = "<h2>Health</h2><h3>What we will do</h3><p>Cut waits.</p>"
PLAN = f"{HEALTH}<h2>Travel</h2><h3>What we will do</h3><p>Add buses.</p><h2>Costs</h2>A<h2>Costs</h2>B"


def test_each_section_has_a_name_that_finds_it():
    sections = split_sections(PLAN, at_subheadings=True)[1:]

    names = [section.name for section in sections]

    assert names == ["Health", "Health: What we will do", "Travel", "Travel: What we will do", "Costs (1)", "Costs (2)"]
    assert find_section(PLAN, "Travel: What we will do").html == "<p>Add buses.</p>"
    assert find_section(PLAN, "Costs (2)").html == "B"


def test_a_repeated_heading_alone_finds_nothing():
    assert find_section(PLAN, "What we will do") is None
    assert find_section(PLAN, "Costs") is None


def test_a_name_finds_its_section_in_a_copy_from_before_the_repeat():
    assert find_section(HEALTH, "Health: What we will do").html == "<p>Cut waits.</p>"
    assert find_section(HEALTH, "Travel: What we will do") is None


def test_a_link_to_a_repeated_heading_includes_the_words_after_it():
    name = "Travel: What we will do"

    assert _build_text_fragment(name, find_section(PLAN, name)) == "What%20we%20will%20do,-Add%20buses."
