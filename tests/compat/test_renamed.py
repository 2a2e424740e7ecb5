"""The import hook for old Python names."""

import subprocess
import sys
from importlib import import_module

import pytest

from signpost.renamed import renamed_modules
from tests.databases import ROOT


@pytest.mark.parametrize(
    ("old_module", "new_module", "name"),
    [
        ("governance.deciding", "governance.decisions.actions.record", "record_decision"),  # the module moved
        ("governance.ledger", "governance.ledger.chain", "head"),  # the module became a package
        ("search.engines.base", "search.backends.base", "Engine"),  # its package is gone too
    ],
)
def test_an_old_name_is_the_new_object_and_warns_the_caller(old_module, new_module, name):
    with pytest.warns(DeprecationWarning, match=f"is now {new_module}.{name}") as caught:
        found = getattr(import_module(old_module), name)

    assert found is getattr(import_module(new_module), name)
    assert caught[0].filename == __file__


def test_an_unknown_name_is_still_an_error():
    with pytest.raises(AttributeError):
        import_module("governance.deciding").no_such_name  # noqa: B018
    with pytest.raises(ModuleNotFoundError):
        import_module("governance.no_such_module")


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_every_row_of_the_table_resolves():
    for module, rows in renamed_modules().items():
        for name, new in rows.items():
            assert getattr(import_module(module), name) if name else import_module(new)


def test_old_names_work_before_django_is_set_up():
    program = "import sys; from governance.refusals import *; refuse_for([]); assert 'django' not in sys.modules"

    subprocess.run([sys.executable, "-c", program], cwd=ROOT, env={}, check=True)
