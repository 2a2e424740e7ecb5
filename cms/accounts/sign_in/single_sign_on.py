"""Single sign-on by OpenID Connect. allauth runs the protocol, and only an existing account is admitted."""

import hashlib
import logging
from collections.abc import Callable
from functools import wraps
from http import HTTPStatus
from typing import Any

from allauth.account.adapter import get_adapter as get_account_adapter
from allauth.account.utils import get_next_redirect_url
from allauth.core.exceptions import ImmediateHttpResponse
from allauth.socialaccount.adapter import DefaultSocialAccountAdapter, get_adapter
from allauth.socialaccount.models import SocialAccount, SocialApp, SocialLogin
from allauth.socialaccount.providers.base import AuthError, AuthProcess
from allauth.socialaccount.providers.oauth2.client import OAuth2Error
from allauth.socialaccount.providers.oauth2.views import OAuth2CallbackView
from allauth.socialaccount.providers.openid_connect.views import OpenIDConnectOAuth2Adapter
from django.conf import settings
from django.contrib.auth.views import redirect_to_login
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from requests import RequestException

from cms.accounts.audit import record_sign_in_change
from cms.accounts.sign_in import second_factor
from cms.models import User
from signpost.refresh import set_refresh

PROVIDER_ID = "sso"
logger = logging.getLogger(__name__)

View = Callable[..., HttpResponse]


class SocialAccountAdapter(DefaultSocialAccountAdapter):
    def list_apps(self, request: HttpRequest, provider: Any = None, client_id: Any = None) -> list[SocialApp]:
        """Return the one provider in the settings, if any."""
        if not settings.OIDC_ISSUER:
            return []
        app = SocialApp(
            provider="openid_connect",
            provider_id=PROVIDER_ID,
            name=settings.OIDC_NAME,
            client_id=settings.OIDC_CLIENT_ID,
            secret=settings.OIDC_CLIENT_SECRET,
            settings={"server_url": settings.OIDC_ISSUER, "oauth_pkce_enabled": True},
        )
        return [app]

    def is_open_for_signup(self, request: HttpRequest, sociallogin: SocialLogin) -> bool:
        return False

    def pre_social_login(self, request: HttpRequest, sociallogin: SocialLogin) -> None:
        sociallogin.token = None  # allauth would store it in the session while it waits for a second factor

    def on_authentication_error(
        self, request: HttpRequest, provider: Any, error: Any = None, exception: Any = None, extra_context: Any = None
    ) -> None:
        if error == AuthError.CANCELLED:
            message = f"The sign-in was cancelled, or {settings.OIDC_NAME} did not allow it."
            raise ImmediateHttpResponse(_refuse(request, message, "cancelled"))
        raise ImmediateHttpResponse(_fail(request, exception))


class CallbackAdapter(OpenIDConnectOAuth2Adapter):
    def complete_login(self, request: HttpRequest, app: SocialApp, token: Any, **kwargs: Any) -> SocialLogin:
        """Return a login that has no claims, so that allauth neither stores them nor matches by email itself."""
        claims = self._decode_id_token(app, kwargs["response"].get("id_token", ""))
        if claims["iss"].rstrip("/") != settings.OIDC_ISSUER or not claims.get("sub"):
            raise OAuth2Error(f"The ID token has no subject, or its issuer is not OIDC_ISSUER: {claims['iss']}")
        if not _get_addresses(claims):
            user_info = self._fetch_user_info(token.token)
            if user_info.get("sub") == claims["sub"]:
                claims = user_info | claims
        try:
            link = match_identity(claims)
        except ValidationError as error:
            raise ImmediateHttpResponse(_refuse(request, error.messages[0], str(error.code))) from error
        return SocialLogin(account=SocialAccount(provider=PROVIDER_ID, uid=link.uid), provider=self.get_provider())


def _provider_view(view: View) -> View:
    """Return 404 unless a provider is set up, and an error page if it cannot be reached."""

    @wraps(view)
    def wrapper(request: HttpRequest, **kwargs: Any) -> HttpResponse:
        if not settings.OIDC_ISSUER:
            raise Http404
        try:
            return view(request, **kwargs)
        except RequestException as error:
            return _fail(request, error)

    return never_cache(wrapper)


@_provider_view
def start(request: HttpRequest) -> HttpResponse:
    """Send the user to the provider, which must ask who they are.

    Its own session outlasts ours, so on a shared computer it would otherwise sign in the previous user.
    """
    context = {"name": settings.OIDC_NAME, "next": get_next_redirect_url(request)}
    if request.method != "POST":
        return render(request, "account/sso/start.html", context)
    provider = get_adapter().get_provider(request, PROVIDER_ID)
    parameters = {"prompt": "login"}
    answer: HttpResponse = provider.redirect(
        request, AuthProcess.LOGIN, next_url=context["next"], auth_params=parameters
    )
    if not isinstance(answer, HttpResponseRedirect):
        return answer  # the page for a provider that cannot be reached
    url = answer.url
    # Chromium applies the policy's form-action to every redirect after a form is sent, and a provider may redirect
    # to further hosts. A refresh starts a new navigation.
    response = render(request, "account/sso/continue.html", {**context, "url": url})
    set_refresh(response, url=url, seconds=0)
    return response


@_provider_view
def callback(request: HttpRequest, provider_id: str) -> HttpResponse:
    response: HttpResponse = OAuth2CallbackView.adapter_view(CallbackAdapter(request, provider_id))(request)
    return response


def reauthenticate_with_provider(view: View) -> View:
    """Require a recent sign-in from a user with no password or authenticator app, whom allauth would not ask."""

    @wraps(view)
    def wrapper(request: HttpRequest, **kwargs: Any) -> HttpResponse:
        if second_factor.used_single_sign_on(request) and not second_factor.signed_in_recently(request):
            methods = get_account_adapter().get_reauthentication_methods(request.user)
            if [method["id"] for method in methods] == ["single_sign_on"]:
                return redirect_to_login(request.path, "single_sign_on")
        return view(request, **kwargs)

    return wrapper


def _fail(request: HttpRequest, error: Exception | None) -> HttpResponse:
    logger.warning("Single sign-on failed: %s", error or "the request had expired, or the provider sent an error")
    message = f"We could not complete your sign-in with {settings.OIDC_NAME}. Try again, or contact your administrator."
    return _refuse(request, message, "failed")


def _refuse(request: HttpRequest, message: str, code: str) -> HttpResponse:
    context = {"reason": message, "code": code}
    return render(request, "account/sso/refused.html", context, status=HTTPStatus.FORBIDDEN)


def _get_addresses(claims: dict[str, Any]) -> list[str]:
    """Return the email addresses that may identify the person, best first."""
    names = ["email"]
    if _is_entra(claims):
        # Entra vouches for `email` only with xms_edov, but the tenant's administrators control the sign-in name.
        # Other providers may let people choose their own username.
        is_verified = str(claims.get("xms_edov")).lower() in ("true", "1")
        names = [*(names if is_verified else []), "preferred_username", "upn"]
    values = (claims.get(name) for name in names)
    # A case-insensitive match treats some other letters as ASCII ones.
    return [value for value in values if isinstance(value, str) and "@" in value and value.isascii()]


@transaction.atomic
def match_identity(claims: dict[str, Any]) -> SocialAccount:
    """Return the identity's link to an active account, matching by email address only the first time.

    Raises ValidationError if the person may not sign in.
    """
    if not _is_entra(claims) and str(claims.get("email_verified")).lower() in ("false", "0"):
        raise ValidationError(
            f"{settings.OIDC_NAME} has not verified your email address. Contact your IT support team.",
            code="unverified_email",
        )
    # A subject is unique only within its issuer. Entra's changes with the app registration, unlike its object ID.
    subject_uid = _hash(claims["iss"], claims["sub"])
    uid = _hash(claims["tid"], claims["oid"]) if _is_entra(claims) and claims.get("oid") else subject_uid
    link = SocialAccount.objects.filter(provider=PROVIDER_ID, uid__in=[uid, subject_uid]).first()
    user = link.user if link else _find_user(claims)
    if user is None or not user.is_active:
        raise ValidationError(
            "You do not have an active account on this website. Ask its administrator to invite you, "
            "using your work email address.",
            code="no_account",
        )
    if link:
        if link.uid != uid:  # an Entra link that was stored by subject
            link.uid = uid
            link.save(update_fields=["uid"])
        return link
    if SocialAccount.objects.filter(user=user).exists():
        raise ValidationError(
            f"The account with your email address is linked to a different {settings.OIDC_NAME} user. "
            "Ask this website's administrator to check it.",
            code="different_subject",
        )
    record_sign_in_change(user, "account.single_sign_on", f"Linked to {settings.OIDC_NAME} for single sign-on", by=user)
    return SocialAccount.objects.create(user=user, provider=PROVIDER_ID, uid=uid)


def _is_entra(claims: dict[str, Any]) -> bool:
    return "tid" in claims  # the tenant ID


def _hash(scope: str, identifier: str) -> str:
    return hashlib.sha256(f"{scope} {identifier}".encode()).hexdigest()


def _find_user(claims: dict[str, Any]) -> User | None:
    matches = (
        User.objects.select_for_update().filter(email__iexact=address).first() for address in _get_addresses(claims)
    )
    return next(filter(None, matches), None)
