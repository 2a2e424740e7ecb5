"""Give a form that could not be saved back to its sender, on a page that extends `send_again.html`.

The answers stay in that page. They are not stored on the server.
"""

import json
from http import HTTPStatus
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.middleware.csrf import get_token
from django.shortcuts import render
from django.views.decorators.cache import never_cache

from cms.middleware import form_tickets

CSRF_FIELD = "csrfmiddlewaretoken"


@never_cache
def render_session_ended(request: HttpRequest) -> HttpResponse:
    """Return a form that outlived its session, unless a different account has signed in since."""
    account = form_tickets.get_account(request)
    owner = form_tickets.get_owner(request)
    if account and owner and account != owner:
        return render(request, "403_other_account.html", status=HTTPStatus.FORBIDDEN)
    context = describe_form(request) | {"is_signed_in": bool(account), "is_admin": form_tickets.is_admin(request)}
    return render(request, "403_session_ended.html", context, status=HTTPStatus.FORBIDDEN)


def describe_form(request: HttpRequest) -> dict[str, Any]:
    """Describe the submitted form so that it can be sent again. Passwords and codes are never put in the page."""
    posted = [(name, value) for name, values in request.POST.lists() for value in values if name != CSRF_FIELD]
    fields = []
    passwords = []
    for name, value in posted:
        label = _get_secret_label(request, name)
        if not label:
            fields.append((name, value))
        elif value:
            passwords.append((name, label))
    texts = [_get_text(value) for _, value in fields]
    return {
        "is_form": request.method == "POST",
        # Forms that work without a cookie must not be given one.
        "form_token": get_token(request) if CSRF_FIELD in request.POST else "",
        "fields": fields,
        # Single words are mostly IDs, choices and tokens, which would mean nothing to the user.
        "texts": [text for text in texts if len(text.split()) > 1 or "@" in text],
        "passwords": passwords,
        "files": [(name, file.name) for name, files in request.FILES.lists() for file in files],
    }


def _get_secret_label(request: HttpRequest, name: str) -> str:
    """Return the label to ask for a password or second-factor code again, or an empty string for any other field."""
    match = request.resolver_match
    if name == "code" and match and match.view_name.startswith("mfa_"):
        return "Code"
    if name.endswith("password1"):
        return "New password"
    if name.endswith("password2"):
        return "Confirm new password"
    return "Password" if "password" in name else ""


def _get_text(value: str) -> str:
    """Return what the user typed. Rich text is posted as JSON, and other JSON is a form's own state."""
    try:
        content = json.loads(value)
    except (ValueError, RecursionError):
        return value
    try:
        return "\n".join(block["text"] for block in content["blocks"])
    except (KeyError, TypeError):
        return ""
