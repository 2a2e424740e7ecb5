"""Fixtures for importing tables."""

import pytest

from tests.localoffer.support.feeds import run


@pytest.fixture
def load(tmp_path):
    def load(text, encoding="utf-8"):
        """Import a table and return its warnings."""
        (tmp_path / "clubs.csv").write_text(text, encoding)
        output, _ = run("import_services", tmp_path / "clubs.csv", verbosity=2)
        return [line.removeprefix("warning ") for line in output if line.startswith("warning")]

    return load
