"""Seeded randomness, so that failures are reproducible. Run `PROVE_SEED=123 make prove` for another seed."""

import logging
import os
import random

import pytest

logger = logging.getLogger(__name__)
SEED = int(os.environ.get("PROVE_SEED", "1"))


def pytest_report_header() -> str:
    return f"PROVE_SEED={SEED}"


@pytest.fixture
def rng(request: pytest.FixtureRequest) -> random.Random:
    """A generator that depends only on the seed and the test's name."""
    logger.warning("PROVE_SEED=%s make prove repeats this", SEED)  # pytest shows it with a failure
    return random.Random(f"{SEED} {request.node.name}")
