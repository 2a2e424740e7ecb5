"""The number of examples that property tests try."""

import os


def examples(full_run: int) -> int:
    """Return `full_run` if LONG_PROPERTY_RUNS is set, as in `make test-all`, and otherwise a tenth of it."""
    return full_run if os.environ.get("LONG_PROPERTY_RUNS") else max(2, full_run // 10)
