"""Show a form on the generic form page and run an action when it is submitted."""

from collections.abc import Callable
from http import HTTPStatus
from typing import Any

from django.forms import Form
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.admin import messages

from governance.admin.base import Crumb, show
from governance.exceptions import Refused


def process_form(
    request: HttpRequest,
    form: Form,
    *,
    title: str,
    crumbs: list[Crumb],
    blocking_errors: list[str],
    run: Callable[..., Any],
    success: str,
    button: str = "Save",
    about: Crumb | None = None,
) -> HttpResponse:
    """Call `run` with the cleaned data and return to the last breadcrumb, or show the form with its errors."""
    if form.is_bound and not blocking_errors and form.is_valid():
        try:
            run(**form.cleaned_data)
        except Refused as refused:
            for reason in refused.reasons:
                form.add_error(None, reason)
        else:
            messages.success(request, success)
            return redirect(crumbs[-1][1])
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.is_bound else HTTPStatus.OK
    context = {"form": form, "refusals": blocking_errors, "button": button, "about": about}
    return show(request, "form", title, *crumbs, status=status, **context)
