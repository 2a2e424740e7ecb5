"""Every governance model is registered, and every write goes through an action that records its actor."""

import ast
import inspect
import re
from dataclasses import replace
from importlib import import_module

import pytest
from django.apps import apps
from django.core.checks import run_checks

from governance.core.ledger import registry as ledger_registry
from governance.core.ledger import triggers
from governance.core.ledger.registry import Mutability
from governance.models.base import AppendOnly, GovernedQuerySet, Ledgered
from governance.models.hiding.kinds import KINDS
from tests.databases import ROOT

pytestmark = pytest.mark.everyday

GOVERNANCE = ROOT / "governance"
APPS = ("cms", "governance", "localoffer", "search")
WRITES = {"save", "create", "update", "delete", "get_or_create", "update_or_create", "bulk_create", "bulk_update"}
# The one module that saves governed rows. Every action calls it.
LEDGER = GOVERNANCE / "core" / "ledger" / "chain.py"
LEDGER_WRITE = re.compile(r"\b(?:ledger_)?chain\.(save_with_entry|append|write_transaction)\(|\.save_correction\(")


def is_action_module(path):
    """The repairs to older data are the actions of `set_up`."""
    parts = path.relative_to(ROOT).with_suffix("").parts
    return ("actions" in parts or "repairs" in parts) and "admin" not in parts


def action_modules():
    paths = [path for path in GOVERNANCE.rglob("*.py") if is_action_module(path) and "def " in path.read_text()]
    assert len(paths) > 25
    names = [".".join(path.relative_to(GOVERNANCE).with_suffix("").parts) for path in paths]
    return sorted(name.removesuffix(".__init__") for name in names)


def governed_models():
    """Return governance's models by name, excluding simple-history's."""
    return {
        model.__name__: model
        for model in apps.get_app_config("governance").get_models()
        if not model.__name__.startswith("Historical")
    }


def ledger_model_names():
    return {model.__name__ for model in ledger_registry.recorded_models()} | {"LedgerEntry", "LedgerPayload"}


@pytest.mark.parametrize(
    ("kind", "expected"),
    [
        (KINDS["meeting"], []),
        (None, ["governance.E001"]),
        (replace(KINDS["meeting"], public=KINDS["meeting"].public[1:]), ["governance.E002"]),
        (replace(KINDS["meeting"], never_public={"place": "twice", "room": "gone"}), ["governance.E003"] * 2),
    ],
)
def test_a_system_check_finds_text_that_redaction_would_miss(monkeypatch, kind, expected):
    monkeypatch.setitem(KINDS, "meeting", kind)

    assert [error.id for error in run_checks(tags=["models"]) if error.is_serious()] == expected


@pytest.mark.parametrize(("kept", "base"), [(Mutability.APPEND_ONLY, AppendOnly), (Mutability.LEDGERED, Ledgered)])
def test_registry_matches_base_class(kept, base):
    named = {name for name, how in ledger_registry.POLICIES.items() if how.kept is kept}
    derived = {
        name
        for name, model in governed_models().items()
        if issubclass(model, base) and (base is AppendOnly or not issubclass(model, AppendOnly))
    }

    assert named == derived


def test_ledgered_models_use_governed_queryset():
    for model in governed_models().values():
        if issubclass(model, Ledgered):
            assert isinstance(model._default_manager.all(), GovernedQuerySet), model
            assert isinstance(model.objects.all(), GovernedQuerySet), model


def test_ledgered_models_have_history_and_no_many_to_many():
    for name, model in governed_models().items():
        if ledger_registry.POLICIES[name].kept is not Mutability.LEDGERED:
            continue
        assert hasattr(model, "history"), name
        assert not model._meta.local_many_to_many, name
        users = model.history.model._meta.get_field("history_user_id")
        assert users.remote_field is None, f"{name}: deleting an account would change its history"


# Wagtail workflow tasks, which are recreated from the governance data when missing.
UNPROTECTED = {"BoardStageTask"}
# The page counts of agenda packs, whose papers are in the ledger.
UNPROTECTED |= {"PackLayout"}
# Each lasts only until its erasure, which is in the ledger, is finished.
UNPROTECTED |= {"PendingErasure", "ErasedFile"}
# Links from a generated paper to its sources: a clerk's choice is recorded against the paper.
UNPROTECTED |= {"PaperSource"}
# Copies of words in a snapshot, which is in the ledger.
UNPROTECTED |= {"StoredPriority"}
# Notes that an email was sent.
UNPROTECTED |= {"ConfirmationRequest"}
# Bulk data: each import or edit is recorded in the ledger against the indicator.
UNPROTECTED |= {"Reading"}
# The public's own text: moderation is recorded in the ledger against the consultation.
UNPROTECTED |= {"ConsultationComment", "ConsultationResponse"}
# Names and secret links: giving and revoking a link is recorded against the consultation.
UNPROTECTED |= {"Reviewer"}
# Secret links, unreviewed text and private notes: each step is recorded against the round, action or indicator.
UNPROTECTED |= {"ReportingLink", "SubmittedUpdate"}


def test_every_governance_table_has_triggers():
    """Covers history and through tables too, so that a forgotten new table fails here."""
    guarded = {
        model._meta.db_table for model in (*ledger_registry.append_only_models(), *ledger_registry.mutable_models())
    }
    models = apps.get_app_config("governance").get_models(include_auto_created=True)

    unguarded = {model.__name__ for model in models if model._meta.db_table not in guarded}
    comment_links = {f"ConsultationComment_{name}" for name in ("themes", "former_themes", "sent_themes")}
    assert unguarded == UNPROTECTED | comment_links
    assert {name for name, how in ledger_registry.POLICIES.items() if how.kept is Mutability.FREE} == UNPROTECTED


def test_history_tables_are_append_only():
    tables = {model._meta.db_table for model in ledger_registry.append_only_models()}
    histories = {
        model._meta.db_table
        for model in apps.get_app_config("governance").get_models()
        if model.__name__.startswith("Historical")
    }

    assert len(histories) > 20
    assert histories < tables
    assert triggers.REVISIONS not in tables


def public_functions(module):
    return [
        function
        for name, function in inspect.getmembers(module, inspect.isfunction)
        if function.__module__ == module.__name__ and not name.startswith("_")
    ]


def is_validator(function):
    return function.__name__.startswith(("refusals", "validate_"))


@pytest.mark.parametrize("name", action_modules())
def test_actions_are_keyword_only_and_take_an_actor(name):
    for function in public_functions(import_module(f"governance.{name}")):
        if "chain." not in inspect.getsource(function) or is_validator(function):
            continue
        parameters = inspect.signature(function).parameters
        assert all(each.kind in (each.KEYWORD_ONLY, each.VAR_KEYWORD) for each in parameters.values()), function
        assert "by" in parameters, function
        assert not {"recorded_at", "confirmed_at", "pinned_at", "at"} & set(parameters), (
            "timestamps come from the clock"
        )


@pytest.mark.parametrize("name", action_modules())
def test_every_action_module_has_a_validator(name):
    functions = public_functions(import_module(f"governance.{name}"))

    # Advancing, erasing a row and deriving states follow a validated action. The CSV import validates with a dry run.
    followers = ("approvals.actions.advance", "approvals.actions.effects", "privacy.actions.erase_row")
    if not name.startswith((*followers, "decisions.actions.state", "decisions.imports.actions")):
        assert any(is_validator(function) for function in functions)


def sources():
    for app in APPS:
        for path in (ROOT / app).rglob("*.py"):
            if "migrations" not in path.parts and "node_modules" not in path.parts:
                yield path


def snake(name):
    return re.sub(r"(?<!^)(?=[A-Z])", "_", name).lower()


def imported_from_elsewhere(nodes, app):
    """Yield names imported from apps other than governance. The Local Offer has models with the same names."""
    for node in nodes:
        if isinstance(node, ast.ImportFrom):
            source = app if node.level else (node.module or "").split(".")[0]
            if source != "governance":
                yield from (alias.asname or alias.name for alias in node.names)


def find_direct_writes(path):
    """Yield write calls on a governed model, its manager, or a variable named after it."""
    source = path.read_text()
    if WRITES.isdisjoint(re.findall(r"\w+", source)):
        return
    nodes = list(ast.walk(ast.parse(source)))
    names = ledger_model_names() - set(imported_from_elsewhere(nodes, path.relative_to(ROOT).parts[0]))
    variables = {snake(name) for name in names}
    for node in nodes:
        if not (isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in WRITES):
            continue
        mentioned = {child.id for child in ast.walk(node.func.value) if isinstance(child, ast.Name)}
        is_row = isinstance(node.func.value, ast.Name) and node.func.value.id in variables
        if mentioned & names or is_row:
            yield f"{path.relative_to(ROOT)}:{node.lineno}: .{node.func.attr}()"


def test_only_the_ledger_saves_governed_rows():
    calls = [call for path in sources() if path != LEDGER for call in find_direct_writes(path)]

    assert calls == []


def test_only_action_modules_write_to_the_ledger():
    writers = [path for path in sources() if LEDGER_WRITE.search(path.read_text())]

    assert len(writers) > 20
    assert [path for path in writers if not is_action_module(path)] == []


def test_direct_writes_are_detected(tmp_path):
    path = ROOT / "tests" / "architecture" / "__init__.py"
    source = "Decision.records.filter(pk=1).update(outcome='x')\nedition.save()\nPin.objects.create()\n"

    class FakePath(type(path)):
        def read_text(self, *args, **kwargs):
            return source

    assert len(list(find_direct_writes(FakePath(path)))) == 3
