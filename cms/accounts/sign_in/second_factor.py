"""The site's changes to allauth's two-factor authentication, and whether a session has passed it."""

import time
from typing import Any

from allauth.account.decorators import reauthentication_required
from allauth.mfa import stages
from allauth.mfa.adapter import DefaultMFAAdapter
from allauth.mfa.base.views import IndexView
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.views import ActivateTOTPView
from django.conf import settings
from django.db import transaction
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils.decorators import method_decorator
from django.views.generic import FormView

_AUTHENTICATOR_KEY = "verified_authenticator"
_SIGNED_IN_AT_KEY = "signed_in_at"
_SINGLE_SIGN_ON_KEY = "used_single_sign_on"
# Long enough to install an authenticator app.
RECENT_SECONDS = 15 * 60


class MFAAdapter(DefaultMFAAdapter):
    error_messages = {
        **DefaultMFAAdapter.error_messages,
        "cannot_delete_authenticator": "This site requires two-factor authentication. You can replace your app instead.",
    }

    def can_delete_authenticator(self, authenticator: Authenticator) -> bool:
        return not settings.IS_HTTPS


class AuthenticateStage(stages.AuthenticateStage):
    """Ask for a code at sign-in, unless the user came through a provider whose second factor counts."""

    def handle(self) -> tuple[HttpResponse | None, bool]:
        if settings.OIDC_TRUST_SECOND_FACTOR and "sociallogin" in (self.login.signal_kwargs or {}):
            return None, True
        result: tuple[HttpResponse | None, bool] = super().handle()
        return result


class OverviewView(IndexView):
    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return {**super().get_context_data(**kwargs), "is_required": settings.IS_HTTPS}


class SetUpView(ActivateTOTPView):
    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return {**super().get_context_data(**kwargs), "is_required": bool(get_pending_step(self.request))}

    def form_valid(self, form: Any) -> HttpResponse:
        response: HttpResponse = super().form_valid(form)
        record_second_factor(self.request, self.request.user)
        return response


@method_decorator(reauthentication_required(app="allauth.mfa"), name="dispatch")
class ReplaceView(SetUpView):
    """Move to a new phone. The old app and recovery codes work until the new app gives a correct code."""

    extra_context = {"is_replacement": True}

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        # allauth's dispatch() turns away a user who already has an app.
        return FormView.dispatch(self, request, *args, **kwargs)

    def form_valid(self, form: Any) -> HttpResponse:
        with transaction.atomic():
            Authenticator.objects.filter(user=self.request.user).delete()
            return super().form_valid(form)


def get_authenticator_id(user: Any) -> int | None:
    authenticators = Authenticator.objects.filter(user=user.pk, type=Authenticator.Type.TOTP)
    authenticator_id: int | None = authenticators.values_list("pk", flat=True).first()
    return authenticator_id


def record_sign_in(request: HttpRequest, *, single_sign_on: bool) -> None:
    request.session.set_expiry(0)  # this browser may have had a listing provider's longer session
    request.session[_SIGNED_IN_AT_KEY] = time.time()
    request.session[_SINGLE_SIGN_ON_KEY] = single_sign_on


def record_second_factor(request: HttpRequest, user: Any) -> None:
    request.session[_AUTHENTICATOR_KEY] = get_authenticator_id(user)


def signed_in_recently(request: HttpRequest) -> bool:
    return bool(time.time() - request.session.get(_SIGNED_IN_AT_KEY, 0) < RECENT_SECONDS)


def used_single_sign_on(request: HttpRequest) -> bool:
    return bool(settings.OIDC_ISSUER and request.session.get(_SINGLE_SIGN_ON_KEY))


def get_pending_step(request: HttpRequest) -> str | None:
    """Return the name of the view that a signed-in user must complete first, if any.

    Each session must pass the account's current authenticator. Otherwise, setting one up would also let in every
    other session that was opened with only the password.
    """
    if not settings.IS_HTTPS or (settings.OIDC_TRUST_SECOND_FACTOR and used_single_sign_on(request)):
        return None
    authenticator_id = get_authenticator_id(request.user)
    if authenticator_id is None:
        return "mfa_activate_totp"
    return None if request.session.get(_AUTHENTICATOR_KEY) == authenticator_id else "mfa_reauthenticate"
