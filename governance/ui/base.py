"""View decorators, permission checks and rendering helpers shared by the governance admin views."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import wraps
from typing import Any

from django.core.exceptions import PermissionDenied
from django.forms import Form
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.views.decorators.http import require_http_methods, require_POST
from wagtail.admin import messages
from wagtail.admin.auth import permission_required

from governance.core.permissions import PERMISSION, validate_officer
from governance.exceptions import ActionError
from governance.models import Person
from signpost.errors import ErrorDetail
from signpost.screens.action_view import Crumb, build_breadcrumbs

READ_ONLY_MESSAGE = ErrorDetail(
    "You have read-only access because your account is not linked to anyone under People.", code="read_only"
)

View = Callable[..., HttpResponseBase]

# Registry names of the corrections, overrides and information governance actions that go under "More actions".
RARE_ACTIONS = frozenset(
    {
        *("edit", "void", "not-held", "note", "amend", "discard"),
        *("override", "withhold", "erase", "hold", "make-public", "submit-privately", "return-to-draft", "withdraw"),
    }
)


@dataclass(frozen=True, slots=True)
class AvailableAction:
    """An action offered on a page. With a `form`, it posts to `url`. Without one, it links to `url`."""

    label: str
    blocking_errors: list[str]
    url: str = ""
    form: Form | None = None
    note: str = ""
    # The action's key in the registry, if it has one.
    name: str = ""

    @property
    def is_rare(self) -> bool:
        return self.name in RARE_ACTIONS and self.label != "Correct"


def can_view_governance(user: Any) -> bool:
    return user.has_perm(PERMISSION)


def get_current_person(request: HttpRequest) -> Person | None:
    """Return the signed-in user's `Person`, or None if the account is not linked to one."""
    return get_person(request.user)


def get_person(user: Any) -> Person | None:
    """Return the account's `Person`. It is cached on the user, as Django caches permissions."""
    if not hasattr(user, "_person_cache"):
        user._person_cache = Person.objects.filter(user=user.pk).first()
    person: Person | None = user._person_cache
    return person


def is_information_officer(request: HttpRequest) -> bool:
    """Return whether the user is the monitoring officer or the data protection officer."""
    if "_is_information_officer" not in vars(request):
        person = get_current_person(request)
        vars(request)["_is_information_officer"] = person is not None and not validate_officer(person)
    return bool(vars(request)["_is_information_officer"])


def read_only_view(view: View) -> View:
    """Require the governance permission and a GET or HEAD request."""
    return permission_required(PERMISSION)(require_http_methods(["GET", "HEAD"])(view))


def post_only_view(view: View) -> View:
    """Require the governance permission and a POST. For slow read-only views that a link must not trigger."""
    return permission_required(PERMISSION)(require_POST(view))


def action_view(view: View) -> View:
    """Require a POST and call `view(request, by, ...)`. Raise PermissionDenied if the user has no `Person`."""
    return permission_required(PERMISSION)(require_POST(_with_person(view)))


def form_view(view: View) -> View:
    """Allow GET and POST, and call `view(request, by, ...)`. `by` can be None, except on a POST."""
    return permission_required(PERMISSION)(require_http_methods(["GET", "HEAD", "POST"])(_with_person(view)))


def _with_person(view: View) -> View:
    @wraps(view)
    def wrapper(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        by = get_current_person(request)
        if by is None and request.method == "POST":
            raise PermissionDenied(READ_ONLY_MESSAGE)
        return view(request, by, *args, **kwargs)

    return wrapper


def get_blocking_errors(rule: Callable[..., list[str]], *, by: Person | None, **values: Any) -> list[str]:
    """Return the errors from the validator `rule`, or the read-only message if there is no person."""
    return rule(by=by, **values) if by else [READ_ONLY_MESSAGE]


def run_action(request: HttpRequest, success: str, action: Callable[[], Any]) -> Any:
    """Run an action, add a success message and return its result. On `ActionError`, add the error and return None."""
    try:
        result = action()
    except ActionError as error:
        messages.error(request, " ".join(error.reasons))
        return None
    messages.success(request, success)
    return result


def render_admin(
    request: HttpRequest, template: str, title: str, *crumbs: Crumb, status: int = 200, **context: Any
) -> HttpResponse:
    """Render a governance admin template, with breadcrumbs that start at the home page."""
    items = build_breadcrumbs(title, *crumbs)
    context |= {"header_title": title, "breadcrumbs_items": items, "header_icon": "clipboard-list"}
    return render(request, template, context, status=status)
