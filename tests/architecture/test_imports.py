import subprocess
import sys
from graphlib import TopologicalSorter
from pathlib import Path

import grimp

from tests.databases import ROOT


def test_apps_import_only_what_stands_below_them():
    # In a process of its own: the linter sets up logging anew, for itself and everybody.
    linted = subprocess.run(
        [Path(sys.executable).parent / "lint-imports"], cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert linted.returncode == 0, linted.stdout


def test_there_are_no_import_cycles():
    """Imports inside functions and under TYPE_CHECKING count too."""
    graph = grimp.build_graph("cms", "governance", "localoffer", "search", "signpost", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}

    assert "search.lib.analysis" in imports["search.models"]
    TopologicalSorter(imports).prepare()  # raises CycleError, which lists the modules in the cycle
