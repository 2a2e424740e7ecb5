"""How our tables of numbers are learned with numpy alone: in ever smaller steps down a slope (Adam: Kingma and Ba, 2015)."""

from collections.abc import Callable

import numpy as np
from numpy.typing import NDArray

Floats = NDArray[np.float32]


def descended(
    start: Floats, slope_at: Callable[[Floats], Floats], *, steps: int, pace: float, forgotten: float = 0
) -> Floats:
    """`start` after so many `steps` against the slope that `slope_at` finds where it has come to; `pace` is the first one's.
    At each step the numbers lose this share of themselves for every unit of the pace (Loshchilov and Hutter, 2019)."""
    reached, mean, square = start.copy(), np.zeros_like(start), np.zeros_like(start)
    for step in range(1, steps + 1):
        slope = slope_at(reached)
        mean += 0.1 * (slope - mean)
        square += 0.001 * (slope**2 - square)
        pace_now = pace * (1 - step / steps)
        reached *= np.float32(1 - forgotten * pace_now)
        length = pace_now * np.sqrt(1 - 0.999**step) / (1 - 0.9**step)
        reached -= np.float32(length) * mean / (np.sqrt(square) + np.float32(1e-8))
    return reached
