"""Import cycles. The layer contracts are in pyproject.toml, and `make check` runs them."""

from graphlib import TopologicalSorter

import grimp


def test_there_are_no_import_cycles():
    """Imports inside functions and under TYPE_CHECKING count too."""
    graph = grimp.build_graph("cms", "governance", "localoffer", "search", "signpost", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}

    assert "search.lib.analysis" in imports["search.models"]
    TopologicalSorter(imports).prepare()  # raises CycleError, which lists the modules in the cycle
