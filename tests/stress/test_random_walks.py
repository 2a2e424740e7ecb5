"""Stateful tests: invalid actions change nothing and valid ones reach the ledger."""

import pytest
from django.db import connection
from hypothesis import HealthCheck, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from tests.governance.support.random_walks import ExecutiveWalk, RandomWalk

pytestmark = pytest.mark.slow

# The rules are the same on both databases, so short walks are enough to try PostgreSQL's triggers and constraints.
STEPS = 10 if connection.vendor == "postgresql" else 40
SUPPRESSED_CHECKS = [HealthCheck.too_slow, HealthCheck.data_too_large, HealthCheck.filter_too_much]


@pytest.mark.parametrize("machine", [RandomWalk, ExecutiveWalk])
def test_long_random_walks_through_the_record(db, rng, machine):
    run_state_machine_as_test(
        seed(rng.getrandbits(32))(machine),
        settings=settings(max_examples=3, stateful_step_count=STEPS, suppress_health_check=SUPPRESSED_CHECKS),
    )
