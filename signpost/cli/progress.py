"""Show which step a long command has reached."""

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from tqdm import tqdm


@contextmanager
def show_steps(title: str, verbosity: int) -> Iterator[Callable[[str], None]]:
    """Yield a function that shows a step's name on standard error.

    A terminal gets one line that is cleared at the end. With `--verbosity 2`, each step gets a line of its own.
    """
    if verbosity > 1:
        yield lambda step: tqdm.write(f"{title}: {step}", file=sys.stderr)
    else:
        with tqdm(disable=None, bar_format="{desc}", leave=False) as bar:
            yield lambda step: bar.set_description_str(f"{title}: {step}")
