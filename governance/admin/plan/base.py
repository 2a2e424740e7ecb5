"""Helpers shared by the action plan's admin views."""

from collections.abc import Callable
from http import HTTPStatus
from typing import Any

from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.urls import reverse
from wagtail.admin import messages

from governance.admin.base import Crumb, show
from governance.exceptions import Refused
from governance.models import PlanAction, PlanYear, Priority
from governance.plan.actions import content
from governance.plan.permissions import has_active_account

NO_ACCOUNT = (
    "{name} has no active account, so they cannot update this action or be reminded. "
    "Ask an administrator to give them one, or choose another owner."
)


def detail_url(row: PlanYear | content.PlanItem) -> str:
    """Return the admin page that shows a row: its own, or else its parent's."""
    match row:
        case PlanYear():
            return reverse("plan_admin:year", args=[row.pk])
        case Priority():
            return reverse("plan_admin:priority", args=[row.pk])
        case PlanAction():
            return reverse("plan_admin:action", args=[row.pk])
    return detail_url(content.parent_of(row))


def crumbs_to(row: PlanYear | Priority | PlanAction | None = None) -> list[Crumb]:
    """Return the breadcrumbs down to and including a row."""
    if row is None:
        return [("Action plan", reverse("plan_admin:index"))]
    if isinstance(row, PlanYear):
        return [*crumbs_to(), (row.label, detail_url(row))]
    label = f"Priority {row.number}" if isinstance(row, Priority) else f"Action {row.reference}"
    return [*crumbs_to(content.parent_of(row)), (label, detail_url(row))]


def posted(request: HttpRequest) -> QueryDict | None:
    return request.POST if request.method == "POST" else None


def handle_form(
    request: HttpRequest,
    form: BaseForm,
    save: Callable[..., Any],
    *,
    title: str,
    crumbs: list[Crumb],
    button: str,
    success: str,
    next_url: str | Callable[[Any], str],
    blockers: list[str],
    template: str = "form",
    **context: Any,
) -> HttpResponse:
    """Show a form, or pass its cleaned data to `save` and redirect. A refused form is shown again with its input."""
    if form.is_valid():
        try:
            saved = save(**form.cleaned_data)
        except Refused as refused:
            for reason in refused.reasons:
                form.add_error(None, reason)
        else:
            messages.success(request, success)
            if (owner := form.cleaned_data.get("owner")) and not has_active_account(owner):
                messages.warning(request, NO_ACCOUNT.format(name=owner.name))
            return redirect(next_url(saved) if callable(next_url) else next_url)
    return show(
        request,
        template,
        title,
        *crumbs,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if form.is_bound else HTTPStatus.OK,
        form=form,
        button=button,
        refusals=[] if form.is_bound else blockers,
        **context,
    )
