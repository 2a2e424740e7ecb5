"""Record and report each change to the acting clerks."""

import json
from contextvars import ContextVar
from typing import Any, NamedTuple

from django.db import transaction
from django.db.models.signals import post_delete, post_save
from django.utils import timezone

from cms.accounts import monitoring
from cms.models import User
from governance.core import permissions
from governance.core.ledger import chain
from governance.core.ledger.actors import System, account_reference, actor_reference
from governance.models import Appointment, Body, LedgerPayload, Person, Terms

_BEGAN = "account.acting_clerk_began"
_ENDED = "account.acting_clerk_ended"

_is_report_due = ContextVar("is_acting_clerks_report_due", default=False)


class _ActingClerk(NamedTuple):
    user_id: int
    body_id: int


def report_acting_clerks() -> int:
    """Record who has started or stopped acting for a body. Email those starts, and return how many there were."""
    with chain.write_transaction():
        current = {_ActingClerk(*ids) for ids in permissions.get_acting_clerks(timezone.localdate())}
        recorded = _get_recorded()
        for clerk in sorted(recorded - current):
            _record(clerk, _ENDED)
        started = sorted(current - recorded)
        with monitoring.combine_emails():
            for clerk in started:
                _record(clerk, _BEGAN)
                _notify(clerk)
    return len(started)


def _get_recorded() -> set[_ActingClerk]:
    recorded = set()
    payloads = LedgerPayload.objects.filter(entry__action__in=(_BEGAN, _ENDED))
    for payload in payloads.select_related("entry").order_by("entry__seq"):
        values = json.loads(payload.canonical)
        clerk = _ActingClerk(values["user_id"], values["body_id"])
        if payload.entry.action == _BEGAN:
            recorded.add(clerk)
        else:
            recorded.discard(clerk)
    return recorded


def _notify(clerk: _ActingClerk) -> None:
    body = Body.objects.get(pk=clerk.body_id)
    message = (
        f"Can read the exempt items of the {body}. It has no clerk who can sign in, so the partnership’s clerk acts "
        "for it until one is appointed."
    )
    monitoring.notify(User.objects.get(pk=clerk.user_id), message, by="Signpost")


def _record(clerk: _ActingClerk, action: str) -> None:
    chain.append(
        actor=actor_reference(System("accounts")),
        action=action,
        subject=account_reference(clerk.user_id),
        payload={"detail": Body.objects.get(pk=clerk.body_id).name, **clerk._asdict()},
    )


def connect() -> None:
    for model in (Appointment, Body, Person, Terms, User):
        post_save.connect(_report_after_commit, sender=model)
    post_delete.connect(_report_after_commit, sender=User)


def _report_after_commit(raw: bool = False, update_fields: frozenset[str] | None = None, **kwargs: Any) -> None:
    """Wait for the commit, because a body has no clerk part-way through its set-up or a handover."""
    if not raw and update_fields != {"last_login"}:
        _is_report_due.set(True)
        transaction.on_commit(_report_if_due, robust=True)


def _report_if_due() -> None:
    """Compare once, however many rows the transaction saved."""
    if _is_report_due.get():
        _is_report_due.set(False)
        report_acting_clerks()
