"""Import cycles, and imports of test files. The layer contracts are in .importlinter, and `make check` runs them."""

from graphlib import TopologicalSorter

import grimp

from tests.architecture.packages import PACKAGES


def test_there_are_no_import_cycles():
    """Imports inside functions and under TYPE_CHECKING count too."""
    graph = grimp.build_graph(*PACKAGES, cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}

    assert "search.lib.analysis" in imports["search.models"]
    TopologicalSorter(imports).prepare()  # raises CycleError, which lists the modules in the cycle


def test_nothing_imports_a_test_file():
    """Shared helpers belong in a support module, and shared fixtures in a conftest.py."""
    graph = grimp.build_graph("benchmarks", "tests", cache_dir=None)
    test_modules = {module for module in graph.modules if module.rpartition(".")[2].startswith("test_")}
    imports = [
        f"{importer} imports {module}"
        for module in test_modules
        for importer in graph.find_modules_that_directly_import(module)
    ]

    assert __name__ in test_modules
    assert imports == []
