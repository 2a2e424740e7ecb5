import pytest

from localoffer.lib.values.ages import AgeRange, parse_age, parse_age_range

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("text", "minimum", "maximum"),
    [
        ("6 to 18 months", 0.5, 1.5),
        ("6-12 months", 0.5, 1),
        ("6m – 2yrs", 0.5, 2),
        ("18 months to 5 years", 1.5, 5),
        ("18 months to 4", 1.5, 4),
        ("6 weeks to 6 months", 0.12, 0.5),
        ("2 years 6 months to 4 years", 2.5, 4),
        ("2½ - 5", 2.5, 5),
        ("6 years - 14 years", 6, 14),
        ("Aged 5-11 yrs.", 5, 11),
        ("Children aged five to eleven", 5, 11),
        ("8-12 year olds", 8, 12),
        ("between 4 and 18", 4, 18),
        ("3 and 4 year olds", 3, 4),
        ("From birth up to 25", 0, 25),
        ("7", 7, 7),
        ("16+", 16, None),
        ("16+ years", 16, None),
        ("6 months+", 0.5, None),
        ("from 8", 8, None),
        ("Over 18s", 18, None),
        ("11 years and over", 11, None),
        ("up to the age of 25", None, 25),
        ("5s and under", None, 5),
        ("Under 5's", None, 4),
        ("under 1", None, 0.92),
        ("2 to under 5", 2, 4),
        ("All ages", None, None),
    ],
)
def test_age_ranges(text, minimum, maximum):
    assert parse_age_range(text) == AgeRange(minimum, maximum)


@pytest.mark.parametrize(
    ("text", "minimum", "maximum", "with_plan"),
    [
        ("Year 7 to 11", 11, 16, None),
        ("Y7", 11, 12, None),
        ("Yr 3-Yr 6", 7, 11, None),
        ("Years 5 & 6", 9, 11, None),
        ("Year 9+", 13, None, None),
        ("Reception", 4, 5, None),
        ("Reception to Year 6", 4, 11, None),
        ("KS2", 7, 11, None),
        ("Key Stage 3 and 4", 11, 16, None),
        ("up to 25 with an EHCP", None, 25, None),
        ("5-18 (up to 25 with an EHC plan)", 5, 18, 25),
        ("0 to 19, or 25 with SEND", 0, 25, None),
    ],
)
def test_school_years_and_conditions_keep_their_text(text, minimum, maximum, with_plan):
    assert parse_age_range(text) == AgeRange(minimum, maximum, with_plan, keep_text=True)


@pytest.mark.parametrize(
    "text",
    [
        *("", "05-Nov", "Nov-16", "05/11/2026", "2026-11-05", "46331", "5/11", "18-5", "Teenagers", "5-8 and 12-16"),
        *("Years 3 and 6", "Year 8 to 7", "Year 20", "Reception to 6", "5-11 with an adult", "not under 5s"),
    ],
)
def test_unclear_ranges_are_not_guessed(text):
    assert parse_age_range(text) is None


@pytest.mark.parametrize(
    ("text", "lower", "upper"),
    [
        ("18 months", 1.5, 1.5),
        ("5.0", 5, 5),
        ("Birth", 0, 0),
        ("Year 11", 15, 16),
        ("16+", 16, None),
        ("up to 25", None, 25),
        ("5-11", None, None),
        ("999", None, None),
    ],
)
def test_single_ages(text, lower, upper):
    assert (parse_age(text), parse_age(text, upper=True)) == (lower, upper)
