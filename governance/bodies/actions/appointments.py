"""Appoint people to posts, and hand over or end a post, seat or terms of reference."""

from datetime import date

from django.utils import timezone

from governance.bodies.actions.base import (
    filter_overlapping,
    has_confirmed_decisions,
    model_errors,
    send_access_granted,
    settled_under,
    validate_can_change,
    validate_not_self_appointment,
)
from governance.bodies.actions.memberships import validate_not_self_membership, validate_seat
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, actor_reference
from governance.core.ledger.serializers import subject_of
from governance.exceptions import raise_if_errors
from governance.models import (
    Appointment,
    Attendance,
    Body,
    LedgerEntry,
    Membership,
    Person,
    Post,
    Terms,
)
from governance.models.bodies import Dated
from signpost.dates import format_date
from signpost.errors import ErrorDetail


def appoint(
    *, person: Person, body: Body | None, post: Post, by: Actor, valid_from: date, valid_to: date | None = None
) -> Appointment:
    """Appoint a person to a post at a body, or to a council-wide post if `body` is None."""
    with chain.write_transaction():
        appointment = Appointment(person=person, body=body, post=post, valid_from=valid_from, valid_to=valid_to)
        raise_if_errors(
            model_errors(appointment)
            + validate_can_change(appointment, by)
            + validate_not_self_appointment(person=person, by=by)
        )
        raise_if_errors(_validate_no_appointment_overlap(appointment))
        chain.save_with_entry(appointment, action="appointment.made", by=by)
        send_access_granted(appointment, by=by)
        return appointment


def _validate_no_appointment_overlap(appointment: Appointment) -> list[str]:
    same = Appointment.objects.filter(person=appointment.person_id, body=appointment.body_id, post=appointment.post)
    same = same.exclude(pk=appointment.pk)
    if not filter_overlapping(same, appointment).exists():
        return []
    where = appointment.body or "council"
    return [
        ErrorDetail(
            f"{appointment.person} is already {Post(appointment.post).label.lower()} of the {where} for that "
            "period. End that appointment first.",
            code="appointment_overlap",
        )
    ]


def reassign(*, held: Appointment | Membership, person: Person, by: Person) -> Appointment | Membership:
    """Reassign an appointment or seat that was entered for the wrong person, from its start date."""
    with chain.write_transaction():
        row = type(held).objects.select_for_update().get(pk=held.pk)
        raise_if_errors(validate_reassignment(held=row, by=by))
        row.person = person
        if isinstance(row, Appointment):
            raise_if_errors(validate_not_self_appointment(person=person, by=by) + _validate_no_appointment_overlap(row))
        else:
            raise_if_errors(validate_seat(row) + validate_not_self_membership(row, by))
        chain.save_with_entry(row, action=f"{row._meta.model_name}.given_to_another", by=by)
        send_access_granted(row, by=by)
        return row


def validate_reassignment(*, held: Appointment | Membership, by: Person) -> list[str]:
    """Return errors unless `by` is the clerk, the holder has not acted since, and nothing depends on the row."""
    errors = validate_can_change(held, by)
    entered = LedgerEntry.objects.filter(subject=subject_of(held)).order_by("seq").values("seq")[:1]
    has_acted = LedgerEntry.objects.filter(actor=actor_reference(held.person), seq__gt=entered).exists()
    has_attended = isinstance(held, Membership) and held.attendance.exists()
    if has_acted or has_attended or has_confirmed_decisions(held):
        errors.append(
            ErrorDetail(
                f"This cannot be reassigned because other records now refer to {held.person}. End it and add the "
                "other person.",
                code="holder_has_records",
            )
        )
    return errors


def end(*, dated: Terms | Appointment | Membership, on: date, by: Actor) -> None:
    """Set the end date of terms, an appointment or a membership."""
    with chain.write_transaction():
        row = type(dated).objects.select_for_update().get(pk=dated.pk)
        raise_if_errors(validate_can_change(row, by) + validate_end_date(row, on=on))
        row.valid_to = on
        chain.save_with_entry(row, action=f"{row._meta.model_name}.ended", by=by)
    dated.valid_to = on


def validate_end_date(dated: Dated, *, on: date) -> list[str]:
    """Reject an end date if the row has already ended, or it precedes the start, a confirmed decision or an
    attendance.
    """
    today = timezone.localdate()
    if dated.valid_to and dated.valid_to < today:
        return [ErrorDetail(f"This already ended on {format_date(dated.valid_to)}.", code="already_ended")]
    if on < dated.valid_from:
        return [
            ErrorDetail(
                f"The end date cannot be before the start date, {format_date(dated.valid_from)}.",
                code="end_before_start",
            )
        ]
    if isinstance(dated, Terms) and (decided := settled_under(dated).filter(current__decided_on__gt=on).first()):
        return [
            ErrorDetail(
                f"The {dated.body} has a confirmed decision under these terms dated {format_date(decided.decided_on)}. "
                "Enter that date or a later one. If the new terms were agreed from an earlier date, note this in "
                "their clause.",
                code="end_before_decision",
            )
        ]
    if isinstance(dated, Membership):
        attended = dated.attendance.filter(state=Attendance.State.PRESENT, meeting__starts_at__date__gt=on)
        if last := attended.select_related("meeting").order_by("meeting__starts_at").last():
            day = timezone.localdate(last.meeting.starts_at)
            return [
                ErrorDetail(
                    f"{dated.person} attended a meeting in this seat on {format_date(day)}. "
                    "Enter that date or a later one.",
                    code="end_before_attendance",
                )
            ]
    return []
