"""What scrutiny recommends to whoever decides, and their answer. An executive answers within two months of the day it was
received (section 9FE of the Local Government Act 2000). It is something that a meeting asked for, and like all of that
the board that asked closes it at a meeting (`meetings.actions.action_items.close_action`), never who answers."""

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

# Who has an executive's duty to answer.
ANSWERING = frozenset({LegalKind.EXECUTIVE, LegalKind.INDIVIDUAL_MEMBER})


def recommend(*, agenda_item: AgendaItem, to: Body, text: str, received_on: date, by: Person) -> MeetingAction:
    """At an item scrutiny recommends something to `to`, which has two months from `received_on` to answer."""
    with chain.write_transaction():
        raise_if_errors(refusals(agenda_item=agenda_item, to=to, text=text, received_on=received_on, by=by))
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


def refusals(
    *,
    agenda_item: AgendaItem,
    by: Person,
    to: Body | None = None,
    text: str | None = None,
    received_on: date | None = None,
) -> list[str]:
    """Why nothing is recommended."""
    scrutiny = agenda_item.meeting.body
    met_on = timezone.localdate(agenda_item.meeting.starts_at)
    found = action_items.validate_action(by=by, body=scrutiny, agenda_item=agenda_item)
    if _kind(scrutiny, met_on) != LegalKind.SCRUTINY:
        found.append(
            ErrorDetail(
                f"The {scrutiny} is not a scrutiny board, so it cannot make a formal recommendation. Add "
                "an action instead.",
                code="not_scrutiny",
            )
        )
    if to and _kind(to, met_on) not in ANSWERING:
        found.append(
            ErrorDetail(
                f"Signpost tracks formal recommendations to executive bodies only. Add an action for the {to} instead.",
                code="not_executive",
            )
        )
    if text is not None and not text.strip():
        found.append(ErrorDetail("Enter the recommendation.", code="text_required"))
    if received_on and received_on < met_on:
        found.append(
            ErrorDetail(
                f"The date received cannot be before the meeting on {format_date(met_on)}.", code="received_before_made"
            )
        )
    if received_on and received_on > timezone.localdate():
        found.append(ErrorDetail("The date received cannot be in the future.", code="date_in_future"))
    return found


def answer(*, action: MeetingAction, answer: str, answered_on: date, by: Person) -> MeetingAction:
    """What the executive answered, in its words: entered by who answers for it, by its clerk, or by that of the board
    that asked."""
    with chain.write_transaction():
        action = MeetingAction.objects.select_for_update().get(pk=action.pk)
        raise_if_errors(refusals_to_answer(action=action, answer=answer, answered_on=answered_on, by=by))
        action.answer, action.answered_on = answer, answered_on
        return chain.save_with_entry(action, action="action.answered", by=by)


def refusals_to_answer(
    *, action: MeetingAction, by: Person, answer: str | None = None, answered_on: date | None = None
) -> list[str]:
    """Why no answer is entered."""
    if action.asked_of is None:
        return [
            ErrorDetail(
                "This action is not a recommendation to an executive, so it has no formal response. "
                "Update its progress instead.",
                code="not_a_recommendation",
            )
        ]
    found = action_items.validate_action_open(action)
    today = timezone.localdate()
    entering = ((Post.RESPONDER, action.asked_of), (Post.CLERK, action.asked_of), (Post.CLERK, action.body))
    if not any(permissions.holds(by, post=post, body=body, on=today) for post, body in entering):
        found.append(
            ErrorDetail(
                f"Only the responder or clerk of the {action.asked_of}, or the clerk of the "
                f"{action.body}, can record the response.",
                code="not_responder",
            )
        )
    if answer is not None and not answer.strip():
        found.append(ErrorDetail("Enter the exact wording of the response.", code="response_required"))
    if action.received_on and answered_on and not action.received_on <= answered_on <= today:
        found.append(
            ErrorDetail(
                f"The response date must be between {format_date(action.received_on)} and today.",
                code="date_out_of_range",
            )
        )
    return found


def unanswered(person: Person, bodies: list[Body], on: date) -> QuerySet[MeetingAction]:
    """What waits for the answer of `bodies`, or of an executive on which the person has a seat: the first due at the
    head."""
    has_a_seat = Body.objects.filter(memberships__in=person.memberships.on(on))
    return _unanswered(Q(asked_of__in=bodies) | Q(asked_of__in=has_a_seat))


def answered_by(person: Person, on: date) -> QuerySet[MeetingAction]:
    """The same of what the person answers as responder."""
    posts = person.appointments.on(on).filter(post=Post.RESPONDER)
    return _unanswered(Q(asked_of__in=posts.values("body")))


def _unanswered(asked_of_them: Q) -> QuerySet[MeetingAction]:
    waiting = MeetingAction.objects.filter(asked_of_them, state=MeetingAction.State.OPEN, answered_on=None)
    return waiting.select_related("body", "asked_of").order_by(F("due_on").asc(nulls_last=True), "pk")


def _kind(body: Body, on: date) -> str | None:
    in_force = terms_of_reference.in_force(body, on)
    return in_force.legal_kind if in_force else None
