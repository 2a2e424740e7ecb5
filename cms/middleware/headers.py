"""Set Permissions-Policy, Cache-Control and the admin's additions to the Content Security Policy.

The base policy is in the settings.
"""

from collections.abc import Callable

from django.conf import settings
from django.http import HttpRequest
from django.http.response import HttpResponseBase

from localoffer.shortlist import cookie

# No page needs these features. Even "self" is denied, so that an injected script cannot use them.
PERMISSIONS_POLICY = ", ".join(
    f"{feature}=()"
    for feature in (
        "accelerometer",
        "browsing-topics",
        "camera",
        "display-capture",
        "geolocation",
        "gyroscope",
        "magnetometer",
        "microphone",
        "payment",
        "usb",
    )
)

# Additions to the public policy that Wagtail's admin needs.
ADMIN_POLICY: dict[str, list[str]] = {
    # The rich text editor writes its placeholders as style elements with varying content.
    "style-src": ["'self'", "'unsafe-inline'"],
    # The upload page previews an image before it is sent.
    "img-src": ["blob:"],
}


class HeadersMiddleware:
    """Must come after django-csp's middleware in MIDDLEWARE, which reads the policy updates set here."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        response = self.get_response(request)
        response.headers.setdefault("Permissions-Policy", PERMISSIONS_POLICY)
        if request.path.startswith("/admin/"):
            response._csp_update = ADMIN_POLICY  # type: ignore[attr-defined]  # the attribute that django-csp reads
        if {settings.SESSION_COOKIE_NAME, cookie.COOKIE} & request.COOKIES.keys():
            # Stop proxies and shared computers from showing one user's pages to another.
            response.headers.setdefault("Cache-Control", "private, no-cache")
        return response
