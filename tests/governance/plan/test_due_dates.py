from datetime import date

import pytest

from governance.models.delivery.due_dates import describe_due, format_due, parse_due

PLAN_END = date(2029, 8, 31)


@pytest.mark.parametrize(
    ("text", "due_on", "shown"),
    [
        ("01/03/2028", "2028-03-01", "1 March 2028"),
        ("By end of February 2028", "2028-02-29", "February 2028"),
        ("Dec-27", "2027-12-31", "December 2027"),
        ("Spring term 2028", "2028-03-31", "Spring term 2028"),
        ("summer term 2027/28", "2028-08-31", "Summer term 2028"),
        ("Autumn 2027-28", "2027-12-31", "Autumn term 2027"),
        ("Q4 2027/28", "2028-03-31", "Q4 2027/28 (January to March 2028)"),
        ("Quarter 1 27/28", "2027-06-30", "Q1 2027/28 (April to June 2027)"),
        ("Q2 2029/30", "2029-08-31", "Q2 2029/30 (July to September 2029)"),
        ("On-going", "2029-08-31", "Ongoing"),
    ],
)
def test_an_action_is_due_at_the_end_of_its_period_or_of_the_plan(text, due_on, shown):
    due = parse_due(text, PLAN_END)

    assert (due.due_on.isoformat(), describe_due(*due)) == (due_on, shown)
    assert parse_due(format_due(*due), PLAN_END) == due


@pytest.mark.parametrize("text", ["Q1 2028", "Q4 2027/29", "March", "TBC"])
def test_an_unclear_period_is_not_guessed(text):
    with pytest.raises(ValueError, match=text):
        parse_due(text, PLAN_END)
