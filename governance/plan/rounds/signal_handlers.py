"""Revoke an owner's link when it stops working, so that undoing the cause does not bring it back."""

from typing import Any

from django.conf import settings
from django.db.models import QuerySet
from django.db.models.signals import post_save, pre_delete, pre_save

from governance.documents.approval_status import BEGUN
from governance.models import Indicator, Person, PlanAction, PlanAmendment, ReportingLink, Risk
from governance.models.hiding.reader import unredacted
from governance.plan.rounds import selectors
from governance.plan.rounds.actions.rounds import revoke_link
from governance.plan.rounds.items import Subject


def connect() -> None:
    post_save.connect(_check_person, sender=Person)
    post_save.connect(_check_account, sender=settings.AUTH_USER_MODEL)
    pre_delete.connect(_revoke_for_deleted_account, sender=settings.AUTH_USER_MODEL)
    pre_save.connect(_check_change_of_owner, sender=PlanAction)
    pre_save.connect(_check_change_of_owner, sender=Indicator)
    pre_save.connect(_check_change_of_owner, sender=Risk)
    pre_save.connect(_check_amendment, sender=PlanAmendment)


def _check_person(instance: Person, created: bool, **kwargs: Any) -> None:
    if not created:
        _revoke_if_stopped(_get_unrevoked_links().filter(owner=instance))


def _check_account(instance: Any, created: bool, update_fields: frozenset[str] | None, **kwargs: Any) -> None:
    if not created and update_fields != {"last_login"}:
        _revoke_if_stopped(_get_unrevoked_links().filter(owner__user=instance))


def _revoke_for_deleted_account(instance: Any, **kwargs: Any) -> None:
    for link in _get_unrevoked_links().filter(owner__user=instance):
        revoke_link(link=link)


def _check_change_of_owner(instance: Subject, raw: bool, **kwargs: Any) -> None:
    """Revoke the link of an owner who is losing their last item, or who had none left before gaining this one."""
    if raw or not _get_open_links().exists():
        return
    if isinstance(instance, PlanAction) and instance.priority.year.edition.state not in BEGUN:
        return
    previous = type(instance).objects.filter(pk=instance.pk).values_list("owner", flat=True).first()
    if previous != instance.owner_id:
        _revoke_if_empty(_get_open_links().filter(owner__in=[previous, instance.owner_id]), without=instance)


def _check_amendment(instance: PlanAmendment, raw: bool, **kwargs: Any) -> None:
    """Revoke a link whose actions have all been withdrawn, before one is reinstated."""
    if not raw:
        _revoke_if_empty(_get_open_links().filter(owner__plan_actions=instance.action_id))


def _get_unrevoked_links() -> QuerySet[ReportingLink]:
    """Include closed rounds, which may be reopened."""
    return ReportingLink.objects.filter(revoked_on=None)


def _get_open_links() -> QuerySet[ReportingLink]:
    return _get_unrevoked_links().filter(round__closed_on=None)


def _revoke_if_stopped(links: QuerySet[ReportingLink]) -> None:
    with unredacted():
        for link in links:
            if link.is_revoked:
                revoke_link(link=link)


def _revoke_if_empty(links: QuerySet[ReportingLink], without: Subject | None = None) -> None:
    for link in links:
        items = selectors.list_requested(link.round, link.owner)
        if all(item.subject == without for item in items):
            revoke_link(link=link)
