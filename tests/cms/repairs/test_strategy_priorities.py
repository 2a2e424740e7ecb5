"""Quotations from strategies as councils lay them out. All text is model-written."""

import pytest

from cms.repairs.strategy_priorities import find_extracts

LIST = "<ul><li>Early help</li><li>Work</li></ul>"
HEADINGS = "<h3>Priority 1: Early help</h3><p>Text.</p><h3>Priority 2 – Work</h3>"


@pytest.mark.parametrize(
    "markup",
    [
        HEADINGS,
        "<h2>2. Our priorities:</h2><p>•\t<b>Early help:</b> sooner</p><p>•\tWork</p><p>We asked:</p><p>• Schools</p>",
        "<h2>Our priorities</h2><p>1. <b>Early help:</b> sooner</p><p>2. Work</p><h3>Waits</h3><p>3. Therapy</p>",
        "<h2>Our priorities</h2><p>Text.</p><h3>1. Early help</h3><p>1. Recruit</p><h3>2. Work</h3>",
        f"<h2>4. Our two strategic priorities</h2>{LIST}",
        f"<h2>Priorities for 2026 to 2029</h2><p>We asked:</p><ul><li>Schools</li></ul><p>Our priorities are:</p>{LIST}",
        "<h2>Our priorities</h2><table><tr><td>Priority one: Early help</td><td>Priority two: Work</td></tr></table>",
        "<h2>Changes</h2><ol><li><strong>Early help</strong><br>Sooner.</li><li><strong>Work</strong><br></li></ol>",
        f"<h2>Last time</h2><h3>Priority 1: Places</h3><h2>Our priorities</h2>{HEADINGS}",
    ],
)
def test_priorities_are_found(markup):
    assert [each.title for each in find_extracts(markup).priorities] == ["Early help", "Work"]


@pytest.mark.parametrize(
    "markup",
    [
        "<h2>Our priorities</h2><p>14. We met in May.</p><p>15. We voted.</p>",
        f"<h2>Our priorities</h2><p>1. We met in May.</p><p>2. We heard from:</p>{LIST}",
        f"<h2>Our priorities</h2><p>1. We met in May.</p><p>2. {'word ' * 40}</p>",
        f"<h2>Our priorities</h2><p>The government’s priorities are:</p>{LIST}",
        f"<h2>Our priorities</h2><p>Text.</p><p><b>The last strategy</b></p><p>It had these priorities:</p>{LIST}",
        f"<h2>National priorities</h2>{LIST}",
        f"<h2>Our priorities</h2><p>We chose them with these teams:</p>{LIST}",
        f"<h3>Priority 1: Places</h3>{HEADINGS}",
        f"{HEADINGS}<h3>Priority 4: Places</h3>",
        "<h2>Our priorities</h2><ol><li>Early help</li></ol><p>Text.</p><ol><li>Work</li></ol>",
    ],
)
def test_unclear_priorities_are_not_quoted(markup):
    assert find_extracts(markup).priorities == []


@pytest.mark.parametrize(
    ("markup", "expected"),
    [
        (f"<p>Summary.</p>\n<h2>What this means for you</h2><p>More:</p>{LIST}", ["More:", ["Early help", "Work"]]),
        ("\n<p>Version 3</p><h2>2. Our vision</h2><p>All <s>may</s> belong.<sup>1</sup></p>", ["All belong."]),
        (f"<h2>Vision</h2><p>All belong.</p><p>We will:</p><ul><li>{'word ' * 200}</li></ul>", ["All belong."]),
        ("<h2>Vision</h2><p>2.1 All belong.</p><p>3. <b>Finance</b></p><p>3.1 We must save.</p>", ["All belong."]),
        ("<h2>Vision</h2><p><b>All belong</b></p><p>2.5 million wait.</p>", ["All belong", "2.5 million wait."]),
        (f"<h2>Vision</h2><p>All belong.</p><p>We will:</p><p>a. ask;</p><p>b. {'word ' * 200}</p>", ["All belong."]),
    ],
    ids=["section", "vision", "too long", "bold heading", "bold vision", "lettered list"],
)
def test_the_introduction_is_whole_paragraphs(markup, expected):
    assert find_extracts(markup).introduction == expected
