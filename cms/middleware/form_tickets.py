"""The hidden field in every admin and provider form, which says who opened it and tells one opening from another.

A ticket is not a credential. It can only stop a request, so it needs no signature.
"""

import re
import secrets

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.html import format_html

from localoffer.providers import auth

TICKET_FIELD = "form_ticket"
# An attribute's value can contain ">", as Stimulus actions do.
_FORM_TAG = re.compile(rb"""<form\s(?:[^>"']|"[^"]*"|'[^']*')*>""")
_POST_METHOD = re.compile(rb"""\smethod=["']?post""", re.IGNORECASE)


def is_admin(request: HttpRequest) -> bool:
    return request.path.startswith(reverse("wagtailadmin_home"))


def uses_tickets(request: HttpRequest) -> bool:
    return is_admin(request) or request.path.startswith(reverse("localoffer:providers"))


def get_account(request: HttpRequest) -> str:
    """Return the ID of the user in the admin, or of the provider on their pages. It is empty when signed out."""
    account = request.user if is_admin(request) else auth.get_provider(request)
    if account is None or account.pk is None:
        return ""
    return str(account.pk)


def add_tickets(request: HttpRequest, response: HttpResponse) -> None:
    """Put a new ticket in each POST form. This edits the HTML so that Wagtail's templates need no overrides."""

    def add_ticket(form_tag: re.Match[bytes]) -> bytes:
        if not _POST_METHOD.search(form_tag[0]):
            return form_tag[0]
        ticket = f"{get_account(request)}:{secrets.token_hex(16)}"
        field = format_html('<input type="hidden" name="{}" value="{}">', TICKET_FIELD, ticket)
        return form_tag[0] + field.encode()

    response.content = _FORM_TAG.sub(add_ticket, response.content)
    # A page's preview has already been through the middleware, which measured it.
    response["Content-Length"] = len(response.content)


def has_ticket(request: HttpRequest) -> bool:
    """Return whether someone submitted one of these forms. Previews, autosave and choosers post in the background."""
    is_navigation = request.headers.get("Sec-Fetch-Mode", "navigate") == "navigate"
    return request.method == "POST" and is_navigation and uses_tickets(request) and TICKET_FIELD in request.POST


def get_owner(request: HttpRequest) -> str:
    """Return the account that opened the form. A form that is sent again has several tickets, the original last."""
    return request.POST.get(TICKET_FIELD, "").partition(":")[0]
