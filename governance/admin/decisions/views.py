"""The page on which the chair confirms a decision."""

from functools import partial

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect

from governance.admin.base import form_view, get_blocking_errors, render_admin, run_action
from governance.admin.record_urls import get_detail_url, get_item_url
from governance.decisions import confirmation_summary, text_changes
from governance.decisions.actions import confirm as confirm_actions
from governance.documents import approval_status
from governance.models import Decision, Person


@form_view
def confirm(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Show the chair a recorded decision on a page of its own, and confirm it."""
    decision = get_object_or_404(Decision, pk=pk)
    if by and request.method == "POST":
        run_action(request, "Decision confirmed.", partial(confirm_actions.confirm_decision, decision=decision, by=by))
        return redirect("governance_admin:decision-confirm", pk)
    item = decision.agenda_item
    submission = decision.submission or (decision.concerns.submission if decision.concerns else None)
    edition = submission.passage.edition if submission else None
    return render_admin(
        request,
        "decisions/confirm",
        "Decision confirmed" if decision.is_settled else "Confirm decision",
        (str(item.meeting), get_item_url(item)) if item else (str(decision), get_detail_url(decision)),
        decision=decision,
        edition=edition,
        is_public=edition is not None and approval_status.is_public(edition),
        made_final=confirmation_summary.build_summary(decision),
        difference=text_changes.compare_signed_off(decision),
        blocking_errors=get_blocking_errors(confirm_actions.validate_confirmation, decision=decision, by=by),
    )
