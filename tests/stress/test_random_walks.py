"""Longer runs of the governance state machine tests."""

import pytest
from hypothesis import seed, settings
from hypothesis.stateful import run_state_machine_as_test

from tests.governance.support.random_walks import SUPPRESSED_CHECKS, ExecutiveWalk, RandomWalk


@pytest.mark.parametrize("machine", [RandomWalk, ExecutiveWalk])
def test_long_random_walks_through_the_record(db, rng, machine):
    run_state_machine_as_test(
        seed(rng.getrandbits(32))(machine.prepare()),
        settings=settings(max_examples=10, stateful_step_count=40, suppress_health_check=SUPPRESSED_CHECKS),
    )
