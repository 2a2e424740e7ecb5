"""Programs written against release 1 keep working: its routes, commands and Python names."""

import argparse
import inspect
from collections import defaultdict
from importlib import import_module
from pathlib import Path

import pytest
from django.core.management import get_commands, load_command_class
from django.urls import URLResolver, get_resolver

RELEASE_1 = Path(__file__).parent / "release_1"


def listed(name):
    return (RELEASE_1 / name).read_text().splitlines()


def url_patterns(resolver, prefix="/"):
    for entry in resolver.url_patterns:
        if isinstance(entry, URLResolver):
            yield from url_patterns(entry, f"{prefix}{entry.pattern}")
        else:
            yield f"{prefix}{entry.pattern}"


def test_every_route_still_exists():
    assert set(listed("routes.txt")) - set(url_patterns(get_resolver())) == set()


@pytest.mark.parametrize("line", listed("commands.txt"))
def test_command_accepts_its_flags(line):
    name, *subcommands = [word for word in line.split() if not word.startswith("-")]
    flags = {word for word in line.split() if word.startswith("-")}

    parser = load_command_class(get_commands()[name], name).create_parser("manage.py", name)
    for subcommand in subcommands:
        (subparsers,) = [action for action in parser._actions if isinstance(action, argparse._SubParsersAction)]
        parser = subparsers.choices[subcommand]

    assert flags <= set(parser._option_string_actions)


def python_api():
    """Return {module: {name: its parameters, or None for a class}}."""
    modules = defaultdict(dict)
    for line in listed("python-api.txt"):
        module, _, declaration = line.partition(":")
        name, is_function, parameters = declaration.rstrip(")").partition("(")
        modules[module][name] = parameters.replace(",", " ").split() if is_function else None
    return modules


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.parametrize(("module", "names"), python_api().items(), ids=python_api())
def test_python_names_resolve_and_accept_their_arguments(module, names):
    for name, parameters in names.items():
        found = getattr(import_module(module), name)
        if parameters is None:
            assert inspect.isclass(found), name
            continue
        signature = inspect.signature(found)
        signature.bind(**dict.fromkeys(parameters))  # raises if one is gone, or a new one is required
        positional = [each.name for each in signature.parameters.values() if each.kind is each.POSITIONAL_OR_KEYWORD]
        old_positional = [each for each in parameters if each in positional]
        assert positional[: len(old_positional)] == old_positional, name
