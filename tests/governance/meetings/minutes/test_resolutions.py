"""The layout of a resolution in the minutes."""

import pytest

from governance.meetings.minutes.exports.minutes_record import format_resolution, to_html
from governance.meetings.minutes.minutes_text import list_lines

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("wording", "outcome", "number", "lines"),
    [
        ("That it be noted.", "Noted", "12", ["Minute 12. RESOLVED: That it be noted."]),
        ("That:\n(a) fares rise.", "Approved", "", ["RESOLVED:", "That:", "(a) fares rise.", "Outcome: Approved"]),
        (
            "RESOLVED that deferred fees wait.",
            "Deferred",
            "",
            ["RESOLVED that deferred fees wait.", "Outcome: Deferred"],
        ),
    ],
)
def test_resolved_and_the_outcome_are_each_said_once(wording, outcome, number, lines):
    assert list_lines(to_html(format_resolution(wording, outcome, number))) == lines
