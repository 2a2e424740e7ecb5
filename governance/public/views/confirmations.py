"""The page behind a link that confirms a decision once. Its address holds no secret: the code from the mail is typed
here and sent in the body, which no log keeps. Opening the page confirms nothing, and neither does reading."""

from http import HTTPStatus

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_protect
from django.views.decorators.http import require_http_methods

from governance.decisions import confirmation_summary, throttling
from governance.decisions.actions import confirm as confirm_actions
from governance.exceptions import ActionError
from governance.models import ConfirmationLink
from governance.models.redaction.reader import as_held

NO_SUCH_CODE = (
    "That code is not right, or the link has expired. Copy the code from your email, or ask the clerk for a new link."
)


@never_cache
@csrf_protect
@require_http_methods(["GET", "HEAD", "POST"])
@as_held()
def confirm(request: HttpRequest, number: int) -> HttpResponse:
    """Asks for the code; with it, the decision as the clerk recorded it; with the button, confirmed."""
    if request.method != "POST":
        return _page(request, "governance/decisions/confirm_code.html", {"refusals": []})
    code, address = request.POST.get("code", ""), request.META.get("REMOTE_ADDR", "")
    if rests := throttling.validate_not_locked_out(address):
        return _page(
            request, "governance/decisions/confirm_code.html", {"refusals": rests}, HTTPStatus.TOO_MANY_REQUESTS
        )
    link = confirm_actions.find_link(number, code)
    if link is None:
        throttling.record_failure(address)
        return _page(
            request, "governance/decisions/confirm_code.html", {"refusals": [NO_SUCH_CODE]}, HTTPStatus.FORBIDDEN
        )
    throttling.reset_failures(address)
    if "confirms" not in request.POST:
        return _shown(request, link, code, confirm_actions.validate_link_confirmation(link=link, by=link.person))
    try:
        confirm_actions.confirm_by_link(link=link, by=link.person)
    except ActionError as refused:
        return _shown(request, link, code, refused.reasons, status=HTTPStatus.CONFLICT)
    return _shown(request, link, code, [], is_done=True)


def _shown(
    request: HttpRequest,
    link: ConfirmationLink,
    code: str,
    refusals: list[str],
    *,
    is_done: bool = False,
    status: int = 200,
) -> HttpResponse:
    context = {
        "decision": link.decision,
        "person": link.person,
        "code": code,
        "refusals": refusals,
        "is_done": is_done,
        "made_final": confirmation_summary.build_summary(link.decision),
    }
    return _page(request, "governance/decisions/confirm.html", context, status)


def _page(request: HttpRequest, template: str, context: dict[str, object], status: int = 200) -> HttpResponse:
    response = render(request, template, context, status=status)
    response["X-Robots-Tag"] = "noindex"
    return response
