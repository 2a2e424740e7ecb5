"""CSV exports."""

import csv
from io import StringIO

import pytest
from hypothesis import given
from hypothesis import strategies as st

from signpost.exports import csv_export

pytestmark = pytest.mark.everyday


@given(st.lists(st.lists(st.text(), min_size=2, max_size=2)))
def test_no_cell_is_a_formula(rows):
    read = list(csv.reader(StringIO(csv_export.to_csv(["one", "two"], rows).removeprefix("\ufeff"), newline="")))

    assert len(read) == len(rows) + 1
    assert not [cell for row in read for cell in row if cell.startswith(("=", "+", "-", "@"))]
