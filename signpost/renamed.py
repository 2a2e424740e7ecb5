"""An import hook that keeps the Python names of earlier releases working.

`renamed.csv` lists each old name and its replacement. A row maps either a whole module (`old.module,new.module`) or
one name (`old.module:name,new.module:name`); a name's own row takes precedence. Using an old name issues a
DeprecationWarning.

A renamed method or property has a row `module:Class.old_name,new_name`, with the class's current location. `cms.compat`
adds these to their classes once the models and the class's module have loaded.

Only the standard library is imported here, because `python -m governance.verify` must run without Django.
"""

import csv
import sys
import warnings
from collections.abc import Callable, Sequence
from functools import cache, partial
from importlib import import_module, resources
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType
from typing import Any

_waiting_for_import: dict[str, list[Callable[[], None]]] = {}


@cache
def _rows() -> dict[str, str]:
    lines = resources.files("signpost").joinpath("renamed.csv").read_text().splitlines()
    return {row["old"]: row["new"] for row in csv.DictReader(lines)}


def renamed_members() -> dict[str, str]:
    """Return {"module:Class.old_name": the new name, or the location of an adapter}."""
    return {old: new for old, new in _rows().items() if "." in old.partition(":")[2]}


@cache
def renamed_modules() -> dict[str, dict[str, str]]:
    """Return {old module: {old name: new location}}. The name "" stands for the whole module."""
    modules: dict[str, dict[str, str]] = {}
    for old, new in _rows().items():
        module, _, name = old.partition(":")
        if "." not in name:
            modules.setdefault(module, {})[name] = new
    return modules


def call_when_imported(module: str, callback: Callable[[], None]) -> None:
    """Call `callback` now if `module` is loaded, or else just after it is."""
    if module in sys.modules:
        callback()
    else:
        _waiting_for_import.setdefault(module, []).append(callback)


@cache
def _old_packages() -> set[str]:
    """Return the packages, below the apps themselves, that contained an old module."""
    return {module.rpartition(".")[0] for module in renamed_modules() if module.count(".") > 1}


def _public_names(module: str) -> list[str]:
    rows = renamed_modules().get(module, {})
    moved = vars(import_module(rows[""])) if "" in rows else {}
    return [name for name in {*rows, *moved} if name and not name.startswith("_")]


def _resolve(module: str, name: str) -> Any:
    rows = renamed_modules().get(module, {})
    if name == "__all__":
        own = [attribute for attribute in vars(sys.modules[module]) if not attribute.startswith("_")]
        return own + _public_names(module)
    if name in rows:
        new_module, _, new_name = rows[name].partition(":")
    elif "" in rows and not name.startswith("__") and hasattr(import_module(rows[""]), name):
        new_module = rows[""]
        new_name = name
    else:
        raise AttributeError(f"module {module!r} has no attribute {name!r}")
    warnings.warn(f"{module}.{name} is now {new_module}.{new_name}.", DeprecationWarning, stacklevel=2)
    return getattr(import_module(new_module), new_name)


def _forward_old_names(module: ModuleType) -> None:
    vars(module)["__getattr__"] = partial(_resolve, module.__name__)


class _RemovedModuleLoader(Loader):
    """Load an empty stand-in for a module that no longer exists."""

    def exec_module(self, module: ModuleType) -> None:
        _forward_old_names(module)


class _ExistingModuleLoader(SourceFileLoader):
    """Load a module that still exists, but from which some names or members have moved."""

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        if module.__name__ in renamed_modules():
            _forward_old_names(module)
        for callback in _waiting_for_import.pop(module.__name__, ()):
            callback()


class RenamedFinder(MetaPathFinder):
    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        is_package = name in _old_packages()
        has_old_names = name in renamed_modules() or name in _waiting_for_import
        if not has_old_names and not is_package:
            return None
        spec = PathFinder.find_spec(name, path)
        # A spec without an origin is a leftover folder, such as one that holds only __pycache__.
        if spec is None or spec.origin is None:
            return ModuleSpec(name, _RemovedModuleLoader(), is_package=is_package)
        if has_old_names:
            spec.loader = _ExistingModuleLoader(name, spec.origin)
        return spec


def install() -> None:
    """Add the import hook, unless it is already there."""
    if not any(isinstance(finder, RenamedFinder) for finder in sys.meta_path):
        renamed_modules()  # reading the table imports modules, so it cannot wait until the hook is called
        sys.meta_path.insert(0, RenamedFinder())
