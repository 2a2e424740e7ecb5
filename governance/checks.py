"""Database system checks, run by `signpost check --database default` and by `migrate`."""

from collections.abc import Iterable
from typing import Any

from django.core.checks import CheckMessage, Warning

from governance.ledger import triggers


def check_triggers(databases: Iterable[str] | None = None, **kwargs: Any) -> list[CheckMessage]:
    """Warn about each table whose triggers are missing or changed. An error would stop `migrate` from restoring
    them.
    """
    return [
        Warning(
            f"The triggers on {table} are missing or changed, so it could be modified without a trace.",
            hint="Run signpost migrate to reinstall them.",
            id="governance.W001",
        )
        for using in databases or []
        for table in triggers.unprotected_tables(using)
    ]
