"""Screens, emails and downloads use an officer's words. The code's own names for these things stay in the code."""

import ast
import re

import pytest
from django.apps import apps

from tests.databases import ROOT

pytestmark = pytest.mark.everyday

# A word is not prose if it is part of a reference or a column heading, such as "edition:8".
JARGON = re.compile(
    r"(?<![\w./#-])(editions?|(the|this|that|a|each) body|feedback themes?|two-role|to an executive|snippets?)"
    r"(?![\w:/-]|\.\w)",
    re.IGNORECASE,
)
SIGN_OFF = re.compile(r"\bsigns?[- ](it |this |them )?off\b", re.IGNORECASE)
MARKUP = re.compile(r"\{% block page_id %\}\w+|\{%.*?%\}|\{\{.*?\}\}|\{#.*?#\}|<[^>]*>", re.DOTALL)
# The state diagrams are for developers, and a migration keeps the wording of its day.
NOT_SHOWN = ("governance/management/state_", "governance/migrations/")


def _read_sentences(path):
    """Return a template's text, or the strings in a module that are neither docstrings nor single names."""
    if path.suffix != ".py":
        return MARKUP.split(path.read_text())
    nodes = list(ast.walk(ast.parse(path.read_text())))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    values = [node.value for node in nodes if isinstance(node, ast.Constant) and node not in docstrings]
    return [value for value in values if isinstance(value, str) and " " in value]


@pytest.fixture(scope="module")
def sentences():
    paths = [*ROOT.glob("governance/**/*.py"), *ROOT.glob("signpost/home/**/*.py")]
    for folder in ("governance/templates", "cms/templates", "cms/launch/templates", "templates"):
        paths += [*ROOT.glob(f"{folder}/**/*.html"), *ROOT.glob(f"{folder}/**/*.txt")]
    names = {path: path.relative_to(ROOT).as_posix() for path in paths}
    shown = {path: name for path, name in names.items() if not name.startswith(NOT_SHOWN)}
    return [(name, text) for path, name in shown.items() for text in _read_sentences(path)]


def test_no_sentence_uses_the_codes_names(sentences):
    assert [(name, text) for name, text in sentences if JARGON.search(text)] == []


def test_only_implications_have_a_sign_off(sentences):
    assert [(name, text) for name, text in sentences if SIGN_OFF.search(text) and "implication" not in name] == []


def test_no_model_or_field_is_labelled_with_the_codes_names():
    labels = set()
    for model in apps.get_app_config("governance").get_models():
        labels.add(str(model._meta.verbose_name))
        labels.update(str(field.verbose_name) for field in model._meta.fields)

    assert {label for label in labels if re.search(r"\b(edition|body|theme|sign-off)\b", label)} == set()
