import pytest

from localoffer.imports.values.access import Statement, parse_access, parse_column

pytestmark = pytest.mark.everyday


def answers(statements):
    return {each.point: each.answer for each in statements if each.point}


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Wheelchair Access To Building;Induction Loop;", {"step_free": "yes", "hearing_loop": "yes"}),
        ("Wheelchair Access WC", {"accessible_toilet": "yes"}),
        ("No wheelchair access", {"step_free": "no"}),
        ("Not suitable for wheelchair users.", {"step_free": "no"}),
        ("Hoist: no | Lift - yes", {"hoist": "no", "lift": "yes"}),
        ("Step-free but no disabled toilet", {"step_free": "yes", "accessible_toilet": "no"}),
        ("No lift or hearing loop", {"lift": "no", "hearing_loop": "no"}),
        ("Sorry, there is no wheelchair access", {"step_free": "no"}),
        ("No lift, hoist", {"lift": "no"}),
        ("Not fully wheelchair accessible", {"step_free": "partly"}),
        ("Wheelchair access; ground floor only", {}),
    ],
)
def test_features_respect_negation(text, expected):
    assert answers(parse_access(text)) == expected


@pytest.mark.parametrize(
    "text",
    [
        "Parking On Site",
        "No ramp",
        "Lift (out of order)",
        "Wheelchair access?",
        "Wheelchair access, but not to the hall",
        "Lift and hoist not available",
        "No parking, lift or hoist",
        "We don't have parking, lift, hoist",
        "Not available: lift; hoist",
    ],
)
def test_anything_uncertain_stays_as_written(text):
    assert parse_access(text) == [Statement(text)]


def test_cell_can_answer_its_heading():
    assert answers(parse_column("Wheelchair accessible? (Y/N)", "N")) == {"step_free": "no"}
    assert parse_column("Disabled access", "Yes") == [Statement("Disabled access: Yes")]
    assert parse_column("Hoist", "n/a") == []
    assert answers(parse_column("Wheelchair access", "No - upstairs")) == {"step_free": "no"}
    assert answers(parse_column("Wheelchair access", "Yes, garden only")) == {}
    assert answers(parse_column("Disabled access", "Yes - ramp, lift")) == {"step_free": "yes", "lift": "yes"}
