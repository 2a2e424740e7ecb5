"""Cache data for public pages. It is always read as the public, whoever asks for it first."""

from collections.abc import Callable, Mapping
from functools import wraps
from typing import ParamSpec, TypeVar

from django.db.models import Count, Max

from governance.models import Confirmation, Decision, Erasure, LedgerEntry, LedgerPayload
from governance.models.redaction.reader import as_the_public, unredacted
from signpost.caching import table_versions
from signpost.caching.lookups import cache_until_changed

P = ParamSpec("P")
R = TypeVar("R")

# Stands for a table in the versions, so that a result depends on what is hidden and not on the tables that say so.
_HIDDEN = "hidden"
# Rows here change only in an erasure.
_APPEND_ONLY_TABLES = tuple(model._meta.db_table for model in (Decision, Confirmation, LedgerEntry, LedgerPayload))


def cache_public_list(function: Callable[P, R]) -> Callable[P, R]:
    """Cache a function until a table that it read changes. The rules of `cache_until_changed` apply."""
    return cache_until_changed(_read_as_the_public(function))


def cache_public_record(function: Callable[P, R]) -> Callable[P, R]:
    """Cache a function about one decision, document or plan, like `cache_public_list` but for longer.

    The result outlasts new ledger entries, since an entry that matters comes with a change to its row's table. It also
    outlasts the recording and confirmation of a standalone decision: one on no document and no earlier decision.
    """

    def read(*args: P.args, **kwargs: P.kwargs) -> R:
        table_versions.add_reads([_HIDDEN, Erasure._meta.db_table])
        return function(*args, **kwargs)

    return wraps(function)(_read_as_the_public(cache_until_changed(read, get_versions=_get_record_versions)))


def _read_as_the_public(function: Callable[P, R]) -> Callable[P, R]:
    @wraps(function)
    def read(*args: P.args, **kwargs: P.kwargs) -> R:
        # The request's redactor may have loaded the redactions already, and the cache would not notice the dependency.
        with unredacted(), as_the_public():
            return function(*args, **kwargs)

    return read


def _get_record_versions() -> Mapping[str, object]:
    versions = {**table_versions.get_versions(), **dict.fromkeys(_APPEND_ONLY_TABLES, _get_linked_decisions_version())}
    with as_the_public() as redactor:
        return {**versions, _HIDDEN: redactor.hidden}


@cache_until_changed
def _get_linked_decisions_version() -> str:
    """Return text that changes when a decision on a document or on an earlier decision is recorded or confirmed."""
    linked = Decision.objects.exclude(submission=None, pin=None, concerns=None, replaces=None)
    # The counts alone would repeat after a rollback.
    totals = Count("pk"), Max("recorded_at"), Count("confirmation"), Max("confirmation__confirmed_at")
    return str(linked.aggregate(*totals))
