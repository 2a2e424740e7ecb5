"""CSRF protection without a cookie.

Django's token needs a cookie on every page with a form, and browsing sets none. Public forms check the Origin
header instead, or else Referer (OWASP, Cross-Site Request Forgery Prevention, "Verifying Origin With Standard
Headers"). All supported browsers send both on same-site requests under our Referrer-Policy. Requests with neither
are rejected.
"""

from collections.abc import Callable
from functools import wraps
from typing import Concatenate, ParamSpec
from urllib.parse import urlsplit

from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.utils.http import url_has_allowed_host_and_scheme
from django.views.decorators.csrf import csrf_exempt

Params = ParamSpec("Params")
View = Callable[Concatenate[HttpRequest, Params], HttpResponse]


def require_same_origin(view: View[Params]) -> View[Params]:
    """Decorate a view to respond with 403 to cross-origin requests."""

    @csrf_exempt
    @wraps(view)
    def wrapper(request: HttpRequest, /, *args: Params.args, **kwargs: Params.kwargs) -> HttpResponse:
        check_origin(request)
        return view(request, *args, **kwargs)

    return wrapper


def check_origin(request: HttpRequest) -> None:
    """Raise PermissionDenied unless the request came from this site."""
    if not is_same_origin(request):
        raise PermissionDenied


def is_same_origin(request: HttpRequest) -> bool:
    try:
        source = urlsplit(request.headers.get("Origin") or request.headers.get("Referer", ""))
    except ValueError:
        return False
    allowed_origins = {f"{request.scheme}://{request.get_host()}", *settings.CSRF_TRUSTED_ORIGINS}
    return f"{source.scheme}://{source.netloc}" in allowed_origins


def get_safe_referer(request: HttpRequest, *, otherwise: str) -> str:
    """Return the referring URL with its query string, or `otherwise` if it is not on this site."""
    source = request.headers.get("Referer", "")
    if not url_has_allowed_host_and_scheme(source, {request.get_host()}, require_https=request.is_secure()):
        return otherwise
    # Keep the host: a bare path starting with two slashes would point to another site.
    return source.partition("#")[0]
