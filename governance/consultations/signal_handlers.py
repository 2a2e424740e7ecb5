"""Revoke reviewers' links when their copy is redacted or made exempt, so that undoing that does not bring them back."""

from typing import Any

from django.db.models.signals import post_save, pre_save
from django.utils import timezone

from governance.consultations.permissions import validate_copy
from governance.models import CLOSED, AgendaItem, Consultation, Paper, Reviewer, Submission, Withholding


def connect() -> None:
    post_save.connect(_check_redaction, sender=Withholding)
    pre_save.connect(_check_before_lifting, sender=Withholding)
    for model in (Submission, AgendaItem, Paper):
        post_save.connect(_check_access, sender=model)


def _check_redaction(created: bool, raw: bool, **kwargs: Any) -> None:
    if created and not raw:
        _revoke_stopped_links()


def _check_before_lifting(instance: Withholding, raw: bool, **kwargs: Any) -> None:
    """Release 3 did not revoke links when it made a redaction."""
    if instance.lifted_at and not raw:
        _revoke_stopped_links()


def _check_access(instance: Submission | AgendaItem | Paper, raw: bool, **kwargs: Any) -> None:
    if instance.access in CLOSED and not raw:
        _revoke_stopped_links()


def _revoke_stopped_links() -> None:
    reviewers = Reviewer.objects.filter(revoked_on=None)
    for circulation in Consultation.objects.filter(pk__in=reviewers.values("consultation"), cancelled_on=None):
        if validate_copy(circulation):
            reviewers.filter(consultation=circulation).update(revoked_on=timezone.localdate())
