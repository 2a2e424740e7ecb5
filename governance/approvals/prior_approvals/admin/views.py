"""Views that add and show a document that is already in force."""

from typing import Any

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.approvals.prior_approvals import actions, permissions, selectors, validators
from governance.approvals.prior_approvals.admin.actions import ACTIONS
from governance.approvals.prior_approvals.admin.forms import AddForm
from governance.core.redaction.permissions import can_open_files
from governance.documents.admin.views import get_crumb
from governance.models import PriorApproval
from governance.plan.imports.actions import validate_import
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_blocking_errors, get_current_person, read_only_view, render_admin
from governance.ui.buttons import registry as action_registry
from governance.ui.buttons.base import store_uploads
from signpost.screens.action_view import Crumb


class AddView(GovernanceActionView):
    form_class = AddForm
    validator = staticmethod(permissions.validate_any_lead)
    page_title = "Add a document already in force"
    button = AddForm.button
    success_message = "Sent for checking."

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"about": self.by}

    @transaction.atomic
    def run(self, **values: Any) -> PriorApproval:
        return actions.add_document(by=self.by, **store_uploads(values, self.by))

    def get_crumbs(self) -> list[Crumb]:
        return [get_crumb()]

    def get_success_url(self) -> str:
        return reverse("governance_admin:prior-approval", args=[self.result.pk])


@read_only_view
def detail(request: HttpRequest, pk: int) -> HttpResponse:
    approval = get_object_or_404(PriorApproval.objects.select_related("document", "edition", "file"), pk=pk)
    by = get_current_person(request)
    plan = getattr(approval.edition, "plan_year", None)
    is_waiting = approval.state == PriorApproval.State.SENT
    is_new = approval.is_open and not approval.is_correction
    return render_admin(
        request,
        "governance/admin/approvals/prior_approvals/detail.html",
        str(approval),
        get_crumb(),
        approval=approval,
        blocking_errors=validators.validate_document(approval.document) if is_new else [],
        checkers=permissions.list_checkers(approval) if is_waiting else [],
        draft_actions=selectors.list_draft_actions(approval),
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
