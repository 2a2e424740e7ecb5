"""The steps of an approved edition: corrections, coming into force, and its review or the next plan."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta

from django.urls import reverse
from django.utils import timezone

from governance.approvals.text_corrections.permissions import list_checkers
from governance.documents import approval_status, review_dates
from governance.models import Edition, PriorApproval, TextCorrection
from governance.overview.editions.admin.facts import SharedFacts
from governance.overview.next_steps import call_in as call_in_steps
from governance.overview.next_steps.edition_step import (
    EditionStep,
    build_check_step,
    build_lead_step,
    get_action_url,
    link,
)
from governance.overview.next_steps.jobs import Job
from governance.plan import selectors
from governance.plan.admin.navigation import detail_url, get_next_plan_label
from governance.states import CORRECTABLE
from governance.ui.record_urls import get_detail_url
from signpost.dates import format_date, months_after
from signpost.home.tasks import Group

# A term, which gives both boards time to approve the next plan.
_MONTHS_AHEAD = 4


def iter_correction_steps(facts: SharedFacts, today: date) -> Iterator[EditionStep]:
    edition = facts.edition
    if edition.page_id is None:
        if approval := facts.loader.prior_approvals.get(edition.pk):
            yield _check_upload(edition, approval, today)
    elif edition.state in CORRECTABLE and (correction := facts.loader.corrections.get(edition.pk)):
        yield _check_correction(edition, correction, today)


def find_import_step(facts: SharedFacts, today: date) -> EditionStep | None:
    """Return the step of a draft plan that was imported as already approved."""
    approval = facts.loader.prior_approvals.get(facts.edition.pk)
    if approval is None:
        return None
    return replace(
        _check_upload(facts.edition, approval, today),
        heading=approval.get_state_display(),
        detail="This plan was imported as already approved. It becomes public when the clerk accepts it.",
        links=[link("Open the approved plan", get_detail_url(approval))],
    )


def _check_correction(edition: Edition, correction: TextCorrection, today: date) -> EditionStep:
    sent_on = timezone.localdate(correction.pin.pinned_at)
    sent = f"The correction sent on {format_date(sent_on)}"
    if correction.state == TextCorrection.State.SENT:
        step = replace(
            build_check_step(Job.CHECK_CORRECTION),
            people={checker.pk for checker in list_checkers(correction.pin)},
            detail=f"{sent} is waiting to be checked.",
        )
    else:
        step = build_lead_step(edition, today, Job.RESEND_CORRECTION)
        step = replace(step, detail=f"{sent} was returned: {correction.return_reason}")
    url = get_detail_url(correction)
    return replace(step, since=correction.checked_on or sent_on, url=url, links=[link("Open correction", url)])


def _check_upload(edition: Edition, approval: PriorApproval, today: date) -> EditionStep:
    """Return the step for a change to a document that was added when it was already in force."""
    if approval.state == PriorApproval.State.SENT:
        detail = "A change to its file or details is waiting to be checked."
        step = build_check_step(Job.CHECK_UPLOAD)
    else:
        detail = "A change to its file or details was returned."
        step = build_lead_step(edition, today, Job.RESEND_UPLOAD)
    url = get_detail_url(approval)
    since = approval.checked_on or approval.sent_on
    links = [link("Open correction", url)]
    return replace(step, since=since, url=url, is_task=False, detail=detail, links=links)


def get_start_step(edition: Edition, today: date) -> EditionStep:
    step = EditionStep(
        job=Job.COME_INTO_FORCE, waits_for="Start date", heading="Waiting for its start date", subject=edition
    )
    if edition.effective_on:
        detail = f"This document has been approved. It takes effect on {format_date(edition.effective_on)}."
        return replace(step, due_on=edition.effective_on, detail=detail, actions=("into-force",))
    if passage := edition.latest_passage:
        for decision in approval_status.acceptances(passage).values():
            if notice := call_in_steps.find_notice_step(decision, today):
                return notice
    return replace(step, detail="This document has been approved, but is not in force yet.")


def get_rename_step(edition: Edition, today: date) -> EditionStep:
    return replace(
        build_lead_step(edition, today, Job.RENAME_SERIES),
        url=get_action_url(edition, "rename-series"),
        detail=f"This version is in force, but the public still finds it under “{edition.document}”.",
        actions=("rename-series", "keep-name"),
        group=Group.HOUSEKEEPING,
    )


def get_review_step(facts: SharedFacts, today: date) -> EditionStep:
    edition = facts.edition
    if replacement := facts.find_other_edition(*review_dates.UNDER_WAY):
        links = [link("View the new version", get_detail_url(replacement))]
        detail = "This document is in force. A new version is under way."
        return EditionStep(job=Job.NOTHING, detail=detail, links=links)
    review = review_dates.Review(edition, today)
    if edition.under_review_since:
        return replace(
            build_lead_step(edition, today, Job.CLOSE_REVIEW),
            since=edition.under_review_since,
            due_on=edition.review_due_on or edition.period_ends,
            url=get_action_url(edition, "end-review"),
            detail=f"{edition.standing} The review ends with a new version, or with no changes.",
            actions=("end-review",),
        )
    if review.is_due or review.is_past_its_end:
        return replace(
            build_lead_step(edition, today, Job.START_REVIEW),
            due_on=edition.review_due_on or edition.period_ends,
            url=get_action_url(edition, "begin-review"),
            detail="This document is in force. It is due for review.",
            actions=("begin-review",),
        )
    if edition.review_due_on is None:
        return replace(
            build_lead_step(edition, today, Job.SET_REVIEW_DATE),
            url=get_action_url(edition, "review"),
            detail="This document is in force. It has no review date.",
            actions=("review",),
        )
    detail = f"This document is in force. Its review is due by {format_date(edition.review_due_on)}."
    return EditionStep(job=Job.NOTHING, detail=detail)


def find_plan_step(edition: Edition, today: date) -> EditionStep | None:
    if not hasattr(edition, "plan_year"):
        return None
    year = edition.plan_year
    has_ended = year.ends_on < today
    detail = f"This plan {'ended' if has_ended else 'ends'} on {format_date(year.ends_on)}."
    if today < months_after(year.ends_on + timedelta(days=1), -_MONTHS_AHEAD):
        if year.is_annual and not (edition.review_due_on or edition.under_review_since):
            return EditionStep(job=Job.NOTHING, detail=detail)
        return None
    if following := selectors.find_next_plan(year):
        links = [link("View the next plan", detail_url(following))]
        return EditionStep(job=Job.NOTHING, detail=f"{detail} The next one has been started.", links=links)
    if has_ended and not year.is_annual:  # it may have been a one-off
        detail += " The lead officer can start the next one from the plan’s page."
        return EditionStep(job=Job.NOTHING, detail=detail, links=[link("View the plan", detail_url(year))])
    return replace(
        build_lead_step(edition, today, Job.START_NEXT_PLAN),
        due_on=year.ends_on,
        url=reverse("plan_admin:next", args=[year.pk]),
        about=get_next_plan_label(year),
        detail=f"{detail} The next one starts from its priorities and unfinished actions.",
    )
