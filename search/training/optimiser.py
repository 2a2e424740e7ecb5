"""The Adam optimiser (Kingma and Ba, 2015) in NumPy, with linear learning rate decay."""

from collections.abc import Callable

import numpy as np
from numpy.typing import NDArray

Floats = NDArray[np.float32]


def adam(
    start: Floats, slope_at: Callable[[Floats], Floats], *, steps: int, pace: float, forgotten: float = 0
) -> Floats:
    """Return the parameters after `steps` updates from `start`, with decoupled weight decay (Loshchilov and Hutter,
    2019).
    """
    parameters, mean, square = start.copy(), np.zeros_like(start), np.zeros_like(start)
    for step in range(1, steps + 1):
        gradient = slope_at(parameters)
        mean += 0.1 * (gradient - mean)
        square += 0.001 * (gradient**2 - square)
        rate = pace * (1 - step / steps)
        parameters *= np.float32(1 - forgotten * rate)
        length = rate * np.sqrt(1 - 0.999**step) / (1 - 0.9**step)
        parameters -= np.float32(length) * mean / (np.sqrt(square) + np.float32(1e-8))
    return parameters
