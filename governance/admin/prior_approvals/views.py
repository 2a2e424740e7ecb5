"""Views that add and show a document that is already in force."""

from functools import partial
from typing import Any

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect

from governance.admin.action_views import registry as action_registry
from governance.admin.action_views.base import store_uploads
from governance.admin.base import (
    form_view,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
    run_action,
)
from governance.admin.documents.views import get_crumb
from governance.admin.prior_approvals.actions import ACTIONS
from governance.admin.prior_approvals.forms import AddForm
from governance.imports.actions.tracker import validate_import
from governance.models import Person, PriorApproval
from governance.prior_approvals import actions, permissions, selectors, validators
from governance.redaction.permissions import can_open_files


@form_view
def add(request: HttpRequest, by: Person | None) -> HttpResponse:
    form = AddForm(request.POST or None, request.FILES or None, about=by)
    if by and form.is_valid():
        send = partial(_send, by=by, **form.cleaned_data)
        if approval := run_action(request, "Sent for checking.", send):
            return redirect("governance_admin:prior-approval", approval.pk)
    errors = get_blocking_errors(permissions.validate_any_lead, by=by)
    title = "Add a document already in force"
    return render_admin(request, "form", title, get_crumb(), form=form, blocking_errors=errors, button=form.button)


@transaction.atomic
def _send(*, by: Person, **values: Any) -> PriorApproval:
    return actions.add_document(by=by, **store_uploads(values, by))


@read_only_view
def detail(request: HttpRequest, pk: int) -> HttpResponse:
    approval = get_object_or_404(PriorApproval.objects.select_related("document", "edition", "file"), pk=pk)
    by = get_current_person(request)
    plan = getattr(approval.edition, "plan_year", None)
    is_waiting = approval.state == PriorApproval.State.SENT
    is_new = approval.is_open and not approval.is_correction
    return render_admin(
        request,
        "prior_approvals/detail",
        str(approval),
        get_crumb(),
        approval=approval,
        blocking_errors=validators.validate_document(approval.document) if is_new else [],
        checkers=permissions.list_checkers(approval) if is_waiting else [],
        changes=_list_changes(approval),
        may_open_file=can_open_files(approval, request.user) and selectors.is_available(approval.file),
        may_import=plan and not get_blocking_errors(validate_import, by=by, year=plan),
        actions=action_registry.get_available("priorapproval", approval, by, names=ACTIONS["priorapproval"]),
        versions=approval.document.prior_approvals.exclude(pk=pk),
    )


def _list_changes(approval: PriorApproval) -> list[str]:
    """Return the labels of the fields that a waiting correction would change."""
    accepted = selectors.find_accepted(approval.edition)
    if accepted is None or not approval.is_open:
        return []
    before = actions.get_details(accepted) | {"file": accepted.file}
    changed = {name for name, value in before.items() if getattr(approval, name) != value}
    return [str(field.verbose_name) for field in PriorApproval._meta.fields if field.name in changed]
