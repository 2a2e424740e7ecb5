"""Tasks about editions, from drafting to submission and review."""

from collections.abc import Iterator
from datetime import date

from django.urls import reverse
from django.utils import timezone

from governance.admin.dashboard.tasks import Task, TaskSource
from governance.approvals import selectors as approval_selectors
from governance.approvals.actions import submit
from governance.decisions.actions import amend
from governance.documents import implications, review_dates
from governance.documents.actions import reviews
from governance.models import (
    OPEN_STATES,
    Body,
    Edition,
    Passage,
    Person,
    Route,
    Submission,
    TextCorrection,
)
from governance.states import CORRECTABLE, EditionState, SubmissionState
from governance.text_corrections.permissions import list_checkers


def draft_tasks(bodies: list[Body], lead: Person) -> TaskSource:
    """Find drafts that need a workshop, were referred back or are ready to submit."""
    drafts = Edition.objects.filter(document__overseen_by__in=bodies, state=EditionState.DRAFTING)

    def build() -> Iterator[Task]:
        for edition in drafts.select_related("document__overseen_by", "page"):
            workshop = approval_selectors.workshop_for(edition)
            if approval_selectors.awaits_workshop(edition):
                day = workshop.held_on if workshop else timezone.localdate()
                yield Task(day, f"{'Complete' if workshop else 'Plan'} the workshop for {edition}", "Open", edition)
            elif referral := amend.find_referral(edition):
                sentence = f"Revise {edition} and resubmit it: the {referral.body} referred it back"
                yield Task(timezone.localdate(referral.recorded_at), sentence, "Open", edition)
            elif any(
                not submit.validate_submission(edition=edition, route=route, by=lead) for route in Route.objects.all()
            ):
                saved = edition.page.latest_revision_created_at if edition.page else None
                day = timezone.localdate(saved) if saved else timezone.localdate()
                if workshop and workshop.draft_due_on:
                    day = workshop.draft_due_on
                yield Task(day, f"Finish {edition} and submit it", "Open", edition)

    return TaskSource(drafts, build)


def implication_tasks(bodies: list[Body]) -> TaskSource:
    """Find submissions that lack implications required by their board."""
    submissions = Submission.objects.filter(passage__edition__document__overseen_by__in=bodies, state__in=OPEN_STATES)

    def build() -> Iterator[Task]:
        for submission in submissions.select_related("body", "passage__edition__document").order_by("submitted_at"):
            edition = submission.passage.edition
            if missing := implications.names_missing(edition, submission.body):
                sentence = (
                    f"Add the implications that the {submission.body} requires for {edition}: {', '.join(missing)}"
                )
                yield Task(timezone.localdate(submission.submitted_at), sentence, "Write", edition)

    return TaskSource(submissions, build)


def implication_review_tasks(bodies: list[Body]) -> TaskSource:
    """Find editions whose text went forward with changes that their implications have not been checked against."""
    editions = Edition.objects.filter(
        document__overseen_by__in=bodies,
        state=EditionState.IN_GOVERNANCE,
        implications__predates_text=True,
        implications__confirmed_on=None,
    )

    def build() -> Iterator[Task]:
        for edition in editions.distinct():
            sentence = f"Confirm or renew the implications of {edition}, because its text has changed"
            url = reverse("governance_admin:act", args=["edition", edition.pk, "review-implications"])
            yield Task(timezone.localdate(), sentence, "Review", edition, url)

    return TaskSource(editions, build)


def correction_tasks(led: list[Body], officer: Person) -> TaskSource:
    """Find corrections that the officer is asked to check, or that were returned to them as the lead."""
    corrections = TextCorrection.objects.filter(state__in=TextCorrection.OPEN, pin__edition__state__in=CORRECTABLE)

    def build() -> Iterator[Task]:
        for correction in corrections.select_related("pin__edition__document__overseen_by"):
            edition = correction.pin.edition
            day = correction.checked_on or timezone.localdate(correction.pin.pinned_at)
            url = reverse("governance_admin:correction", args=[correction.pk])
            if correction.state == TextCorrection.State.SENT:
                if officer in list_checkers(correction.pin):
                    yield Task(day, f"Check a correction to {edition}", "Check", edition, url)
            elif edition.document.overseen_by in led:
                sentence = f"The correction to {edition} was returned: send it again or withdraw it"
                yield Task(day, sentence, "Open", edition, url)

    return TaskSource(corrections, build)


def minor_change_tasks(bodies: list[Body], clerk: Person) -> TaskSource:
    """Find changes submitted as minor that await a ruling. The body that referred the draft back cannot decide
    until then.
    """
    waiting = Submission.objects.filter(
        body__in=bodies, state__in=OPEN_STATES, passage__change=Passage.Change.MINOR, passage__change_agreed_by=None
    )

    def build() -> Iterator[Task]:
        for submission in waiting.select_related("body", "passage__edition").order_by("submitted_at"):
            if not amend.validate_change_assessment(passage=submission.passage, by=clerk):
                sentence = f"Decide whether the change to {submission.passage.edition} is minor ({submission.body})"
                yield Task(timezone.localdate(submission.submitted_at), sentence, "Review", submission)

    return TaskSource(waiting, build)


def unscheduled_submission_tasks(bodies: list[Body]) -> TaskSource:
    waiting = Submission.objects.filter(body__in=bodies, state=SubmissionState.PROPOSED)

    def build() -> Iterator[Task]:
        for submission in waiting.select_related("body", "passage__edition").order_by("submitted_at"):
            sentence = f"Add {submission.passage.edition} to an agenda of the {submission.body}"
            yield Task(timezone.localdate(submission.submitted_at), sentence, "Add to agenda", submission)

    return TaskSource(waiting, build)


def review_tasks(bodies: list[Body], lead: Person, on: date) -> TaskSource:
    """Find editions in force that are due for review or past their end date."""

    def build() -> Iterator[Task]:
        for review in review_dates.due(on):
            edition = review.edition
            if edition.document.overseen_by in bodies and not edition.under_review_since:
                day = edition.review_due_on or edition.period_ends or on
                action = (
                    "Set review date" if reviews.validate_begin_review(edition=edition, by=lead) else "Start review"
                )
                yield Task(day, f"{edition} is due for review: {review.sentence}", action, edition)
            elif edition.document.overseen_by in bodies and review.is_overdue:
                sentence = f"Close the review of {edition}, or submit a new edition: {review.sentence}"
                yield Task(edition.review_due_on or on, sentence, "Close review", edition)

    return TaskSource(Edition.objects.filter(document__overseen_by__in=bodies), build)
