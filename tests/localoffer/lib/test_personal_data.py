"""Dates of birth in text that is about to be published."""

import pytest

from localoffer.lib.personal_data import find_personal_data

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    "text",
    [
        "Born at home on the 3rd of March",
        "born after a long labour on March 3, 2016",
        "born in Sept. 2016",
        "D.O.B. 03-Mar-16",
        "Date of birth:\n2016-03-03",
        "dob 03 03 2016",
        "The twenty-third of March is her birthday",
        "He turns 11 on 3 March",
    ],
)
def test_written_dates_of_birth_are_found(text: str) -> None:
    assert find_personal_data(text) == ["a date that could be a birthday"]


@pytest.mark.parametrize(
    "text",
    [
        "We will reply by 3 March 2027",
        "He was born in 2016",
        "Children from birth to 25 may join",
        "A group for birth to 5 opens on 3 March",
        "For children born between 1 September 2020 and 31 August 2021",
    ],
)
def test_other_dates_can_be_published(text: str) -> None:
    assert find_personal_data(text) == []
