"""Signal handlers that record sign-ins, changes to two-factor authentication, new posts and deleted accounts."""

from typing import Any, cast

from allauth.account.signals import user_logged_in
from allauth.mfa import signals as mfa_signals
from allauth.mfa.models import Authenticator
from django.conf import settings
from django.db.models.signals import pre_delete
from django.http import HttpRequest
from wagtail.log_actions import get_active_log_context

from cms.accounts import monitoring
from cms.accounts.acting_clerks import actions as acting_clerks
from cms.accounts.audit import log_event, record_change, record_sign_in_change
from cms.accounts.sign_in import second_factor
from cms.models import User
from governance.core.ledger.actors import Actor
from governance.models import Appointment, Membership
from governance.signals import access_granted
from signpost.dates import format_date


def on_signed_in(request: HttpRequest, user: User, **kwargs: Any) -> None:
    single_sign_on = "sociallogin" in kwargs
    second_factor.record_sign_in(request, single_sign_on=single_sign_on)
    if single_sign_on:
        log_event(user, "account.sign_in", f"Signed in with {settings.OIDC_NAME}", by=user)


def on_authenticator_used(request: HttpRequest, user: User, **kwargs: Any) -> None:
    second_factor.record_second_factor(request, user)


def on_authenticator_added(user: User, authenticator: Authenticator, **kwargs: Any) -> None:
    # Recovery codes are added and removed together with the app, so one notice covers both.
    if authenticator.type == Authenticator.Type.TOTP:
        record_sign_in_change(user, "account.second_factor", "Authenticator app added", by=user)


def on_authenticator_removed(user: User, authenticator: Authenticator, **kwargs: Any) -> None:
    if authenticator.type == Authenticator.Type.TOTP:
        record_sign_in_change(user, "account.second_factor", "Authenticator app removed", by=user)


def on_recovery_codes_reset(user: User, **kwargs: Any) -> None:
    record_sign_in_change(user, "account.second_factor", "New recovery codes generated", by=user)


def on_user_deleted(instance: User, **kwargs: Any) -> None:
    """Cover both the admin's delete view and its bulk action. Outside the admin there is no actor."""
    if actor := get_active_log_context().user:
        record_change(instance, "account.delete", f"Account {instance.email} deleted", by=actor)
        monitoring.report_deletion(instance, by=actor)


def on_access_granted(held: Appointment | Membership, by: Actor, **kwargs: Any) -> None:
    post = held.get_post_display() if isinstance(held, Appointment) else "Member"
    message = f"{post} of the {held.body or 'council'}, as {held.person}, from {format_date(held.valid_from)}"
    # On a new site, `by` is the system, acting for the superuser who is signed in.
    monitoring.notify(cast(User, held.person.user), message, by=get_active_log_context().user or by)


def connect() -> None:
    user_logged_in.connect(on_signed_in)
    mfa_signals.authenticator_used.connect(on_authenticator_used)
    mfa_signals.authenticator_added.connect(on_authenticator_added)
    mfa_signals.authenticator_removed.connect(on_authenticator_removed)
    mfa_signals.authenticator_reset.connect(on_recovery_codes_reset)
    pre_delete.connect(on_user_deleted, sender=User)
    access_granted.connect(on_access_granted)
    acting_clerks.connect()
