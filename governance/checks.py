"""System checks. The triggers are checked only by `signpost check --database default` and by `migrate`."""

from collections.abc import Iterable
from typing import Any

from django.apps import apps
from django.core.checks import CheckMessage, Error, Warning
from simple_history.models import HistoricalChanges

from governance.core.ledger import triggers
from governance.models.hiding.columns import text_columns
from governance.models.hiding.kinds import KINDS

_HINT = (
    "In governance/models/hiding/kinds.py, give each model a Kind that lists each text column once, as public or "
    "never_public. A meeting's details go in governance/models/meeting_fields.py instead."
)


def check_text_columns(**kwargs: Any) -> list[CheckMessage]:
    """Report each model or text column that redaction would miss, and each declaration that is wrong."""
    errors: list[CheckMessage] = []
    for model in apps.get_app_config("governance").get_models():
        if issubclass(model, HistoricalChanges):
            continue
        kind = KINDS.get(str(model._meta.model_name))
        if kind is None:
            errors.append(Error("The model is not declared for redaction.", _HINT, model, "governance.E001"))
            continue
        columns = text_columns(model)
        declared = [*kind.public, *kind.never_public]
        for name in sorted({*columns, *declared}):
            if name not in declared:
                message = f"The text column '{name}' is not declared for redaction."
                errors.append(Error(message, _HINT, model, "governance.E002"))
            elif name not in columns or declared.count(name) > 1:
                message = f"'{name}' is declared twice for redaction, or is not a text column."
                errors.append(Error(message, _HINT, model, "governance.E003"))
    return errors


def check_triggers(databases: Iterable[str] | None = None, **kwargs: Any) -> list[CheckMessage]:
    """Warn about each table whose triggers are missing or changed. An error would stop `migrate` from restoring
    them.
    """
    return [
        Warning(
            f"The triggers on {status.table} are missing or changed, so it could be modified without a trace.",
            hint="Run signpost migrate to reinstall them.",
            id="governance.W001",
        )
        for using in databases or []
        for status in triggers.failing_statuses(using)
    ]
