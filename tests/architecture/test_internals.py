"""Only `signpost/internals/` patches Wagtail or gunicorn, or uses their private names."""

import ast
import re
from importlib.util import find_spec
from inspect import isfunction
from pathlib import Path

import pytest
from django.urls import get_resolver

from tests.architecture.packages import PACKAGES
from tests.databases import ROOT

pytestmark = pytest.mark.everyday

LIBRARIES = ("wagtail", "wagtail_modeladmin", "modelsearch", "gunicorn")
INTERNALS = ROOT / "signpost" / "internals"
DEFINITION = re.compile(r"(?:def |class |\.|^ *)(_[a-zA-Z]\w*)(?: =|\(self|\(cls)", re.MULTILINE)
# The libraries use these, but they are Python's or Django's.
OTHER_NAMES = {"_exit", "_meta", "_state", "_iterable_class"}


@pytest.fixture(scope="module")
def private_names():
    folders = [Path(find_spec(library).origin).parent for library in LIBRARIES]
    paths = [path for folder in folders for path in folder.rglob("*.py")]
    sources = [path.read_text("utf-8") for path in paths if not {"test", "tests"} & set(path.parts[-5:])]
    return set(DEFINITION.findall("\n".join(sources))) - OTHER_NAMES


def list_imported_names(nodes):
    imports = [node for node in nodes if isinstance(node, ast.ImportFrom)]
    from_libraries = [node for node in imports if (node.module or "").partition(".")[0] in LIBRARIES]
    return {alias.asname or alias.name for node in from_libraries for alias in node.names}


def list_own_names(nodes):
    functions = {node.name for node in nodes if isinstance(node, ast.FunctionDef)}
    assigned = [node for node in nodes if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store)]
    return functions | {node.attr for node in assigned if ast.unparse(node.value) == "self"}


def get_patched_name(node):
    """Return `A` for `A.b.c = ...` or `setattr(A, ...)`."""
    if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
        return ast.unparse(node).partition(".")[0]
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id == "setattr":
        return ast.unparse(node.args[0]).partition(".")[0]
    return None


def find_uses(source, private_names):
    """Return a module's patches, and the libraries' private names that it uses without defining them."""
    nodes = list(ast.walk(ast.parse(source)))
    imported = list_imported_names(nodes)
    patches = {name for name in map(get_patched_name, nodes) if name in imported}
    used = imported | {node.attr for node in nodes if isinstance(node, ast.Attribute)}
    return patches | ((used & private_names) - list_own_names(nodes))


@pytest.mark.parametrize(
    ("source", "found"),
    [
        ("from wagtail.models import Page\nPage.save = print", {"Page"}),
        ("from wagtail.models import Page\nsetattr(Page, 'save', print)", {"Page"}),
        ("request._wagtail_route_for_request = None", {"_wagtail_route_for_request"}),
        ("self._get_title_column('name')", {"_get_title_column"}),
        ("self._hooks = []\nprint(self._hooks)", set()),
    ],
)
def test_the_check_finds_patches_and_private_names(source, found, private_names):
    assert find_uses(source, private_names) == found


def test_no_other_module_has_a_patch_or_a_private_name(private_names):
    paths = [path for package in PACKAGES for path in (ROOT / package).rglob("*.py") if path.parent != INTERNALS]
    sources = {path: path.read_text("utf-8") for path in paths}
    mentions = {path: source for path, source in sources.items() if re.search("|".join(LIBRARIES), source)}
    uses = {path: find_uses(source, private_names) for path, source in mentions.items()}

    assert {path: names for path, names in uses.items() if names} == {}


def list_subclasses(base):
    return {base}.union(*map(list_subclasses, type.__subclasses__(base)))


def get_package(cls):
    return str(cls.__module__).partition(".")[0]


def list_private_methods(cls):
    return {name for name in vars(cls) if re.match("_[a-z]", name) and isfunction(vars(cls)[name])}


def test_no_other_class_overrides_a_private_method():
    get_resolver().url_patterns  # noqa: B018 (imports every view)
    ours = [cls for cls in list_subclasses(object) if get_package(cls) in PACKAGES]
    overrides = [
        f"{cls.__module__}.{cls.__name__}.{name}"
        for cls in ours
        for base in cls.__mro__
        if get_package(base) in LIBRARIES and not cls.__module__.startswith("signpost.internals.")
        for name in list_private_methods(cls) & list_private_methods(base)
    ]

    assert overrides == []


def test_each_module_says_when_to_delete_it_and_has_a_test():
    for path in INTERNALS.glob("*.py"):
        if path.stem not in ("__init__", "apps"):
            assert "Delete " in ast.get_docstring(ast.parse(path.read_text("utf-8"))), path
            assert (ROOT / "tests" / "signpost" / "internals" / f"test_{path.name}").is_file()
