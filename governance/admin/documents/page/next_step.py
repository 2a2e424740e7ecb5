"""Choose an edition's next step. The steps at a board are in `board_steps` and `decision_steps`."""

from django.urls import reverse
from django.utils import timezone

from governance.admin.documents.page import board_steps, decision_steps
from governance.admin.documents.page.facts import EditionFacts
from governance.admin.documents.page.steps import WAITING_FOR_LEAD, NextStep, link, link_to_decision
from governance.admin.documents.page.task_list import DraftTask
from governance.admin.record_urls import get_detail_url
from governance.documents import approval_status, review_dates
from governance.models import PriorApproval, TextCorrection
from governance.states import CORRECTABLE, EditionState
from governance.text_corrections import selectors as correction_selectors
from governance.text_corrections.permissions import validate_checker
from signpost.dates import format_date

_NOTHING_DUE = "No action is needed"
_WAITING_FOR_CHECK = "Waiting for a second officer"


def get_next_step(facts: EditionFacts, tasks: list[DraftTask]) -> NextStep:
    edition = facts.edition
    if facts.is_draft:
        return _prepare(facts, tasks)
    if step := decision_steps.find_call_in_step(facts) or _find_correction_step(facts):
        return step
    if edition.state == EditionState.ADOPTED:
        return _take_effect(facts)
    if edition.state == EditionState.IN_FORCE:
        return _review(facts)
    if facts.open_submission:
        return board_steps.get_step(facts, facts.open_submission)
    if facts.submission:
        return decision_steps.get_step(facts, facts.submission)
    return NextStep(_NOTHING_DUE, f"This edition is {edition.get_state_display().lower()}.")


def _prepare(facts: EditionFacts, tasks: list[DraftTask]) -> NextStep:
    due = next((task for task in tasks if task.button), tasks[-1])
    detail = due.hint if facts.is_lead else "The lead officer is preparing this draft, and will submit it."
    actions = []
    if due.url and due.button:
        actions.append(link(due.button, due.url))
    links = []
    if referral := facts.referral:
        detail = f"The {referral.body} referred it back: {referral.reasons}"
        links.append(link_to_decision(referral))
    if not facts.is_lead:
        return NextStep(WAITING_FOR_LEAD, detail, actions, links)
    if facts.may_edit and (facts.text_errors or referral):
        links.append(link("Import from Word", reverse("word:revise", args=[facts.edition.page_id])))
    if facts.workshop is None and any(stage.is_workshop for stage in facts.expected_stages):
        links.append(link("Plan workshop", reverse("workshops_admin:plan", args=[facts.edition.pk])))
    if referral:
        links += facts.get_actions("resubmit")
    return NextStep(WAITING_FOR_LEAD, detail, actions, links)


def _find_correction_step(facts: EditionFacts) -> NextStep | None:
    if facts.edition.page_id is None:
        return _find_upload_step(facts)
    if facts.edition.state not in CORRECTABLE:
        return None
    correction = correction_selectors.find_open(facts.edition)
    if correction is None:
        return None
    sent = f"The correction sent on {format_date(timezone.localdate(correction.pin.pinned_at))}"
    if correction.state == TextCorrection.State.SENT:
        heading = _WAITING_FOR_CHECK
        detail = f"{sent} is waiting to be checked."
        is_theirs = facts.by is not None and not validate_checker(correction.pin, facts.by)
    else:
        heading = WAITING_FOR_LEAD
        detail = f"{sent} was returned: {correction.return_reason}"
        is_theirs = facts.is_lead
    opener = link("Open correction", get_detail_url(correction))
    if is_theirs:
        return NextStep(heading, detail, [opener])
    return NextStep(heading, detail, links=[opener])


def _find_upload_step(facts: EditionFacts) -> NextStep | None:
    """Return the step for a change to a document that was added when it was already in force."""
    approval = facts.edition.prior_approvals.filter(state__in=PriorApproval.OPEN).last()
    if approval is None:
        return None
    links = [link("Open correction", get_detail_url(approval))]
    if approval.state == PriorApproval.State.SENT:
        return NextStep(_WAITING_FOR_CHECK, "A change to its file or details is waiting to be checked.", links=links)
    return NextStep(WAITING_FOR_LEAD, "A change to its file or details was returned.", links=links)


def _take_effect(facts: EditionFacts) -> NextStep:
    edition = facts.edition
    if edition.effective_on:
        detail = f"This edition has been approved. It takes effect on {format_date(edition.effective_on)}."
        return NextStep("Waiting for its start date", detail, facts.get_actions("into-force"))
    if passage := edition.latest_passage:
        for decision in approval_status.acceptances(passage).values():
            if step := decision_steps.find_notice_step(facts, decision):
                return step
    return NextStep("Waiting for a start date", "This edition has been approved, but is not in force yet.")


def _review(facts: EditionFacts) -> NextStep:
    edition = facts.edition
    successors = edition.document.editions.filter(state__in=(EditionState.IN_GOVERNANCE, EditionState.ADOPTED))
    if successor := successors.last():
        detail = "This edition is in force. The next one has been submitted."
        return NextStep(_NOTHING_DUE, detail, links=[link("View the next edition", get_detail_url(successor))])
    if edition.under_review_since:
        detail = f"{edition.standing} The review ends with a new edition, or with no changes."
        actions = facts.get_actions("end-review")
        if actions:
            url = reverse("governance_admin:edition-new", query={"document": edition.document_id})
            actions.append(link("Start a new edition", url))
        return NextStep(WAITING_FOR_LEAD, detail, actions)
    review = review_dates.Review(edition, timezone.localdate())
    if review.is_due or review.is_past_its_end:
        detail = "This edition is in force. It is due for review."
        return NextStep(WAITING_FOR_LEAD, detail, facts.get_actions("begin-review"))
    if edition.review_due_on is None:
        detail = "This edition is in force. It has no review date."
        return NextStep(WAITING_FOR_LEAD, detail, facts.get_actions("review"))
    detail = f"This edition is in force. Its review is due by {format_date(edition.review_due_on)}."
    return NextStep(_NOTHING_DUE, detail)
