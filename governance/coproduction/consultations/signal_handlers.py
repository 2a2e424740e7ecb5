"""Revoke reviewers' links when their copy is redacted or made exempt, or their account is closed.

Undoing the cause does not bring a link back.
"""

from typing import Any

from django.conf import settings
from django.db.models.signals import post_save, pre_delete
from django.utils import timezone

from governance.coproduction.consultations.actions.circulations import revoke_account_links
from governance.coproduction.consultations.permissions import validate_copy
from governance.core.ledger.actors import System
from governance.models import CLOSED, AgendaItem, Consultation, Paper, Reviewer, Submission, Withholding


def connect() -> None:
    post_save.connect(_check_redaction, sender=Withholding)
    for model in (Submission, AgendaItem, Paper):
        post_save.connect(_check_access, sender=model)
    post_save.connect(_check_account, sender=settings.AUTH_USER_MODEL)
    pre_delete.connect(_revoke_for_account, sender=settings.AUTH_USER_MODEL)


def _check_account(instance: Any, raw: bool, **kwargs: Any) -> None:
    if not instance.is_active and not raw:
        _revoke_for_account(instance)


def _revoke_for_account(instance: Any, **kwargs: Any) -> None:
    revoke_account_links(user=instance, by=System("accounts"))


def _check_redaction(created: bool, raw: bool, **kwargs: Any) -> None:
    if created and not raw:
        revoke_stopped_links()


def _check_access(instance: Submission | AgendaItem | Paper, raw: bool, **kwargs: Any) -> None:
    if instance.access in CLOSED and not raw:
        revoke_stopped_links()


def revoke_stopped_links() -> None:
    reviewers = Reviewer.objects.filter(revoked_on=None)
    for circulation in Consultation.objects.filter(pk__in=reviewers.values("consultation"), cancelled_on=None):
        if validate_copy(circulation):
            reviewers.filter(consultation=circulation).update(revoked_on=timezone.localdate())
