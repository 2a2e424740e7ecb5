"""Require a second factor on an https site."""

from django.conf import settings
from django.contrib.auth.models import AnonymousUser
from django.contrib.auth.views import redirect_to_login
from django.http import HttpRequest, HttpResponseBase
from django.urls import Resolver404, resolve, reverse
from django.utils.cache import add_never_cache_headers
from django.utils.deprecation import MiddlewareMixin

from cms.accounts.sign_in.second_factor import get_pending_step

ACCOUNT_PREFIX = "/account/"
# The account pages that a user may need in order to finish signing in.
OPEN_VIEWS = frozenset(
    {
        "account_logout",
        "account_reauthenticate",
        "account_reset_password",
        "account_reset_password_done",
        "account_reset_password_from_key",
        "account_reset_password_from_key_done",
        "openid_connect_callback",
        "single_sign_on",
    }
)


class SecondFactorMiddleware(MiddlewareMixin):
    """Treat a session as signed out until it has passed a second factor, whichever way it was opened.

    Must come straight after AuthenticationMiddleware, before anything else reads `request.user`.
    """

    def process_request(self, request: HttpRequest) -> HttpResponseBase | None:
        # Reading the session would add "Vary: Cookie" to every public page.
        has_session = settings.IS_HTTPS and settings.SESSION_COOKIE_NAME in request.COOKIES
        if has_session and request.user.is_authenticated and (step := get_pending_step(request)):
            if request.path_info.startswith(ACCOUNT_PREFIX):
                if _get_view_name(request) not in {step, *OPEN_VIEWS}:
                    return _redirect(request, step)
            elif request.method == "GET" and request.path_info.startswith(reverse("wagtailadmin_home")):
                return _redirect(request, step)
            else:
                request.user = AnonymousUser()
        return None


def _get_view_name(request: HttpRequest) -> str:
    try:
        return resolve(request.path_info).view_name
    except Resolver404:
        return ""


def _redirect(request: HttpRequest, step: str) -> HttpResponseBase:
    response = redirect_to_login(request.get_full_path(), step)
    add_never_cache_headers(response)
    return response
