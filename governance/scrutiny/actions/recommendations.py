"""Record scrutiny's recommendations and the executive's responses.

An executive must respond within two months of receipt (Local Government Act 2000, section 9FE). A recommendation is
a meeting action, so the scrutiny board closes it (`meetings.actions.action_items.close_action`), not the responder.
"""

from datetime import date

from django.db.models import F, Q, QuerySet
from django.utils import timezone

from governance import permissions
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.meetings.actions import action_items
from governance.models import AgendaItem, Body, LegalKind, MeetingAction, Person, Post
from governance.rules import double_submit, notice_periods, terms_of_reference
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# Kinds of body that have a duty to respond.
RESPONDING_KINDS = frozenset({LegalKind.EXECUTIVE, LegalKind.INDIVIDUAL_MEMBER})


def recommend(*, agenda_item: AgendaItem, to: Body, text: str, received_on: date, by: Person) -> MeetingAction:
    """Record a recommendation to the body `to`, whose response is due two months from `received_on`."""
    with chain.write_transaction():
        raise_if_errors(
            validate_recommendation(agenda_item=agenda_item, to=to, text=text, received_on=received_on, by=by)
        )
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
        return chain.save_with_entry(recommendation, action="action.recommended", by=by)


def validate_recommendation(
    *,
    agenda_item: AgendaItem,
    by: Person,
    to: Body | None = None,
    text: str | None = None,
    received_on: date | None = None,
) -> list[str]:
    scrutiny = agenda_item.meeting.body
    met_on = timezone.localdate(agenda_item.meeting.starts_at)
    errors = action_items.validate_action(by=by, body=scrutiny, agenda_item=agenda_item)
    if _legal_kind(scrutiny, met_on) != LegalKind.SCRUTINY:
        errors.append(
            ErrorDetail(
                f"The {scrutiny} is not a scrutiny board, so it cannot make a formal recommendation. Add "
                "an action instead.",
                code="not_scrutiny",
            )
        )
    if to and _legal_kind(to, met_on) not in RESPONDING_KINDS:
        errors.append(
            ErrorDetail(
                f"Signpost tracks formal recommendations to executive bodies only. Add an action for the {to} instead.",
                code="not_executive",
            )
        )
    if text is not None and not text.strip():
        errors.append(ErrorDetail("Enter the recommendation.", code="text_required"))
    if received_on and received_on < met_on:
        errors.append(
            ErrorDetail(
                f"The date received cannot be before the meeting on {format_date(met_on)}.", code="received_before_made"
            )
        )
    if received_on and received_on > timezone.localdate():
        errors.append(ErrorDetail("The date received cannot be in the future.", code="date_in_future"))
    return errors


def answer(*, action: MeetingAction, answer: str, answered_on: date, by: Person) -> MeetingAction:
    """Record the executive's response verbatim, as its responder, its clerk or the scrutiny board's clerk."""
    with chain.write_transaction():
        action = MeetingAction.objects.select_for_update().get(pk=action.pk)
        raise_if_errors(validate_response(action=action, answer=answer, answered_on=answered_on, by=by))
        action.answer, action.answered_on = answer, answered_on
        return chain.save_with_entry(action, action="action.answered", by=by)


def validate_response(
    *, action: MeetingAction, by: Person, answer: str | None = None, answered_on: date | None = None
) -> list[str]:
    if action.asked_of is None:
        return [
            ErrorDetail(
                "This action is not a recommendation to an executive, so it has no formal response. "
                "Update its progress instead.",
                code="not_a_recommendation",
            )
        ]
    errors = action_items.validate_action_open(action)
    if not can_respond(action, by):
        errors.append(
            ErrorDetail(
                f"Only the responder or clerk of the {action.asked_of}, or the clerk of the "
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
    allowed_posts = ((Post.RESPONDER, action.asked_of), (Post.CLERK, action.asked_of), (Post.CLERK, action.body))
    return any(permissions.holds(by, post=post, body=body, on=today) for post, body in allowed_posts)


def validate_response_date(*, action: MeetingAction, answered_on: date) -> list[str]:
    if action.received_on is None or action.received_on <= answered_on <= timezone.localdate():
        return []
    message = f"The response date must be between {format_date(action.received_on)} and today."
    return [ErrorDetail(message, code="date_out_of_range")]


def unanswered(person: Person, bodies: list[Body], on: date) -> QuerySet[MeetingAction]:
    """Return recommendations awaiting a response from `bodies` or a body that `person` sits on, earliest due first."""
    has_a_seat = Body.objects.filter(memberships__in=person.memberships.on(on))
    return _unanswered(Q(asked_of__in=bodies) | Q(asked_of__in=has_a_seat))


def awaiting_responder(person: Person, on: date) -> QuerySet[MeetingAction]:
    """Return the unanswered recommendations for which `person` is the responder."""
    posts = person.appointments.on(on).filter(post=Post.RESPONDER)
    return _unanswered(Q(asked_of__in=posts.values("body")))


def answered_for_responder(person: Person, on: date) -> QuerySet[MeetingAction]:
    """Return the answered recommendations for which `person` is the responder, until scrutiny closes them."""
    posts = person.appointments.on(on).filter(post=Post.RESPONDER)
    still_open = MeetingAction.objects.filter(asked_of__in=posts.values("body"), state=MeetingAction.State.OPEN)
    return still_open.exclude(answered_on=None)


def _unanswered(addressees: Q) -> QuerySet[MeetingAction]:
    waiting = MeetingAction.objects.filter(addressees, state=MeetingAction.State.OPEN, answered_on=None)
    return waiting.select_related("body", "asked_of").order_by(F("due_on").asc(nulls_last=True), "pk")


def _legal_kind(body: Body, on: date) -> str | None:
    in_force = terms_of_reference.in_force(body, on)
    return in_force.legal_kind if in_force else None
