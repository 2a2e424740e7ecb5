"""The random walks through the record, further and longer."""

import pytest
from hypothesis import seed, settings
from hypothesis.stateful import run_state_machine_as_test

from tests.governance.support.random_walks import ExecutiveWalk, RandomWalk
from tests.governance.test_random_walks import UNHURRIED

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("machine", [RandomWalk, ExecutiveWalk])
def test_long_random_walks_through_the_record(db, chance, machine):
    run_state_machine_as_test(
        seed(chance.getrandbits(32))(machine),
        settings=settings(max_examples=10, stateful_step_count=40, suppress_health_check=UNHURRIED),
    )
