"""The page for a chair's one-time sign-off link.

The URL holds no secret. The emailed code is sent in the POST body, which is not logged. Opening the page or viewing
the decision confirms nothing.
"""

from datetime import datetime, timedelta
from http import HTTPStatus

from django.core.cache import caches
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_protect
from django.views.decorators.http import require_http_methods

from governance.decisions.actions import confirm as confirm_actions
from governance.decisions.forms import SignOffForm
from governance.models import ConfirmationLink
from governance.models.hiding.reader import unredacted
from signpost.dates import format_time
from signpost.errors import ErrorDetail
from signpost.throttling import cache_key, increment, network_of

INVALID_CODE = (
    "That code is not right, or the link has expired. Copy the code from your email, or ask the clerk for a new link."
)
# Only the offending IP address is locked out, so nobody elsewhere can block a chair by entering wrong codes.
MAX_ATTEMPTS = 5
LOCKOUT_DURATION = timedelta(minutes=15)


@never_cache
@csrf_protect
@require_http_methods(["GET", "HEAD", "POST"])
@unredacted()
def confirm(request: HttpRequest, number: int) -> HttpResponse:
    """Ask for the code, then show the meeting's decisions to confirm or query."""
    if request.method != "POST":
        return _render_noindex(request, "governance/decisions/confirm_code.html", {"blocking_errors": []})
    code = request.POST.get("code", "")
    ip_address = request.META.get("REMOTE_ADDR", "")
    if throttle_errors := validate_not_locked_out(ip_address):
        return _render_noindex(
            request,
            "governance/decisions/confirm_code.html",
            {"blocking_errors": throttle_errors},
            HTTPStatus.TOO_MANY_REQUESTS,
        )
    link = confirm_actions.find_link(number, code)
    if link is None:
        record_failure(ip_address)
        return _render_noindex(
            request, "governance/decisions/confirm_code.html", {"blocking_errors": [INVALID_CODE]}, HTTPStatus.FORBIDDEN
        )
    reset_failures(ip_address)
    return _respond(request, link, code)


def _respond(request: HttpRequest, link: ConfirmationLink, code: str) -> HttpResponse:
    is_answer = any(name in request.POST for name in ("confirm", "query"))
    form = SignOffForm(request.POST if is_answer else None, decision=link.decision, by=link.person, link=link)
    # A used link, or a former chair's, must not show what the meeting has recorded since.
    link_errors = confirm_actions.validate_link(link=link)
    message = "" if link_errors else form.submit()
    if message:
        # The code is only ever posted, so the page cannot redirect to itself.
        form = SignOffForm(None, decision=link.decision, by=link.person, link=link)
    context = {"form": form, "code": code, "message": message, "link_errors": link_errors}
    status = HTTPStatus.CONFLICT if form.is_bound else HTTPStatus.OK
    return _render_noindex(request, "governance/decisions/confirm.html", context, status)


def _render_noindex(request: HttpRequest, template: str, context: dict[str, object], status: int = 200) -> HttpResponse:
    response = render(request, template, context, status=status)
    response["X-Robots-Tag"] = "noindex"
    return response


def validate_not_locked_out(address: str) -> list[str]:
    until: datetime | None = caches["shared"].get(_key("rests", address))
    if until is None or until <= timezone.now():
        return []
    return [
        ErrorDetail(
            "Too many incorrect codes have been entered from your connection. Wait until "
            f"{format_time(until)}, then copy and paste the code from the email. You can also open "
            "the link on another connection, such as mobile data.",
            code="too_many_attempts",
        )
    ]


def record_failure(address: str) -> None:
    """Count an incorrect code, and lock the IP address out after `MAX_ATTEMPTS`."""
    key = _key("wrong", address)
    if increment(key, seconds=LOCKOUT_DURATION.total_seconds()) >= MAX_ATTEMPTS:
        caches["shared"].set(
            _key("rests", address), timezone.now() + LOCKOUT_DURATION, timeout=LOCKOUT_DURATION.total_seconds()
        )
        caches["shared"].delete(key)


def reset_failures(address: str) -> None:
    caches["shared"].delete(_key("wrong", address))


def _key(name: str, address: str) -> str:
    return cache_key(f"governance.attempts.{name}", network_of(address, ipv4_prefix=32))
