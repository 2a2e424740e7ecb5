"""Stateful tests: invalid actions change nothing and valid ones reach the ledger. `make prove` runs more steps."""

import pytest
from hypothesis import settings
from hypothesis.stateful import run_state_machine_as_test

from tests.governance.support.random_walks import SUPPRESSED_CHECKS, ExecutiveWalk, RandomWalk


@pytest.mark.parametrize("machine", [RandomWalk, ExecutiveWalk])
def test_random_walks(db, machine):
    run_state_machine_as_test(
        machine.prepare(),
        settings=settings(max_examples=4, stateful_step_count=10, suppress_health_check=SUPPRESSED_CHECKS),
    )
