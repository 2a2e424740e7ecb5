"""Primary and secondary suppression."""

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.unmet_needs.report import MIN_PUBLISHED_COUNT, suppression_mask, with_margins

pytestmark = pytest.mark.everyday

cubes = st.tuples(st.integers(1, 3), st.integers(1, 4), st.integers(1, 4)).flatmap(
    lambda shape: st.lists(st.integers(0, 9), min_size=int(np.prod(shape)), max_size=int(np.prod(shape))).map(
        lambda counts: np.array(counts, np.int64).reshape(shape)
    )
)


@given(cubes)
def test_small_counts_are_suppressed(counts):
    whole = with_margins(counts)

    secret = suppression_mask(whole)

    assert secret[(whole > 0) & (whole < MIN_PUBLISHED_COUNT)].all()


@given(cubes)
def test_components_of_suppressed_totals_are_suppressed(counts):
    secret = suppression_mask(with_margins(counts))

    assert (secret >= secret[:1]).all()
    for axis in range(1, secret.ndim):
        assert (secret >= secret.take([-1], axis)).all()


def is_derivable(whole, secret, axis):
    """Return whether a line with a visible total hides a single non-zero cell, or a small sum."""
    lacking, is_told = (whole * secret).sum(axis=axis), ~secret.take(-1, axis)
    return (is_told & (lacking > 0) & ((secret.sum(axis=axis) == 1) | (lacking < MIN_PUBLISHED_COUNT))).any()


@given(cubes)
def test_suppressed_cells_cannot_be_derived(counts):
    whole = with_margins(counts)

    assert not any(is_derivable(whole, suppression_mask(whole), axis) for axis in range(1, whole.ndim))


def test_smallest_other_cell_is_suppressed_too():
    whole = with_margins(np.array([[3, 9, 6, 0]]))

    assert whole.tolist() == [[3, 9, 6, 0, 18]]
    assert suppression_mask(whole).tolist() == [[True, False, True, False, False]]


def test_large_counts_are_published():
    assert not suppression_mask(with_margins(np.array([[[5, 7], [9, 11]]]))).any()


@given(cubes)
def test_years_and_months_do_not_reveal_each_other(counts):
    whole = with_margins(counts)

    secret = suppression_mask(whole, last_is_within=True)

    assert not is_derivable(whole, secret, -1)
    assert not is_derivable(whole[..., -1], secret[..., -1], -1)
