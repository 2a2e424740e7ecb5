"""The site's changes to allauth's two-factor authentication."""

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

from cms.accounts.sign_in import session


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
        return {**super().get_context_data(**kwargs), "is_required": bool(session.get_pending_step(self.request))}

    def form_valid(self, form: Any) -> HttpResponse:
        response: HttpResponse = super().form_valid(form)
        session.record_second_factor(self.request, self.request.user)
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
