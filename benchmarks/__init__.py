"""Benchmarks, filed by feature. `python -m benchmarks --help` explains how to run them."""

from pathlib import Path

_FEATURES = ("cms", "governance", "localoffer", "operations", "search")

# Lets `python -m benchmarks.NAME` find a benchmark without its feature's name.
__path__.extend(str(Path(__file__).parent / feature) for feature in _FEATURES)
