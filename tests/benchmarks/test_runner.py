"""`python -m benchmarks`, and running one benchmark by its name."""

import subprocess
from contextlib import nullcontext
from importlib.util import find_spec
from pathlib import Path
from unittest.mock import Mock

import pytest

from benchmarks import runner
from benchmarks.catalogue import BENCHMARKS, Benchmark
from benchmarks.support.demo_site import ROOT

RELEASED_NAMES = {
    *("agenda_pack", "cluster_growth", "decision_register", "import_preview", "imports", "indicators"),
    *("inspection_pack", "ledger", "load", "memory", "pages", "plan", "scaling", "schools", "search_engines"),
    *("search_words", "set_up", "site_import", "word_import"),
}


@pytest.fixture
def commands(monkeypatch):
    """The commands that the runner starts, each of which succeeds without running."""
    started = []

    def call(command, **options):
        started.append(" ".join(command).partition(" -m ")[2])
        return 0

    monkeypatch.setattr(subprocess, "call", call)
    return started


@pytest.fixture
def demo_site(monkeypatch):
    mock = Mock(return_value=nullcontext({"DATA_DIR": "demo"}))
    monkeypatch.setattr(runner, "demo_site", mock)
    return mock


def test_every_benchmark_is_listed_and_found_without_its_folder():
    scripts = {path for path in ROOT.glob("benchmarks/*/*.py") if "\ndef main(" in path.read_text()}

    assert set(BENCHMARKS) >= RELEASED_NAMES
    assert {Path(find_spec(f"benchmarks.{name}").origin) for name in BENCHMARKS} == scripts


def test_a_run_goes_on_after_a_failure_and_then_fails(monkeypatch, capfd):
    monkeypatch.setitem(BENCHMARKS, "missing", Benchmark())
    monkeypatch.setitem(BENCHMARKS, "ledger", Benchmark("1"))  # one size, so no times are compared

    assert runner.main(["missing", "ledger"]) == 1

    rows = [line.split() for line in capfd.readouterr().out.splitlines()[-3:]]
    assert {row[0]: row[-1] for row in rows} == {"missing": "FAILED", "ledger": "ok", "total": "FAILED"}


def test_a_default_run_has_every_benchmark_and_loads_the_demo_once(commands, demo_site):
    assert runner.main([]) == 0

    assert len(commands) == len(BENCHMARKS)
    assert f"benchmarks.pages {BENCHMARKS['pages'].quick_arguments} --demo-dir demo" in commands
    demo_site.assert_called_once()


def test_a_full_run_can_use_an_existing_demo(commands, demo_site, tmp_path):
    assert runner.main(["pages", "--full", "--demo-dir", str(tmp_path), "ledger"]) == 0

    assert commands == ["benchmarks.pages --demo-dir demo", "benchmarks.ledger"]
    demo_site.assert_called_once_with(demo_dir=tmp_path)


def test_a_broken_demo_stops_only_the_benchmarks_that_need_it(commands, demo_site):
    demo_site.side_effect = subprocess.CalledProcessError(1, "demo")

    assert runner.main(["--full", "pages", "ledger"]) == 1

    assert commands == ["benchmarks.ledger"]


@pytest.mark.parametrize("arguments", [["ledger", "legder"], ["--demo-dir", "no-such-folder"]])
def test_a_wrong_argument_is_refused_before_anything_runs(commands, arguments):
    with pytest.raises(SystemExit, match="2"):
        runner.main(arguments)

    assert commands == []
