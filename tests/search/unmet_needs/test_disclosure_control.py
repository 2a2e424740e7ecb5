"""Which counts may be told: no small one, and none that gives a small one away."""

import numpy as np
from hypothesis import given
from hypothesis import strategies as st

from search.unmet_needs.disclosure_control import MIN_PUBLISHED_COUNT, suppression_mask, with_margins

cubes = st.tuples(st.integers(1, 3), st.integers(1, 4), st.integers(1, 4)).flatmap(
    lambda shape: st.lists(st.integers(0, 9), min_size=int(np.prod(shape)), max_size=int(np.prod(shape))).map(
        lambda counts: np.array(counts, np.int64).reshape(shape)
    )
)


@given(cubes)
def test_no_small_number_is_told(counts):
    whole = with_margins(counts)

    secret = suppression_mask(whole)

    assert secret[(whole > 0) & (whole < MIN_PUBLISHED_COUNT)].all()


@given(cubes)
def test_no_part_of_what_is_held_back_is_told(counts):
    secret = suppression_mask(with_margins(counts))

    assert (secret >= secret[:1]).all()
    for axis in range(1, secret.ndim):
        assert (secret >= secret.take([-1], axis)).all()


def gives_away(whole, secret, axis):
    """Whether a line whose sum is told lacks a single number that is not 0, or a small number of people."""
    lacking, is_told = (whole * secret).sum(axis=axis), ~secret.take(-1, axis)
    return (is_told & (lacking > 0) & ((secret.sum(axis=axis) == 1) | (lacking < MIN_PUBLISHED_COUNT))).any()


@given(cubes)
def test_no_line_lacks_so_little_that_the_others_give_it_away(counts):
    whole = with_margins(counts)

    assert not any(gives_away(whole, suppression_mask(whole), axis) for axis in range(1, whole.ndim))


def test_the_smallest_of_the_others_is_held_back_beside_a_single_small_one():
    whole = with_margins(np.array([[3, 9, 6, 0]]))

    assert whole.tolist() == [[3, 9, 6, 0, 18]]
    assert suppression_mask(whole).tolist() == [[True, False, True, False, False]]


def test_large_numbers_are_all_told():
    assert not suppression_mask(with_margins(np.array([[[5, 7], [9, 11]]]))).any()


@given(cubes)
def test_neither_a_year_nor_a_month_of_it_gives_the_other_away(counts):
    whole = with_margins(counts)

    secret = suppression_mask(whole, last_is_within=True)

    assert not gives_away(whole, secret, -1)
    assert not gives_away(whole[..., -1], secret[..., -1], -1)
