"""Context for the error pages that extend `send_again.html`."""

from typing import Any

from django.http import HttpRequest
from django.middleware.csrf import get_token

CSRF_FIELD = "csrfmiddlewaretoken"


def describe_form(request: HttpRequest) -> dict[str, Any]:
    """Describe the submitted form so that it can be sent again. Passwords are never put in the page."""
    posted = [(name, value) for name, values in request.POST.lists() for value in values if name != CSRF_FIELD]
    fields = [(name, value) for name, value in posted if "password" not in name]
    return {
        "is_form": request.method == "POST",
        # Forms that work without a cookie must not be given one.
        "form_token": get_token(request) if CSRF_FIELD in request.POST else "",
        "fields": fields,
        # Single words are mostly IDs, choices and tokens, which would mean nothing to the user.
        "texts": [value for _, value in fields if len(value.split()) > 1 or "@" in value],
        "passwords": [(name, _password_label(name)) for name, value in posted if "password" in name and value],
        "files": [(name, file.name) for name, files in request.FILES.lists() for file in files],
    }


def _password_label(name: str) -> str:
    if name.endswith("password1"):
        return "New password"
    return "Confirm new password" if name.endswith("password2") else "Password"
