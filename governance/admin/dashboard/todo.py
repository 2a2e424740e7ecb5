"""What waits for whom: read from the record, for one person, as their appointments of the day allow."""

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
)
from governance.rules import effective_dates, exempt_information
from governance.scrutiny.actions import recommendations
from governance.states import HAS_MET, CallInState, EditionState, MeetingState, SubmissionState

# How long before a meeting it comes up on the clerk's desk, and for how long it is chased afterwards.
COMING_UP = timedelta(days=28)
CHASED = timedelta(days=365)
# How long a clerk has for the minutes before they are asked for.
WRITTEN_WITHIN = timedelta(days=7)
# How long before its day a condition comes up.
SOON = timedelta(days=7)


@dataclass(frozen=True, slots=True)
class Due:
    """One thing to do: since or until when, in a sentence, and what it is done to."""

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
        """How far away that is, as people say it."""
        days = (self.on - today).days
        if abs(days) <= 1:
            return {-1: "yesterday", 0: "today", 1: "tomorrow"}[days]
        return f"in {days} days" if days > 0 else f"{-days} days ago"


def due(person: Person, *, on: date | None = None) -> list[Due]:
    """Everything that `person` can do now, by date."""
    on = on or timezone.localdate()
    clerked = _bodies(person, on, Post.CLERK)
    chaired = _bodies(person, on, Post.CHAIR, Post.VICE_CHAIR)
    led = _bodies(person, on, Post.LEAD_OFFICER)
    found = [
        *_meetings(clerked),
        *_tabled(clerked),
        *_called_off(clerked),
        *_minutes(clerked),
        *_actions(clerked, on),
        *_answers(person, _bodies(person, on, Post.CLERK, Post.RESPONDER), on),
        *_outcomes(clerked, person),
        *_in_private(clerked),
        *_changed(clerked, person),
        *_without_meeting(clerked),
        *_conditions(clerked, on),
        *_to_publish(clerked, person),
        *_links(clerked, person, on),
        *_confirmations(clerked, on),
        *_to_record_again(clerked),
        *_plans(clerked, on),
        *_terms(clerked, on),
        *_without_clerk(clerked, on),
        *_call_ins(clerked),
        *_sent_back(clerked),
        *_to_confirm(chaired, person),
        *_drafts(led, person),
        *_implications(led),
        *_reviews(led, person, on),
        *_second_officer(person),
        *_holds(person, on),
    ]
    return sorted(found, key=lambda each: each.on)


def _bodies(person: Person, on: date, *posts: Post) -> list[Body]:
    held = Appointment.objects.on(on).filter(person=person, post__in=posts)
    return list(Body.objects.filter(appointments__in=held).distinct())


def _meetings(bodies: list[Body]) -> Iterator[Due]:
    """Meetings to prepare, or to say of whether they were held."""
    now = timezone.now()
    to_come = Meeting.objects.filter(
        body__in=bodies, state__in=schedule.TO_COME, starts_at__range=(now - CHASED, now + COMING_UP)
    )
    for meeting in to_come.select_related("body").order_by("starts_at"):
        day = timezone.localdate(meeting.starts_at)
        if meeting.starts_at <= now:
            yield Due(day, f"Record whether this meeting was held: {meeting}", "Open", meeting)
        elif meeting.state == MeetingState.SCHEDULED and meeting.agenda.exists():
            yield Due(meeting_papers.notice(meeting).due_on, f"Publish the papers: {meeting}", "Publish", meeting)
        elif meeting.state == MeetingState.PUBLISHED and papers.has_news(meeting):
            yield Due(day, f"Publish the supplementary papers: {meeting}", "Publish", meeting)
        else:
            yield Due(day, f"Upcoming meeting: {meeting}", "Prepare", meeting)


def _to_record_again(bodies: list[Body]) -> Iterator[Due]:
    """What a body rescinded, and corrected in the minutes before that was confirmed."""
    for decision in Decision.objects.rescinding_what_was_corrected().filter(body__in=bodies):
        sentence = f"Re-record the rescission against the corrected decision: {decision.title}"
        yield Due(timezone.localdate(decision.recorded_at), sentence, "Record", decision)


def _terms(bodies: list[Body], on: date) -> Iterator[Due]:
    """Terms that end, or ended, with none after them: without any, nobody knows a body's quorum or who may call it in."""
    for body in bodies:
        last = body.terms.order_by("valid_from").last()
        if last and last.valid_to and on - CHASED <= last.valid_to <= on + COMING_UP:
            ends = f"{'ended' if last.valid_to < on else 'end'} on {date_format(last.valid_to, 'j F Y')}"
            yield Due(last.valid_to, f"Add new terms of reference for the {body}: the latest {ends}", "Add terms", body)


def _without_clerk(clerked: list[Body], on: date) -> Iterator[Due]:
    """Bodies whose clerk left, or cannot sign in any more: any other clerk appoints the next."""
    for body in permissions.left_by_their_clerk(on) if clerked else ():
        yield Due(on, f"Appoint a clerk of the {body}: it has no clerk who can sign in", "Appoint", body)


def _tabled(bodies: list[Body]) -> Iterator[Due]:
    """Meetings at which a paper was tabled that nobody outside can read yet."""
    were_out = Meeting.objects.filter(body__in=bodies, state__in=HAS_MET, papers_published_at__isnull=False)
    recent = were_out.filter(papers__in=Paper.objects.unpublished(), starts_at__gte=timezone.now() - CHASED)
    for meeting in recent.distinct().select_related("body").order_by("starts_at"):
        if papers.has_news(meeting):
            day = timezone.localdate(meeting.starts_at)
            yield Due(day, f"Publish the tabled papers: {meeting}", "Publish", meeting)


def _called_off(bodies: list[Body]) -> Iterator[Due]:
    """Meetings that were called off, and whose items are on no other agenda yet."""
    called_off = Meeting.objects.filter(body__in=bodies, state__in=schedule.CALLED_OFF, continued_as=None)
    recent = called_off.filter(starts_at__gte=timezone.now() - CHASED)
    for meeting in recent.select_related("body").order_by("starts_at"):
        if any(map(_is_wanted, schedule.left_undone(meeting))):
            state = meeting.get_state_display().lower()
            sentence = f"Move the items of this {state} meeting to another agenda: {meeting}"
            yield Due(timezone.localdate(meeting.starts_at), sentence, "Move items", meeting)


def _is_wanted(item: AgendaItem) -> bool:
    """Whether somebody waits for an item to be taken: it is asked to be decided, or came from the work programme."""
    return bool(item.submission or item.recommendation or hasattr(item, "work_item"))


def _minutes(bodies: list[Body]) -> Iterator[Due]:
    """Minutes to write, to publish, to put right after what was recorded since, and drafts that a later meeting could have
    confirmed."""
    unwritten = Meeting.objects.filter(
        body__in=bodies,
        body__official_record=Body.OfficialRecord.HERE,
        state__in=HAS_MET,
        minutes=None,
        starts_at__range=(timezone.now() - CHASED, timezone.now() - WRITTEN_WITHIN),
    )
    for meeting in unwritten.select_related("body").order_by("starts_at"):
        yield Due(timezone.localdate(meeting.starts_at), f"Write the minutes: {meeting}", "Write", meeting)
    drafts = Minutes.objects.filter(meeting__body__in=bodies, state=Minutes.State.DRAFT)
    for minutes in drafts.select_related("meeting__body").order_by("meeting__starts_at"):
        if behind := minutes_actions.behind(minutes):
            yield Due(timezone.localdate(minutes.written_at), f"{behind}: {minutes.meeting}", "Update", minutes.meeting)
        later = minutes.meeting.body.meetings.filter(state__in=HAS_MET, starts_at__gt=minutes.meeting.starts_at)
        if (next_one := later.order_by("starts_at").first()) is not None:
            day = timezone.localdate(next_one.starts_at)
            yield Due(day, f"Record approval: {minutes}", "Confirm", minutes.meeting)
        if minutes.is_unpublished and minutes.meeting.starts_at < timezone.now() - WRITTEN_WITHIN:
            day = timezone.localdate(minutes.meeting.starts_at)
            yield Due(day, f"Publish the draft: {minutes}", "Publish", minutes.meeting)
    recorded_since = Minutes.objects.filter(
        meeting__body__in=bodies,
        state=Minutes.State.CONFIRMED,
        meeting__items__decisions__recorded_at__gt=F("written_at"),
        meeting__starts_at__gte=timezone.now() - CHASED,
    )
    for minutes in recorded_since.select_related("meeting__body").order_by("meeting__starts_at").distinct():
        if lacking := minutes_actions.missing(minutes):
            yield Due(
                timezone.localdate(minutes.written_at), f"{lacking}: {minutes.meeting}", "Correct", minutes.meeting
            )


def _actions(bodies: list[Body], on: date) -> Iterator[Due]:
    """What a meeting asked for and is overdue; nothing is closed but at a meeting."""
    for body in bodies:
        # Who also answers it has it on the desk as that.
        for action in work_programme.overdue(body, on).exclude(asked_of__in=bodies):
            who = action.owner_title or str(action.owner or "no owner")
            where = action.agenda_item.meeting if action.agenda_item else body
            sentence = f"Overdue action for {who}: {action.text} ({where})"
            yield Due(action.due_on or on, sentence, "Follow up", action.agenda_item or body)


def _answers(person: Person, bodies: list[Body], on: date) -> Iterator[Due]:
    """What scrutiny recommended and waits for an answer: on the desk of who enters it for whoever answers, and on
    theirs."""
    for each in recommendations.unanswered(person, bodies, on):
        is_late = each.due_on is not None and each.due_on < on
        sentence = (
            f"{'Overdue: respond to' if is_late else 'Respond to'} the {each.body}: {each.text} ({each.asked_of})"
        )
        yield Due(each.due_on or on, sentence, "Respond", each)


def _outcomes(bodies: list[Body], clerk: Person) -> Iterator[Due]:
    """Meetings at which a body was asked to resolve something on which nothing is recorded yet: a line each, that
    leads to the first item whose outcome this clerk may record."""
    asked = Q(submission__isnull=False) | ~Q(recommendation="")
    items = (
        AgendaItem.objects.listed()
        .filter(
            asked,
            meeting__body__in=bodies,
            meeting__state__in=HAS_MET,
            meeting__starts_at__gte=timezone.now() - CHASED,
            decisions__isnull=True,
        )
        .exclude(submission__state=SubmissionState.WITHDRAWN)
    )
    ordered = items.select_related("meeting__body", "submission__pin").order_by("meeting__starts_at", "number")
    for _, of_meeting in groupby(ordered, key=lambda item: item.meeting_id):
        waiting = list(of_meeting)
        item = next((each for each in waiting if not record.validate_decision(agenda_item=each, by=clerk)), None)
        if item:
            more = f" and of {_others(len(waiting) - 1)}" if len(waiting) > 1 else ""
            sentence = f"Record the outcome of item {item.number}, {item.title}{more}: {item.meeting}"
            yield Due(timezone.localdate(item.meeting.starts_at), sentence, "Record", item)


def _in_private(bodies: list[Body]) -> Iterator[Due]:
    """What was decided in private, and of which something that anyone may read is not written yet."""
    items = AgendaItem.objects.filter(
        meeting__body__in=bodies,
        meeting__starts_at__gte=timezone.now() - CHASED,
        access__in=CLOSED,
        decisions__isnull=False,
    )
    for item in items.select_related("meeting__body").order_by("meeting__starts_at", "number").distinct():
        if exempt_information.refusals_to_publish_outcome(item):
            sentence = f"Write the public summary of item {item.number}, decided in private: {item.meeting}"
            yield Due(timezone.localdate(item.meeting.starts_at), sentence, "Write", item)


def _others(count: int) -> str:
    return "one other" if count == 1 else f"{count} others"


def _without_meeting(bodies: list[Body]) -> Iterator[Due]:
    waiting = Submission.objects.filter(body__in=bodies, state=SubmissionState.PROPOSED)
    for submission in waiting.select_related("body", "passage__edition").order_by("submitted_at"):
        sentence = f"Add {submission.passage.edition} to an agenda of the {submission.body}"
        yield Due(timezone.localdate(submission.submitted_at), sentence, "Add to agenda", submission)


def _changed(bodies: list[Body], clerk: Person) -> Iterator[Due]:
    """What its lead officer calls a minor change, and nobody has judged: the body that referred it back decides on nothing
    before that."""
    waiting = Submission.objects.filter(
        body__in=bodies, state__in=OPEN_STATES, passage__change=Passage.Change.MINOR, passage__change_agreed_by=None
    )
    for submission in waiting.select_related("body", "passage__edition").order_by("submitted_at"):
        if not amend.validate_change_assessment(passage=submission.passage, by=clerk):
            sentence = f"Decide whether the change to {submission.passage.edition} is minor ({submission.body})"
            yield Due(timezone.localdate(submission.submitted_at), sentence, "Review", submission)


def _to_confirm(bodies: list[Body], person: Person) -> Iterator[Due]:
    """What the chair's word is asked for, or that of whoever decided it between meetings."""
    theirs = Decision.objects.unconfirmed().filter(Q(body__in=bodies) | Q(decided_by=person))
    for decision in theirs.select_related("body", "agenda_item__meeting", "pin"):
        if not confirm.validate_confirmation(decision=decision, by=person):
            sentence = f"Confirm the decision on {decision.title}: {decision.get_outcome_display().lower()}"
            yield Due(timezone.localdate(decision.recorded_at), sentence, "Confirm", decision)


def _drafts(bodies: list[Body], lead: Person) -> Iterator[Due]:
    """Drafts that could set out on a route now."""
    drafts = Edition.objects.filter(document__overseen_by__in=bodies, state=EditionState.DRAFTING)
    for edition in drafts.select_related("document__overseen_by", "page"):
        workshop = approval_selectors.workshop_for(edition)
        if approval_selectors.awaits_workshop(edition):
            day = workshop.held_on if workshop else timezone.localdate()
            yield Due(day, f"{'Complete' if workshop else 'Plan'} the workshop for {edition}", "Open", edition)
        elif any(not submit.validate_submission(edition=edition, route=route, by=lead) for route in Route.objects.all()):
            saved = edition.page.latest_revision_created_at if edition.page else None
            day = timezone.localdate(saved) if saved else timezone.localdate()
            if workshop and workshop.draft_due_on:
                day = workshop.draft_due_on
            yield Due(day, f"Finish {edition} and submit it", "Open", edition)


def _conditions(bodies: list[Body], on: date) -> Iterator[Due]:
    """Conditions whose day has passed or comes within a week."""
    for body in bodies:
        for owed in decision_selectors.conditions_due(within=SOON, body=body, on=on):
            condition = owed.condition
            who = condition.owner_title or str(condition.owner or "no owner")
            verb = "is overdue" if owed.is_overdue else "falls due"
            sentence = f"A condition {verb}, owned by {who}: {condition.text} ({condition.decision.title})"
            yield Due(condition.due_on or on, sentence, "View", condition)


def _to_publish(bodies: list[Body], clerk: Person) -> Iterator[Due]:
    """What can be called in: the time for that begins when the clerk publishes it."""
    for decision in effective_dates.unpublished(bodies):
        if not publish.validate_publication(decision=decision, by=clerk):
            sentence = f"Publish the decision of the {decision.body_name} to start the call-in period: {decision.title}"
            yield Due(effective_dates.day_of(decision), sentence, "Publish", decision)


def _links(bodies: list[Body], clerk: Person, on: date) -> Iterator[Due]:
    """Decisions that the chair confirms by a link, and that wait for one. Once their time is over they are asked for again."""
    fresh = Decision.objects.unconfirmed().filter(
        body__in=bodies, recorded_at__date__gte=on - decision_selectors.CONFIRM_WITHIN, confirmation_links=None
    )
    for decision in fresh.select_related("body", "agenda_item"):
        if not confirm.validate_send_link(decision=decision, by=clerk):
            sentence = f"Send a sign-off link to the chair of the {decision.body_name}: {decision.title}"
            yield Due(timezone.localdate(decision.recorded_at), sentence, "Send", decision)


def _plans(bodies: list[Body], on: date) -> Iterator[Due]:
    """Entries of the forward plan of which notice is to be given, or whose day went by."""
    planned = PlannedDecision.objects.filter(body__in=bodies, state=PlannedDecision.State.PLANNED)
    for each in planned.select_related("body"):
        if each.last_day < on:
            sentence = (
                f"Record the decision, or reschedule or withdraw the forward plan entry: {each.title} ({each.body})"
            )
            yield Due(each.last_day, sentence, "Open", each.body)
        elif each.noticed_at is None:
            sentence = f"Give notice in the forward plan: {each.title} ({each.body})"
            yield Due(forward_plan_actions.notice_due(each), sentence, "Give notice", each.body)
        elif (due_on := forward_plan_actions.second_notice_due(each)) and on <= due_on:
            sentence = (
                "Publish the second notice of the private meeting, with any representations received and the "
                f"response to them: {each.title} ({each.body})"
            )
            yield Due(due_on, sentence, "Open", each.body)


def _confirmations(bodies: list[Body], on: date) -> Iterator[Due]:
    """Decisions that nobody has confirmed in time: the chair is asked again, or sent a link."""
    for body in bodies:
        for decision in decision_selectors.confirmations_overdue(body=body, on=on):
            sentence = f"Sign-off is overdue for the decision of the {body} on {decision.title}"
            last_day = timezone.localdate(decision.recorded_at) + decision_selectors.CONFIRM_WITHIN
            yield Due(last_day, sentence, "Follow up", decision)


def _call_ins(bodies: list[Body]) -> Iterator[Due]:
    """Call-ins whose validity nobody has judged, or that nobody has answered."""
    for body in bodies:
        for call_in in decision_selectors.call_ins_open(body=body):
            asked = (
                "Decide whether this call-in is valid"
                if call_in.state == CallInState.RECEIVED
                else "Record the outcome of this call-in"
            )
            day = timezone.localdate(call_in.received_at)
            yield Due(day, f"{asked}: {call_in.decision.title}, {body}", "Open", call_in)


def _sent_back(bodies: list[Body]) -> Iterator[Due]:
    """What was called in and sent back about no edition: it comes before nobody by itself."""
    for body in bodies:
        for decision in effective_dates.sent_back(body):
            day = max(timezone.localdate(each.received_at) for each in decision.call_ins.all())
            yield Due(
                day, f"Arrange for this called-in decision to be reconsidered: {decision.title}, {body}", "Record", body
            )


def _second_officer(person: Person) -> Iterator[Due]:
    """What one officer asked for and another must agree to."""
    for proposal in duty_overrides.proposals_awaiting(person):
        item = proposal.agenda_item
        sentence = f"Review a separation-of-duties override request: {item.title}, {item.meeting}"
        yield Due(timezone.localdate(proposal.expires_at), sentence, "Review", item)
    asked = erase.waiting_for(person)
    batch = asked.filter(basis=ErasureRequest.Basis.RETENTION)
    if first := batch.first():
        sentence = f"Review records proposed for disposal: {batch.count()}"
        yield Due(timezone.localdate(first.asked_at), sentence, "Review", first)
    for request in asked.exclude(basis=ErasureRequest.Basis.RETENTION):
        sentence = f"Review an erasure request: {_named(request.subject)}"
        yield Due(timezone.localdate(request.asked_at), sentence, "Review", request)


def _holds(person: Person, on: date) -> Iterator[Due]:
    """What is kept longer than its time, and was to be looked at again by now."""
    for placed in dispose.to_look_at(person, on):
        sentence = f"Review a legal hold: {_named(placed.subject)} ({placed.reason})"
        yield Due(placed.until or on, sentence, "Review", placed)


def _named(subject: str) -> str:
    """What people call the row that the ledger calls so."""
    return str(erasure_scope.row_of(subject) or subject)


def _implications(bodies: list[Body]) -> Iterator[Due]:
    """What a body wants its papers to set out of a text, and that nobody has written yet."""
    asked = Submission.objects.filter(passage__edition__document__overseen_by__in=bodies, state__in=OPEN_STATES)
    for submission in asked.select_related("body", "passage__edition__document").order_by("submitted_at"):
        edition = submission.passage.edition
        if short := implications.names_missing(edition, submission.body):
            sentence = f"Add the implications that the {submission.body} requires for {edition}: {', '.join(short)}"
            yield Due(timezone.localdate(submission.submitted_at), sentence, "Write", edition)


def _reviews(bodies: list[Body], lead: Person, on: date) -> Iterator[Due]:
    """Editions in force whose review should have begun, or that run on past their own end."""
    for review in review_dates.due(on):
        edition = review.edition
        if edition.document.overseen_by in bodies and not edition.under_review_since:
            day = edition.review_by or edition.period_ends or on
            action = "Set review date" if reviews.refusals_to_begin(edition=edition, by=lead) else "Start review"
            yield Due(day, f"{edition} is due for review: {review.sentence}", action, edition)
        elif edition.document.overseen_by in bodies and review.is_overdue:
            sentence = f"Close the review of {edition}, or submit a new edition: {review.sentence}"
            yield Due(edition.review_by or on, sentence, "Close review", edition)
