"""The import rule: logic is layered and never imports a screen, and a screen may import any feature's logic."""

from collections import defaultdict
from graphlib import TopologicalSorter

import grimp
import pytest

from tests.architecture.packages import APPS, PACKAGES

pytestmark = pytest.mark.everyday

# A module is a screen if it, or a package that holds it, has one of these names.
SCREENS = {"admin", "public", "views", "hooks", "ui", "overview"}
# Django and Wagtail start from these, so they may import screens too.
ENTRY_POINTS = {"apps", "management", "middleware", "templatetags", "urls", "wagtail_hooks"}
# A feature's files draw on other features, as its screens do.
FILES = {"exports", "imports"}


@pytest.fixture(scope="module")
def graph():
    """Imports inside functions and under TYPE_CHECKING count too."""
    return grimp.build_graph(*PACKAGES, "training", cache_dir=None)


def _is_screen(module):
    names = module.split(".")[1:]
    return any(name in SCREENS | ENTRY_POINTS or name.endswith("_views") for name in names)


def _is_layered(module):
    return not _is_screen(module) and FILES.isdisjoint(module.split(".")[2:])


def _list_imports(graph, app):
    """Return the imports within one app, as (importer, imported)."""
    modules = graph.find_descendants(app)
    return [
        (module, imported)
        for module in modules
        for imported in graph.find_modules_directly_imported_by(module) & modules
    ]


@pytest.mark.parametrize("app", APPS)
def test_logic_never_imports_a_screen(graph, app):
    screen_imports = [(importer, imported) for importer, imported in _list_imports(graph, app) if _is_screen(imported)]

    assert screen_imports
    assert [(importer, imported) for importer, imported in screen_imports if not _is_screen(importer)] == []


@pytest.mark.parametrize("app", APPS)
def test_the_logic_of_features_is_layered(graph, app):
    uses = defaultdict(set)
    for importer, imported in _list_imports(graph, app):
        feature = importer.split(".")[1]
        used = imported.split(".")[1]
        if feature != used and _is_layered(importer) and _is_layered(imported):
            uses[feature].add(used)

    assert any("models" in used for used in uses.values())
    TopologicalSorter(uses).prepare()  # raises CycleError, which lists the features in the cycle


def test_the_apps_are_layered(graph):
    layers = [{"cms", "training"}, {"localoffer", "governance"}, "search", "signpost"]

    assert graph.find_illegal_dependencies_for_layers(layers) == set()
    assert not graph.direct_import_exists(importer="governance", imported="search", as_packages=True)


def test_there_are_no_import_cycles(graph):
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


def test_everyday_code_never_imports_launch_code(graph):
    """Commands add the demo, starter pages and old website. Erasure's rules delete the copy of that website."""
    launch = {"cms.launch", *graph.find_descendants("cms.launch")}
    importers = {importer for module in launch for importer in graph.find_modules_that_directly_import(module)}

    assert importers - launch == {
        "cms.integrations.personal_data.rules",
        "cms.management.commands.add_starter_pages",
        "cms.management.commands.demo",
        "cms.management.commands.import_site",
    }
