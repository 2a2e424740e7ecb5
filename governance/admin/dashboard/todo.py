"""Build a person's task list from the governance data and their current appointments."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import groupby

from django.db.models import F, Q
from django.utils import timezone
from django.utils.formats import date_format

from governance import permissions
from governance.approvals import selectors as approval_selectors
from governance.approvals.actions import submit
from governance.data_protection import erasure_scope
from governance.data_protection.actions import dispose, erase
from governance.decisions import selectors as decision_selectors
from governance.decisions.actions import amend, confirm, duty_overrides, publish, record
from governance.documents import implications, review_dates
from governance.documents.actions import reviews
from governance.forward_plan import actions as forward_plan_actions
from governance.meetings import papers as meeting_papers
from governance.meetings import work_programme
from governance.meetings.actions import minutes as minutes_actions
from governance.meetings.actions import papers, schedule
from governance.models import (
    CLOSED,
    OPEN_STATES,
    AgendaItem,
    Appointment,
    Body,
    CallIn,
    Condition,
    Decision,
    Edition,
    ErasureRequest,
    LegalHold,
    Meeting,
    MeetingAction,
    Minutes,
    Paper,
    Passage,
    Person,
    PlannedDecision,
    Post,
    Route,
    Submission,
    Terms,
)
from governance.rules import effective_dates, exempt_information
from governance.scrutiny.actions import recommendations
from governance.states import HAS_MET, CallInState, EditionState, MeetingState, SubmissionState

# How far ahead a meeting appears in the clerk's tasks, and for how long afterwards it is followed up.
LOOK_AHEAD = timedelta(days=28)
LOOK_BACK = timedelta(days=365)
# Time allowed for writing the minutes before they become a task.
MINUTES_GRACE_PERIOD = timedelta(days=7)
# How far ahead of its due date a condition becomes a task.
CONDITION_NOTICE = timedelta(days=7)


@dataclass(frozen=True, slots=True)
class Task:
    """A task, with its date, description, button label and the record it concerns."""

    on: date
    sentence: str
    action: str
    subject: (
        AgendaItem
        | Body
        | CallIn
        | Condition
        | Decision
        | Edition
        | ErasureRequest
        | LegalHold
        | Meeting
        | MeetingAction
        | Submission
    )

    def in_days(self, today: date) -> str:
        """Return the date relative to today, such as "tomorrow" or "3 days ago"."""
        days = (self.on - today).days
        if abs(days) <= 1:
            return {-1: "yesterday", 0: "today", 1: "tomorrow"}[days]
        return f"in {days} days" if days > 0 else f"{-days} days ago"


@permissions.cache_lookups()
def get_tasks(person: Person, *, on: date | None = None) -> list[Task]:
    """Return everything that `person` can do now, in date order."""
    on = on or timezone.localdate()
    appointments = list(Appointment.objects.on(on).filter(person=person).select_related("body"))
    clerked = _bodies_with_post(appointments, Post.CLERK)
    led = _bodies_with_post(appointments, Post.LEAD_OFFICER)
    tasks = [
        *(_clerk_tasks(clerked, person, on) if clerked else ()),
        *_response_tasks(person, _bodies_with_post(appointments, Post.CLERK, Post.RESPONDER), on),
        *_sign_off_tasks(_bodies_with_post(appointments, Post.CHAIR, Post.VICE_CHAIR), person),
        *(_lead_officer_tasks(led, person, on) if led else ()),
        *_second_officer_tasks(person),
        *_legal_hold_tasks(person, on),
    ]
    return sorted(tasks, key=lambda task: task.on)


def _bodies_with_post(appointments: list[Appointment], *posts: Post) -> list[Body]:
    return list(dict.fromkeys(each.body for each in appointments if each.body and each.post in posts))


def _clerk_tasks(bodies: list[Body], clerk: Person, on: date) -> list[Task]:
    return [
        *_meeting_tasks(bodies),
        *_tabled_paper_tasks(bodies),
        *_called_off_meeting_tasks(bodies),
        *_minutes_tasks(bodies),
        *_overdue_action_tasks(bodies, on),
        *_outcome_tasks(bodies, clerk),
        *_public_summary_tasks(bodies),
        *_minor_change_tasks(bodies, clerk),
        *_unscheduled_submission_tasks(bodies),
        *_condition_tasks(bodies, on),
        *_publication_tasks(bodies, clerk),
        *_sign_off_link_tasks(bodies, clerk, on),
        *_overdue_sign_off_tasks(bodies, on),
        *_rescission_tasks(bodies),
        *_forward_plan_tasks(bodies, on),
        *_terms_tasks(bodies, on),
        *_missing_clerk_tasks(on),
        *_call_in_tasks(bodies),
        *_reconsideration_tasks(bodies),
    ]


def _lead_officer_tasks(bodies: list[Body], lead: Person, on: date) -> list[Task]:
    return [*_draft_tasks(bodies, lead), *_implication_tasks(bodies), *_review_tasks(bodies, lead, on)]


def _meeting_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Yield meetings that need preparing, or marking as held."""
    now = timezone.now()
    upcoming = Meeting.objects.filter(
        body__in=bodies, state__in=schedule.TO_COME, starts_at__range=(now - LOOK_BACK, now + LOOK_AHEAD)
    )
    for meeting in upcoming.select_related("body").order_by("starts_at"):
        day = timezone.localdate(meeting.starts_at)
        if meeting.starts_at <= now:
            yield Task(day, f"Record whether this meeting was held: {meeting}", "Open", meeting)
        elif meeting.state == MeetingState.SCHEDULED and meeting.agenda.exists():
            yield Task(meeting_papers.notice(meeting).due_on, f"Publish the papers: {meeting}", "Publish", meeting)
        elif meeting.state == MeetingState.PUBLISHED and papers.has_unpublished(meeting):
            yield Task(day, f"Publish the supplementary papers: {meeting}", "Publish", meeting)
        else:
            yield Task(day, f"Upcoming meeting: {meeting}", "Prepare", meeting)


def _rescission_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Yield unconfirmed rescissions whose target decision has since been corrected."""
    for decision in Decision.objects.rescinding_what_was_corrected().filter(body__in=bodies):
        sentence = f"Re-record the rescission against the corrected decision: {decision.title}"
        yield Task(timezone.localdate(decision.recorded_at), sentence, "Record", decision)


def _terms_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    """Yield terms of reference that end with no successor, which leaves the quorum and call-in rules undefined."""
    latest = {terms.body_id: terms for terms in Terms.objects.filter(body__in=bodies).order_by("valid_from")}
    for body in bodies:
        last = latest.get(body.pk)
        if last and last.valid_to and on - LOOK_BACK <= last.valid_to <= on + LOOK_AHEAD:
            ends = f"{'ended' if last.valid_to < on else 'end'} on {date_format(last.valid_to, 'j F Y')}"
            yield Task(
                last.valid_to, f"Add new terms of reference for the {body}: the latest {ends}", "Add terms", body
            )


def _missing_clerk_tasks(on: date) -> Iterator[Task]:
    """Yield bodies whose clerk has left or cannot sign in. Any other clerk may appoint a replacement."""
    for body in permissions.bodies_without_clerk(on):
        yield Task(on, f"Appoint a clerk of the {body}: it has no clerk who can sign in", "Appoint", body)


def _tabled_paper_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Yield meetings with tabled papers that are not published yet."""
    published = Meeting.objects.filter(body__in=bodies, state__in=HAS_MET, papers_published_at__isnull=False)
    recent = published.filter(papers__in=Paper.objects.unpublished(), starts_at__gte=timezone.now() - LOOK_BACK)
    for meeting in recent.distinct().select_related("body").order_by("starts_at"):
        if papers.has_unpublished(meeting):
            day = timezone.localdate(meeting.starts_at)
            yield Task(day, f"Publish the tabled papers: {meeting}", "Publish", meeting)


def _called_off_meeting_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Yield meetings that were called off and whose items have not been moved to another agenda."""
    called_off = Meeting.objects.filter(body__in=bodies, state__in=schedule.CALLED_OFF, continued_as=None)
    recent = called_off.filter(starts_at__gte=timezone.now() - LOOK_BACK)
    for meeting in recent.select_related("body").order_by("starts_at"):
        if any(map(_needs_relisting, schedule.outstanding_items(meeting))):
            state = meeting.get_state_display().lower()
            sentence = f"Move the items of this {state} meeting to another agenda: {meeting}"
            yield Task(timezone.localdate(meeting.starts_at), sentence, "Move items", meeting)


def _needs_relisting(item: AgendaItem) -> bool:
    """Return whether an item is for decision or came from the work programme."""
    return bool(item.submission or item.recommendation or hasattr(item, "work_item"))


def _minutes_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Yield minutes to write, publish, update after a later decision, or record as approved at a later meeting."""
    unwritten = Meeting.objects.filter(
        body__in=bodies,
        body__official_record=Body.OfficialRecord.HERE,
        state__in=HAS_MET,
        minutes=None,
        starts_at__range=(timezone.now() - LOOK_BACK, timezone.now() - MINUTES_GRACE_PERIOD),
    )
    for meeting in unwritten.select_related("body").order_by("starts_at"):
        yield Task(timezone.localdate(meeting.starts_at), f"Write the minutes: {meeting}", "Write", meeting)
    drafts = Minutes.objects.filter(meeting__body__in=bodies, state=Minutes.State.DRAFT)
    for minutes in drafts.select_related("meeting__body").order_by("meeting__starts_at"):
        if behind := minutes_actions.describe_stale_draft(minutes):
            yield Task(
                timezone.localdate(minutes.written_at), f"{behind}: {minutes.meeting}", "Update", minutes.meeting
            )
        later = minutes.meeting.body.meetings.filter(state__in=HAS_MET, starts_at__gt=minutes.meeting.starts_at)
        if (next_meeting := later.order_by("starts_at").first()) is not None:
            day = timezone.localdate(next_meeting.starts_at)
            yield Task(day, f"Record approval: {minutes}", "Confirm", minutes.meeting)
        if minutes.is_unpublished and minutes.meeting.starts_at < timezone.now() - MINUTES_GRACE_PERIOD:
            day = timezone.localdate(minutes.meeting.starts_at)
            yield Task(day, f"Publish the draft: {minutes}", "Publish", minutes.meeting)
    recorded_since = Minutes.objects.filter(
        meeting__body__in=bodies,
        state=Minutes.State.CONFIRMED,
        meeting__items__decisions__recorded_at__gt=F("written_at"),
        meeting__starts_at__gte=timezone.now() - LOOK_BACK,
    )
    for minutes in recorded_since.select_related("meeting__body").order_by("meeting__starts_at").distinct():
        if lacking := minutes_actions.describe_missing_resolutions(minutes):
            yield Task(
                timezone.localdate(minutes.written_at), f"{lacking}: {minutes.meeting}", "Correct", minutes.meeting
            )


def _overdue_action_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    """Yield overdue meeting actions. They can only be closed at a meeting."""
    # A clerk who also responds to a recommendation already has it as a response task.
    overdue = work_programme.overdue(None, on).filter(body__in=bodies).exclude(asked_of__in=bodies)
    for action in overdue.select_related("body", "agenda_item__meeting__body"):
        body = action.body
        who = action.owner_title or str(action.owner or "no owner")
        where = action.agenda_item.meeting if action.agenda_item else body
        sentence = f"Overdue action for {who}: {action.text} ({where})"
        yield Task(action.due_on or on, sentence, "Follow up", action.agenda_item or body)


def _response_tasks(person: Person, bodies: list[Body], on: date) -> Iterator[Task]:
    """Yield unanswered scrutiny recommendations, for both the responder and the clerk of the responding body."""
    for recommendation in recommendations.unanswered(person, bodies, on):
        is_late = recommendation.due_on is not None and recommendation.due_on < on
        sentence = f"{'Overdue: respond to' if is_late else 'Respond to'} the {recommendation.body}: {recommendation.text} ({recommendation.asked_of})"
        yield Task(recommendation.due_on or on, sentence, "Respond", recommendation)


def _outcome_tasks(bodies: list[Body], clerk: Person) -> Iterator[Task]:
    """Yield one task for each meeting with unrecorded outcomes, linked to the first item that this clerk may record."""
    for_decision = Q(submission__isnull=False) | ~Q(recommendation="")
    items = (
        AgendaItem.objects.listed()
        .filter(
            for_decision,
            meeting__body__in=bodies,
            meeting__state__in=HAS_MET,
            meeting__starts_at__gte=timezone.now() - LOOK_BACK,
            decisions__isnull=True,
        )
        .exclude(submission__state=SubmissionState.WITHDRAWN)
    )
    ordered = items.select_related("meeting__body", "submission__pin").order_by("meeting__starts_at", "number")
    for _, meeting_items in groupby(ordered, key=lambda item: item.meeting_id):
        waiting = list(meeting_items)
        item = next((each for each in waiting if not record.validate_decision(agenda_item=each, by=clerk)), None)
        if item:
            more = f" and of {_format_others(len(waiting) - 1)}" if len(waiting) > 1 else ""
            sentence = f"Record the outcome of item {item.display_number}, {item.display_title}{more}: {item.meeting}"
            yield Task(timezone.localdate(item.meeting.starts_at), sentence, "Record", item)


def _public_summary_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Yield items decided in private that have no public summary yet."""
    items = AgendaItem.objects.filter(
        meeting__body__in=bodies,
        meeting__starts_at__gte=timezone.now() - LOOK_BACK,
        access__in=CLOSED,
        decisions__isnull=False,
    )
    for item in items.select_related("meeting__body").order_by("meeting__starts_at", "number").distinct():
        if exempt_information.validate_outcome_publication(item):
            sentence = f"Write the public summary of item {item.display_number}, decided in private: {item.meeting}"
            yield Task(timezone.localdate(item.meeting.starts_at), sentence, "Write", item)


def _format_others(count: int) -> str:
    return "one other" if count == 1 else f"{count} others"


def _unscheduled_submission_tasks(bodies: list[Body]) -> Iterator[Task]:
    waiting = Submission.objects.filter(body__in=bodies, state=SubmissionState.PROPOSED)
    for submission in waiting.select_related("body", "passage__edition").order_by("submitted_at"):
        sentence = f"Add {submission.passage.edition} to an agenda of the {submission.body}"
        yield Task(timezone.localdate(submission.submitted_at), sentence, "Add to agenda", submission)


def _minor_change_tasks(bodies: list[Body], clerk: Person) -> Iterator[Task]:
    """Yield changes submitted as minor that await a ruling. The body that referred the draft back cannot decide
    until then.
    """
    waiting = Submission.objects.filter(
        body__in=bodies, state__in=OPEN_STATES, passage__change=Passage.Change.MINOR, passage__change_agreed_by=None
    )
    for submission in waiting.select_related("body", "passage__edition").order_by("submitted_at"):
        if not amend.validate_change_assessment(passage=submission.passage, by=clerk):
            sentence = f"Decide whether the change to {submission.passage.edition} is minor ({submission.body})"
            yield Task(timezone.localdate(submission.submitted_at), sentence, "Review", submission)


def _sign_off_tasks(bodies: list[Body], person: Person) -> Iterator[Task]:
    """Yield decisions that `person` can confirm, as chair or as the person who decided between meetings."""
    decisions = Decision.objects.unconfirmed().filter(Q(body__in=bodies) | Q(decided_by=person))
    for decision in decisions.select_related("body", "agenda_item__meeting", "pin"):
        if not confirm.validate_confirmation(decision=decision, by=person):
            sentence = f"Confirm the decision on {decision.title}: {decision.get_outcome_display().lower()}"
            yield Task(timezone.localdate(decision.recorded_at), sentence, "Confirm", decision)


def _draft_tasks(bodies: list[Body], lead: Person) -> Iterator[Task]:
    """Yield drafts that need a workshop or are ready to submit."""
    drafts = Edition.objects.filter(document__overseen_by__in=bodies, state=EditionState.DRAFTING)
    for edition in drafts.select_related("document__overseen_by", "page"):
        workshop = approval_selectors.workshop_for(edition)
        if approval_selectors.awaits_workshop(edition):
            day = workshop.held_on if workshop else timezone.localdate()
            yield Task(day, f"{'Complete' if workshop else 'Plan'} the workshop for {edition}", "Open", edition)
        elif any(
            not submit.validate_submission(edition=edition, route=route, by=lead) for route in Route.objects.all()
        ):
            saved = edition.page.latest_revision_created_at if edition.page else None
            day = timezone.localdate(saved) if saved else timezone.localdate()
            if workshop and workshop.draft_due_on:
                day = workshop.draft_due_on
            yield Task(day, f"Finish {edition} and submit it", "Open", edition)


def _condition_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    """Yield conditions that are overdue or due within a week."""
    for owed in decision_selectors.conditions_due(within=CONDITION_NOTICE, on=on):
        if owed.condition.decision.body not in bodies:
            continue
        condition = owed.condition
        who = condition.owner_title or str(condition.owner or "no owner")
        verb = "is overdue" if owed.is_overdue else "falls due"
        sentence = f"A condition {verb}, owned by {who}: {condition.text} ({condition.decision.title})"
        yield Task(condition.due_on or on, sentence, "View", condition)


def _publication_tasks(bodies: list[Body], clerk: Person) -> Iterator[Task]:
    """Yield unpublished decisions that are subject to call-in. Publication starts the call-in period."""
    for decision in effective_dates.unpublished_decisions(bodies):
        if not publish.validate_publication(decision=decision, by=clerk):
            sentence = f"Publish the decision of the {decision.body_name} to start the call-in period: {decision.title}"
            yield Task(effective_dates.day_of(decision), sentence, "Publish", decision)


def _sign_off_link_tasks(bodies: list[Body], clerk: Person, on: date) -> Iterator[Task]:
    """Yield recent decisions that need a sign-off link. Older ones appear as overdue sign-offs instead."""
    fresh = Decision.objects.unconfirmed().filter(
        body__in=bodies, recorded_at__date__gte=on - decision_selectors.CONFIRM_WITHIN, confirmation_links=None
    )
    for decision in fresh.select_related("body", "agenda_item"):
        if not confirm.validate_send_link(decision=decision, by=clerk):
            sentence = f"Send a sign-off link to the chair of the {decision.body_name}: {decision.title}"
            yield Task(timezone.localdate(decision.recorded_at), sentence, "Send", decision)


def _forward_plan_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    """Yield forward plan entries that need a notice, or whose decision date has passed."""
    planned = PlannedDecision.objects.filter(body__in=bodies, state=PlannedDecision.State.PLANNED)
    for entry in planned.select_related("body"):
        if entry.last_day < on:
            sentence = (
                f"Record the decision, or reschedule or withdraw the forward plan entry: {entry.title} ({entry.body})"
            )
            yield Task(entry.last_day, sentence, "Open", entry.body)
        elif entry.noticed_at is None:
            sentence = f"Give notice in the forward plan: {entry.title} ({entry.body})"
            yield Task(forward_plan_actions.notice_due(entry), sentence, "Give notice", entry.body)
        elif (due_on := forward_plan_actions.second_notice_due(entry)) and on <= due_on:
            sentence = (
                "Publish the second notice of the private meeting, with any representations received and the "
                f"response to them: {entry.title} ({entry.body})"
            )
            yield Task(due_on, sentence, "Open", entry.body)


def _overdue_sign_off_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    """Yield decisions that were not confirmed in time, so that the clerk can remind the chair or send a link."""
    for decision in decision_selectors.confirmations_overdue(on=on).filter(body__in=bodies):
        sentence = f"Sign-off is overdue for the decision of the {decision.body} on {decision.title}"
        last_day = timezone.localdate(decision.recorded_at) + decision_selectors.CONFIRM_WITHIN
        yield Task(last_day, sentence, "Follow up", decision)


def _call_in_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Yield call-ins that await a validity ruling or an outcome."""
    for call_in in decision_selectors.call_ins_open().filter(decision__body__in=bodies):
        instruction = (
            "Decide whether this call-in is valid"
            if call_in.state == CallInState.RECEIVED
            else "Record the outcome of this call-in"
        )
        day = timezone.localdate(call_in.received_at)
        yield Task(day, f"{instruction}: {call_in.decision.title}, {call_in.decision.body}", "Open", call_in)


def _reconsideration_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Yield called-in decisions that were referred back and concern no edition. Nothing reschedules them
    automatically.
    """
    for decision in effective_dates.awaiting_reconsideration(None).filter(body__in=bodies).select_related("body"):
        body = decision.body
        day = max(timezone.localdate(each.received_at) for each in decision.call_ins.all())
        yield Task(
            day, f"Arrange for this called-in decision to be reconsidered: {decision.title}, {body}", "Record", body
        )


def _second_officer_tasks(person: Person) -> Iterator[Task]:
    """Yield override, disposal and erasure requests that need a second officer's approval."""
    for proposal in duty_overrides.proposals_awaiting(person):
        item = proposal.agenda_item
        sentence = f"Review a separation-of-duties override request: {item.title}, {item.meeting}"
        yield Task(timezone.localdate(proposal.expires_at), sentence, "Review", item)
    requests = erase.pending_requests_for(person)
    batch = requests.filter(basis=ErasureRequest.Basis.RETENTION)
    if first := batch.first():
        sentence = f"Review records proposed for disposal: {batch.count()}"
        yield Task(timezone.localdate(first.asked_at), sentence, "Review", first)
    for request in requests.exclude(basis=ErasureRequest.Basis.RETENTION):
        sentence = f"Review an erasure request: {_subject_label(request.subject)}"
        yield Task(timezone.localdate(request.asked_at), sentence, "Review", request)


def _legal_hold_tasks(person: Person, on: date) -> Iterator[Task]:
    """Yield legal holds that are due for review."""
    for hold in dispose.holds_due_for_review(person, on):
        sentence = f"Review a legal hold: {_subject_label(hold.subject)} ({hold.reason})"
        yield Task(hold.until or on, sentence, "Review", hold)


def _subject_label(subject: str) -> str:
    """Return the display name of the row that a ledger subject refers to."""
    return str(erasure_scope.row_of(subject) or subject)


def _implication_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Yield submissions that lack implications required by their board."""
    submissions = Submission.objects.filter(passage__edition__document__overseen_by__in=bodies, state__in=OPEN_STATES)
    for submission in submissions.select_related("body", "passage__edition__document").order_by("submitted_at"):
        edition = submission.passage.edition
        if missing := implications.names_missing(edition, submission.body):
            sentence = f"Add the implications that the {submission.body} requires for {edition}: {', '.join(missing)}"
            yield Task(timezone.localdate(submission.submitted_at), sentence, "Write", edition)


def _review_tasks(bodies: list[Body], lead: Person, on: date) -> Iterator[Task]:
    """Yield editions in force that are due for review or past their end date."""
    for review in review_dates.due(on):
        edition = review.edition
        if edition.document.overseen_by in bodies and not edition.under_review_since:
            day = edition.review_by or edition.period_ends or on
            action = "Set review date" if reviews.validate_begin_review(edition=edition, by=lead) else "Start review"
            yield Task(day, f"{edition} is due for review: {review.sentence}", action, edition)
        elif edition.document.overseen_by in bodies and review.is_overdue:
            sentence = f"Close the review of {edition}, or submit a new edition: {review.sentence}"
            yield Task(edition.review_by or on, sentence, "Close review", edition)
