"""Keep decisions' states up to date. End sign-off links that cannot be emailed, and a closed account's for good."""

from typing import Any

from django.apps import apps
from django.conf import settings
from django.db import connection
from django.db.models.signals import post_migrate, post_save, pre_delete

from governance.core.ledger.actors import System
from governance.decisions.actions import ask_chair, state
from governance.models import CallIn, Confirmation, DateCorrection, Decision, DecisionState
from signpost.background.mail import email_abandoned


def connect() -> None:
    for model in (Decision, Confirmation, DateCorrection, CallIn):
        post_save.connect(_update_states, sender=model)
    post_migrate.connect(_fill_states, sender=apps.get_app_config("governance"))
    post_save.connect(_check_account, sender=settings.AUTH_USER_MODEL)
    pre_delete.connect(_end_links, sender=settings.AUTH_USER_MODEL)
    email_abandoned.connect(_end_undelivered_link)


def _update_states(instance: Any, **kwargs: Any) -> None:
    state.update_states(instance if isinstance(instance, Decision) else instance.decision)


def _fill_states(**kwargs: Any) -> None:
    """Fill the table after the migration that adds it, which cannot import the code that derives it."""
    has_table = DecisionState._meta.db_table in connection.introspection.table_names()
    if has_table and not DecisionState.objects.exists():
        state.rebuild_states(by=System("migrate"))


def _check_account(instance: Any, raw: bool, **kwargs: Any) -> None:
    if not instance.is_active and not raw:
        _end_links(instance)


def _end_links(instance: Any, **kwargs: Any) -> None:
    ask_chair.end_account_links(user=instance, by=System("accounts"))


def _end_undelivered_link(message_id: str, **kwargs: Any) -> None:
    ask_chair.end_undelivered_link(message_id=message_id, by=System("email"))
