"""Statistical disclosure control: primary and secondary suppression, as the Office for National Statistics
describes.
"""

import numpy as np
from numpy.typing import NDArray

MIN_PUBLISHED_COUNT = 5


def with_margins(counts: NDArray[np.int64]) -> NDArray[np.int64]:
    """Append a total along every axis except the first."""
    for axis in range(1, counts.ndim):
        counts = np.concatenate([counts, counts.sum(axis=axis, keepdims=True)], axis=axis)
    return counts


def suppression_mask(counts: NDArray[np.int64], *, last_is_within: bool = False) -> NDArray[np.bool_]:
    """Return a mask of the cells to suppress in `counts`, which includes margins.

    Index 0 of the first axis counts everybody, and the other indices count subsets. Counts from 1 to 4 are
    suppressed. So is every component of a suppressed total, even 0, because components give a lower bound and zeros
    locate the few. If a line has only one suppressed cell, or they sum to less than five, they could be derived, so
    its smallest other cell is suppressed too, repeatedly. Every table is a slice of the same array, so no table
    reveals what another suppresses.

    With `last_is_within`, the last axis subdivides the one before, as months do a year. Only whole-year totals are
    then summed across years, because no table shows all Septembers.
    """
    suppressed = (counts > 0) & (counts < MIN_PUBLISHED_COUNT)
    axes = [
        (axis, np.s_[..., -1:] if last_is_within and axis == counts.ndim - 2 else np.s_[...])
        for axis in range(1, counts.ndim)
    ]
    while True:
        before = int(suppressed.sum())
        suppressed |= suppressed[:1]
        for axis, region in axes:
            suppressed[region] |= suppressed[region].take([-1], axis)
        # Secondary suppression must wait until all components are suppressed.
        if int(suppressed.sum()) == before and not any(
            _suppress_secondary(counts[region], suppressed[region], axis) for axis, region in axes
        ):
            return suppressed


def _suppress_secondary(counts: NDArray[np.int64], suppressed: NDArray[np.bool_], axis: int) -> bool:
    """Suppress one more cell in each line along `axis` that could be derived. Return whether any was."""
    hidden_total = (counts * suppressed).sum(axis=axis, keepdims=True)
    is_derivable = (suppressed.sum(axis=axis, keepdims=True) == 1) | (hidden_total < MIN_PUBLISHED_COUNT)
    visible = np.where((counts > 0) & ~suppressed, counts, np.iinfo(np.int64).max)
    smallest = visible.argmin(axis=axis, keepdims=True)
    must = (hidden_total > 0) & is_derivable & (np.take_along_axis(visible, smallest, axis) < np.iinfo(np.int64).max)
    np.put_along_axis(suppressed, smallest, np.take_along_axis(suppressed, smallest, axis) | must, axis)
    return bool(must.any())
