"""Record scrutiny's recommendations and the executive's responses, with their attachments.

An executive must respond within two months of receipt (Local Government Act 2000, section 9FE). A recommendation is
a meeting action, so the scrutiny board closes it (`meetings.actions.action_items.close_action`), not the responder.
"""

import hashlib
from datetime import date

from django.core.files import File
from django.db.models import F, Q, QuerySet
from django.utils import timezone

from governance.core import permissions
from governance.core.files import actions as file_actions
from governance.core.ledger import chain, corrections
from governance.exceptions import raise_if_errors
from governance.meetings.actions import action_items
from governance.models import AgendaItem, Body, LegalKind, MeetingAction, Person, Post, ResponseAttachment, Terms
from governance.models.hiding.reader import public_redactor
from governance.rules import agenda, double_submit, notice_periods, terms_of_reference
from governance.scrutiny import emails
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# Kinds of body that have a duty to respond.
RESPONDING_KINDS = frozenset({LegalKind.EXECUTIVE, LegalKind.INDIVIDUAL_MEMBER})


def recommend(*, agenda_item: AgendaItem, to: Body, text: str, received_on: date, by: Person) -> MeetingAction:
    """Record a recommendation to the body `to`, whose response is due two months from `received_on`."""
    with chain.write_transaction():
        errors = validate_recommendation(agenda_item=agenda_item, by=by)
        if not text.strip():
            errors.append(ErrorDetail("Enter the recommendation.", code="text_required"))
        raise_if_errors(errors + validate_details(agenda_item=agenda_item, to=to, received_on=received_on))
        recommendation = MeetingAction(
            body=agenda_item.meeting.body,
            agenda_item=agenda_item,
            text=text,
            owner_title=to.name,
            asked_of=to,
            received_on=received_on,
            due_on=notice_periods.response_due(received_on),
        )
        raise_if_errors(double_submit.validate_not_duplicate(recommendation))
        chain.save_with_entry(recommendation, action="action.recommended", by=by)
        emails.notify_recommended(recommendation, by=by)
        return recommendation


def validate_recommendation(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    scrutiny = agenda_item.meeting.body
    met_on = timezone.localdate(agenda_item.meeting.starts_at)
    errors = permissions.validate_scrutiny_officer(by, body=scrutiny) + agenda.validate_on_agenda(agenda_item)
    errors += agenda.validate_meeting_begun(agenda_item)
    if _legal_kind(scrutiny, met_on) != LegalKind.SCRUTINY:
        errors.append(
            ErrorDetail(
                f"The {scrutiny} is not a scrutiny board, so it cannot make a formal recommendation. Add "
                "an action instead.",
                code="not_scrutiny",
            )
        )
    return errors


def validate_details(*, agenda_item: AgendaItem, to: Body, received_on: date) -> list[str]:
    met_on = timezone.localdate(agenda_item.meeting.starts_at)
    errors: list[str] = []
    if _legal_kind(to, met_on) not in RESPONDING_KINDS:
        errors.append(
            ErrorDetail(
                f"Signpost tracks formal recommendations to the council’s executive only. Add an action for the {to} instead.",
                code="not_executive",
            )
        )
    if received_on < met_on:
        errors.append(
            ErrorDetail(
                f"The date received cannot be before the meeting on {format_date(met_on)}.", code="received_before_made"
            )
        )
    if received_on > timezone.localdate():
        errors.append(ErrorDetail("The date received cannot be in the future.", code="date_in_future"))
    return errors


def answer(
    *,
    action: MeetingAction,
    answer: str,
    answered_on: date,
    by: Person,
    outcome: str = "",
    attachment: File | None = None,
) -> MeetingAction:
    """Record the executive's response verbatim, and email both sides. A second response corrects the first."""
    with chain.write_transaction():
        action = MeetingAction.objects.select_for_update().get(pk=action.pk)
        errors = validate_response(action=action, answer=answer, answered_on=answered_on, by=by)
        raise_if_errors(errors + validate_outcome(outcome))
        is_correction = action.answered_on is not None
        action.answer = answer
        action.answered_on = answered_on
        action.outcome = outcome or action.outcome
        if is_correction:
            was_public = MeetingAction.objects.public().contains(action)
            corrections.save_correction(action, reason="The response was recorded again.", was_public=was_public, by=by)
        else:
            chain.save_with_entry(action, action="action.answered", by=by)
        if attachment:
            replace_attachment(action=action, upload=attachment, by=by)
        emails.notify_answered(action, is_correction=is_correction)
        return action


def validate_outcome(outcome: str) -> list[str]:
    if not outcome or outcome in MeetingAction.Outcome.values:
        return []
    return [ErrorDetail("Select accepted, partly accepted or rejected.", code="invalid_outcome")]


def validate_response(
    *, action: MeetingAction, by: Person, answer: str | None = None, answered_on: date | None = None
) -> list[str]:
    if action.asked_of is None:
        return [
            ErrorDetail(
                "This action is not a scrutiny recommendation, so it has no formal response. "
                "Update its progress instead.",
                code="not_a_recommendation",
            )
        ]
    errors = action_items.validate_action_open(action)
    if not can_respond(action, by):
        errors.append(
            ErrorDetail(
                f"Only the {action.asked_of}, their responder or clerk, or the clerk or scrutiny officer of the "
                f"{action.body}, can record the response.",
                code="not_responder",
            )
        )
    if answer is not None and not answer.strip():
        errors.append(ErrorDetail("Enter the exact wording of the response.", code="response_required"))
    if answered_on:
        errors += validate_response_date(action=action, answered_on=answered_on)
    return errors


def can_respond(action: MeetingAction, by: Person) -> bool:
    if action.asked_of is None:
        return False
    today = timezone.localdate()
    return (
        not permissions.validate_scrutiny_officer(by, body=action.body)
        or permissions.holds(by, post=Post.CLERK, body=action.asked_of, on=today)
        or permissions.get_responders(action.asked_of, today).contains(by)
    )


def validate_response_date(*, action: MeetingAction, answered_on: date) -> list[str]:
    if action.received_on is None or action.received_on <= answered_on <= timezone.localdate():
        return []
    message = f"The response date must be between {format_date(action.received_on)} and today."
    return [ErrorDetail(message, code="date_out_of_range")]


def set_report_back(*, action: MeetingAction, report_back_on: date | None, by: Person) -> MeetingAction:
    """Set or clear the date from which an accepted recommendation returns to the agenda, even if it has been closed."""
    with chain.write_transaction():
        action = MeetingAction.objects.select_for_update().get(pk=action.pk)
        raise_if_errors(validate_report_back(action=action, by=by) + validate_report_back_date(report_back_on))
        action.report_back_on = report_back_on
        return chain.save_with_entry(action, action="action.report_back_set", by=by)


def validate_report_back(*, action: MeetingAction, by: Person) -> list[str]:
    errors = permissions.validate_scrutiny_officer(by, body=action.body)
    if not action.is_accepted:
        message = "Only an accepted or partly accepted recommendation can have a date to report back."
        errors.append(ErrorDetail(message, code="not_accepted"))
    return errors


def validate_report_back_date(report_back_on: date | None) -> list[str]:
    if report_back_on and report_back_on < timezone.localdate():
        return [ErrorDetail("The date to report back cannot be in the past.", code="date_in_past")]
    return []


def list_executives() -> QuerySet[Body]:
    terms = Terms.objects.on(timezone.localdate()).filter(legal_kind__in=RESPONDING_KINDS)
    return Body.objects.filter(pk__in=terms.values("body"))


def unanswered(person: Person, bodies: list[Body], on: date) -> QuerySet[MeetingAction]:
    """Return recommendations awaiting a response from `bodies` or from `person`, earliest due first."""
    addressees = Q(asked_of__in=bodies) | Q(asked_of__in=permissions.get_responding_bodies(person, on))
    waiting = MeetingAction.objects.filter(addressees, state=MeetingAction.State.OPEN, answered_on=None)
    return waiting.select_related("body", "asked_of").order_by(F("due_on").asc(nulls_last=True), "pk")


def awaiting_responder(person: Person, on: date) -> QuerySet[MeetingAction]:
    """Return the unanswered recommendations for which `person` is a responder."""
    return unanswered(person, [], on)


def answered_for_responder(person: Person, on: date) -> QuerySet[MeetingAction]:
    """Return the answered recommendations for which `person` is a responder, until scrutiny closes them."""
    bodies = permissions.get_responding_bodies(person, on)
    return MeetingAction.objects.filter(asked_of__in=bodies, state=MeetingAction.State.OPEN).exclude(answered_on=None)


def _legal_kind(body: Body, on: date) -> str | None:
    in_force = terms_of_reference.in_force(body, on)
    return in_force.legal_kind if in_force else None


def replace_attachment(*, action: MeetingAction, upload: File | None, by: Person) -> None:
    """Take down any current attachment and add `upload`, in the transaction of an action that has checked `by`."""
    for current in action.attachments.filter(is_removed=False):
        current.is_removed = True
        chain.save_with_entry(current, action="responseattachment.removed", by=by)
        if MeetingAction.objects.public().contains(action):
            emails.notify_attachment_taken_down(current)
    if upload is None:
        return
    raise_if_errors(validate_upload(upload))
    file = file_actions.store_file(name=str(upload.name), data=read_upload(upload), by=by)
    attachment = ResponseAttachment(meeting_action=action, file=file)
    chain.save_with_entry(attachment, action="responseattachment.added", by=by)


def validate_upload(upload: File) -> list[str]:
    data = read_upload(upload)
    if hashlib.sha256(data).hexdigest() in public_redactor().hidden.files:
        message = (
            "This file has been taken down or redacted. Choose another, or ask the monitoring officer to restore it."
        )
        return [ErrorDetail(message, code="file_withheld")]
    return file_actions.validate_file(name=str(upload.name), data=data)


def read_upload(upload: File) -> bytes:
    """Return the whole file, even if it has been read before."""
    return b"".join(upload.chunks())
