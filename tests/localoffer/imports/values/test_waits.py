"""A cell under a heading about waiting."""

import pytest

from localoffer.imports.values.waits import read_wait_cell

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize("cell", ["6", "About 6", "up to 6"])
def test_a_number_takes_its_unit_from_the_heading(cell):
    assert read_wait_cell("Waiting time (weeks)", cell) == f"{cell} weeks"
    assert read_wait_cell("Waiting time", cell) == ""
