"""List the governance models by mutability, for `ledger/triggers.py` and `ledger/chain.py`."""

from django.apps import apps
from django.db.models import Model

from governance.models.hiding.kinds import KINDS, ModelPolicy, Mutability

POLICIES = {kind.model_name: kind.policy for kind in KINDS.values()}

# The ledger's own models have no ledger entries.
_LEDGER_MODELS = frozenset({"LedgerEntry", "LedgerPayload"})


def get_model(name: str) -> type[Model]:
    # Modules that other apps' models import call this while the apps are still loading.
    return apps.get_model("governance", name, require_ready=False)


def get_policy(model: type[Model]) -> ModelPolicy:
    """Return the policy for `model`. Raise KeyError if it is not registered."""
    return POLICIES[model.__name__]


def recorded_models() -> list[type[Model]]:
    """Return the models whose rows and changes are all written to the ledger."""
    return [
        get_model(name)
        for name, policy in POLICIES.items()
        if policy.kept in (Mutability.APPEND_ONLY, Mutability.LEDGERED) and name not in _LEDGER_MODELS
    ]


def append_only_models() -> list[type[Model]]:
    """Return the models with append-only tables: the write-once models and the history models."""
    written_once = [get_model(name) for name, policy in POLICIES.items() if policy.kept is Mutability.APPEND_ONLY]
    histories = [history.model for name in POLICIES if (history := getattr(get_model(name), "history", None))]
    return written_once + histories


def write_once_models() -> list[type[Model]]:
    """Return the write-once models that need a declared actor. `LedgerEntry` has its own actor check."""
    return [
        get_model(name)
        for name, policy in POLICIES.items()
        if policy.kept is Mutability.APPEND_ONLY and name != "LedgerEntry"
    ]


def mutable_models() -> list[type[Model]]:
    """Return the models whose rows need a declared actor to be inserted or updated, and cannot be deleted."""
    mutable = (Mutability.LEDGERED, Mutability.DERIVED)
    return [get_model(name) for name, policy in POLICIES.items() if policy.kept in mutable]
