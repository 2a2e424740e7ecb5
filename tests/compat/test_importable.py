"""Released functions and classes still import and take their old arguments, unless `deleted.csv` says why not."""

import ast
import csv
import inspect
from pathlib import Path
from pkgutil import resolve_name

import pytest

from tests.compat.test_interfaces import listed

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")

HERE = Path(__file__).parent


def read_rows(path):
    return list(csv.DictReader((HERE / path).read_text().splitlines()))


DELETED = {row["name"] for row in read_rows("deleted.csv")}


def resolves(name):
    try:
        resolve_name(name)
    except (ImportError, AttributeError):
        return False
    return True


def check_calls(function, old_parameters):
    """Raise TypeError if the function refuses or misreads a call that the old parameters allowed."""
    old = ast.parse(f"def old{old_parameters}: ...").body[0].args
    unnamed = [each.arg for each in old.posonlyargs]
    positional = unnamed + [each.arg for each in old.args]
    keywords = {each.arg: None for each in old.kwonlyargs}
    required = positional[: len(positional) - len(old.defaults)]
    required_keywords = {name: None for name, default in zip(keywords, old.kw_defaults, strict=True) if not default}

    signature = inspect.signature(function)
    signature.bind(*required, **required_keywords)
    signature.bind(*unnamed, **{each.arg: None for each in old.args}, **keywords)
    received = signature.bind(*positional, **keywords).arguments
    for name in positional:
        if received.get(name, name) != name:
            raise TypeError(f"{name!r} has changed position")


def test_every_name_imports():
    missing = [name for name in listed("importable.txt") if name not in DELETED and not resolves(name)]

    assert not missing, "Add these to signpost/renamed.csv:\n" + "\n".join(missing)


def test_every_name_takes_its_old_arguments():
    failures = []
    for line in listed("signatures.txt"):
        name = line.partition("(")[0]
        if resolves(name):
            try:
                check_calls(resolve_name(name), line.removeprefix(name))
            except TypeError as error:
                failures.append(f"{line}: {error}")

    assert not failures, "\n".join(failures)


def test_a_deleted_name_is_gone_and_on_no_other_list():
    permanent = {line.partition("(")[0] for line in listed("python-api.txt")}

    assert not DELETED & permanent
    assert not [name for name in DELETED if resolves(name)]


@pytest.mark.parametrize(
    "changed",
    [lambda a: 0, lambda a, b: 0, lambda b, a=0: 0, lambda a, c=0: 0, lambda a, *, b=0: 0, lambda a, b=0, *, c: 0],
    ids=["removed", "default removed", "reordered", "renamed", "keyword only", "new and required"],
)
def test_a_changed_parameter_is_noticed(changed):
    with pytest.raises(TypeError):
        check_calls(changed, "(a, b=...)")
