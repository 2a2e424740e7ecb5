"""A status or a detail field that is declared in one place reaches everything that uses it."""

import os
import subprocess
import sys

import pytest
from django.conf import settings


@pytest.mark.release
def test_a_trial_status_and_trial_detail_fields():
    # Models and forms read the declarations once, at start-up. The other process must not share a test database.
    environment = {name: value for name, value in os.environ.items() if not name.endswith("DATABASE_URL")}
    arguments = ["-p", "tests.governance.plan.trial.declarations", "tests/governance/plan/trial/checks.py"]

    result = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", *arguments],
        cwd=settings.BASE_DIR,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )

    assert result.returncode == 0, result.stdout + result.stderr
    assert "3 passed" in result.stdout
