"""Terms of reference, posts and seats: what authority and quorum rest on, so each is in the ledger."""

from collections.abc import Collection, Mapping
from datetime import date, time
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Q, QuerySet
from django.utils import timezone

from governance import permissions
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor, actor_reference
from governance.ledger.serializers import subject_of
from governance.models import (
    Appointment,
    Attendance,
    Body,
    CallIn,
    Decision,
    Document,
    Edition,
    LedgerEntry,
    LegalKind,
    Membership,
    Person,
    Post,
    Seat,
    Terms,
    Withholding,
)
from governance.models.bodies import Dated
from governance.models.decisions import DecisionQuerySet
from governance.rules import effective_dates, quorum, terms_of_reference
from governance.signals import record_changed
from governance.states import CallInState
from signpost.errors import ErrorDetail


def refusals_to_keep(*, by: Actor, body: Body | None = None) -> list[str]:
    """Why `by` may not write down how a body works and who sits on it: its clerk does, or any clerk while it has none who
    can sign in. Without a body: why not the registers at all. A command was run by who set the site up."""
    if not isinstance(by, Person):
        return []
    today = timezone.localdate()
    if body is not None and permissions.has_clerk(body, today):
        return permissions.validate_post(by, post=Post.CLERK, body=body, on=today)
    if Appointment.objects.on(today).filter(post=Post.CLERK, person=by).exists():
        return []
    return [
        ErrorDetail(
            "Only a clerk can update the registers. You do not currently hold that appointment.", code="not_clerk"
        )
    ]


def agree_terms(
    *,
    body: Body,
    legal_kind: LegalKind,
    by: Actor,
    valid_from: date,
    valid_to: date | None = None,
    quorum_setting: Terms.Quorum = Terms.Quorum.NOT_RECORDED,
    quorum_rule: dict[str, Any] | None = None,
    clause: str = "",
    edition: Edition | None = None,
    deciding: Terms.Deciding = Terms.Deciding.NOT_RECORDED,
    casting_vote: bool = False,
    substitutes: bool = False,
    confirming: Terms.Confirming = Terms.Confirming.CHAIR,
    papers_days: int = 5,
    call_in_days: int | None = None,
    call_in_until: time | None = None,
    call_in_members: int = 3,
) -> Terms:
    """What a body is, what makes its quorum and how it works, from a day on. `edition` is the terms of
    reference themselves, when they are held here, and `clause` where they say so."""
    with chain.write_transaction():
        agreed = Terms(
            body=body,
            legal_kind=legal_kind,
            quorum=quorum_setting,
            quorum_rule=quorum_rule or {},
            clause=clause,
            edition=edition,
            valid_from=valid_from,
            valid_to=valid_to,
            deciding=deciding,
            casting_vote=casting_vote,
            substitutes=substitutes,
            confirming=confirming,
            papers_days=papers_days,
            call_in_days=call_in_days,
            call_in_until=call_in_until,
            call_in_members=call_in_members,
        )
        raise_if_errors(_faults(agreed) + refusals_to_keep(by=by, body=body) + refusals_of_terms(agreed))
        return chain.save_with_entry(agreed, action="terms.agreed", by=by)


def amend_terms(*, mistaken: Terms, agreed: Mapping[str, Any], by: Person) -> Terms:
    """Puts right terms that were typed otherwise than they were agreed, for all their days. `agreed`: what is otherwise,
    by the name of its field."""
    with chain.write_transaction():
        row = Terms.objects.select_for_update().get(pk=mistaken.pk)
        raise_if_errors(refusals_to_amend_terms(mistaken=row, by=by))
        in_time = _called_in_in_time(row.body)
        for name, value in agreed.items():
            setattr(row, name, value)
        raise_if_errors(_faults(row) + refusals_of_terms(row))
        chain.save_with_entry(row, action="terms.amended", by=by)
        raise_if_errors(_would_be_too_late(in_time - _called_in_in_time(row.body)))
        return row


def refusals_to_amend_terms(*, mistaken: Terms, by: Person) -> list[str]:
    """Why the terms stay as they were typed: what is confirmed rests on them."""
    reasons = refusals_to_keep(by=by, body=mistaken.body)
    if _rests_on(mistaken):
        reasons.append(
            ErrorDetail(
                "These terms of reference cannot be changed because decisions have been confirmed under them. End "
                "them and add new terms.",
                code="terms_in_use",
            )
        )
    return reasons


def _called_in_in_time(body: Body) -> set[CallIn]:
    """The requests to call in what the body decided that came while its terms allow it."""
    found = CallIn.objects.filter(decision__body=body).exclude(state=CallInState.REFUSED).select_related("decision")
    return {call_in for call_in in found if effective_dates.was_received_in_time(call_in)}


def _would_be_too_late(call_ins: Collection[CallIn]) -> list[str]:
    """What councillors called in stays called in, whatever was typed of the time for it."""
    return [
        ErrorDetail(
            f"{each.decision} was called in within the period set by these terms. Leave the call-in period "
            "unchanged, or end these terms and add new ones.",
            code="call_in_would_be_late",
        )
        for each in call_ins
    ]


def _rests_on(dated: Terms | Appointment | Membership) -> bool:
    """Whether something is confirmed that the body decided on one of its days."""
    return _confirmed_under(dated).exists()


def _confirmed_under(dated: Terms | Appointment | Membership) -> DecisionQuerySet:
    decided = Decision.objects.filter(body=dated.body, confirmation__isnull=False, decided_on__gte=dated.valid_from)
    return decided.filter(decided_on__lte=dated.valid_to) if dated.valid_to else decided


def refusals_of_terms(agreed: Terms) -> list[str]:
    """Terms follow one another, somebody can meet their quorum, and they give the body nothing that its
    kind does not have."""
    reasons: list[str] = []
    if agreed.quorum == Terms.Quorum.RULE:
        # Terms often begin long before they are entered here, and the seats only then.
        today = timezone.localdate()
        latest = max(agreed.valid_from, min(agreed.valid_to or today, today))
        reasons = quorum.validate_rule(agreed.quorum_rule) or quorum.validate_rule_achievable(
            agreed.quorum_rule, body=agreed.body, on=latest
        )
    powers = terms_of_reference.powers_of(agreed)
    kind = agreed.get_legal_kind_display().lower()
    if agreed.casting_vote and not powers.votes:
        reasons.append(
            ErrorDetail(
                f"This type of body ({kind}) does not vote, so it cannot have a casting vote.",
                code="casting_vote_not_applicable",
            )
        )
    if agreed.call_in_days and not powers.call_in:
        reasons.append(
            ErrorDetail(
                f"Only executive decisions can be called in, and this body’s type is {kind}. Leave the call-in "
                "period blank.",
                code="call_in_not_applicable",
            )
        )
    if agreed.call_in_until and not agreed.call_in_days:
        reasons.append(
            ErrorDetail("Enter the number of call-in days as well as the deadline time.", code="call_in_days_required")
        )
    if agreed.edition and agreed.edition.document.kind != Document.Kind.TERMS:
        reasons.append(
            ErrorDetail(
                f"“{agreed.edition}” is not a terms of reference document. Choose an edition of the terms of "
                "reference.",
                code="not_terms_of_reference",
            )
        )
    return reasons + _overlapping(agreed)


def _overlapping(agreed: Terms) -> list[str]:
    others = _meanwhile(agreed.body.terms.exclude(pk=agreed.pk), agreed)
    return (
        [
            ErrorDetail(
                f"The {agreed.body} already has terms of reference for that period. End those first.",
                code="terms_overlap",
            )
        ]
        if others.exists()
        else []
    )


def _meanwhile(rows: QuerySet, dated: Dated) -> QuerySet:
    """Those in force on some day on which `dated` is."""
    found = rows.filter(Q(valid_to__isnull=True) | Q(valid_to__gte=dated.valid_from))
    return found.filter(valid_from__lte=dated.valid_to) if dated.valid_to else found


def appoint(
    *, person: Person, body: Body | None, post: Post, by: Actor, valid_from: date, valid_to: date | None = None
) -> Appointment:
    """Gives a person a post at a body, and with it the authority of that post; for the whole council without one."""
    with chain.write_transaction():
        appointment = Appointment(person=person, body=body, post=post, valid_from=valid_from, valid_to=valid_to)
        raise_if_errors(_faults(appointment) + _not_theirs_to_keep(appointment, by) + refusals(person=person, by=by))
        raise_if_errors(_held_already(appointment))
        return chain.save_with_entry(appointment, action="appointment.made", by=by)


def refusals(*, person: Person, by: Actor) -> list[str]:
    """Why `by` may not give `person` a post."""
    if person != by:
        return []
    return [
        ErrorDetail(
            "You cannot appoint yourself. Ask another clerk to do it. If there is no other clerk, the site "
            "administrator can run “manage.py appoint”.",
            code="self_appointment",
        )
    ]


def _held_already(appointment: Appointment) -> list[str]:
    same = Appointment.objects.filter(person=appointment.person_id, body=appointment.body_id, post=appointment.post)
    same = same.exclude(pk=appointment.pk)
    if not _meanwhile(same, appointment).exists():
        return []
    where = appointment.body or "council"
    return [
        ErrorDetail(
            f"{appointment.person} is already {Post(appointment.post).label.lower()} of the {where} for that "
            "period. End that appointment first.",
            code="appointment_overlap",
        )
    ]


def seat_member(
    *,
    person: Person,
    body: Body,
    seat: Seat,
    by: Actor,
    valid_from: date,
    valid_to: date | None = None,
    post_title: str = "",
    voting: bool = True,
    substitute: bool = False,
    public_form: Membership.PublicForm | None = None,
) -> Membership:
    """Gives a person a seat on a body, or makes them a substitute for its members."""
    with chain.write_transaction():
        membership = Membership(
            person=person,
            body=body,
            seat=seat,
            post_title=post_title,
            voting=voting,
            substitute=substitute,
            public_form=public_form or default_public_form(person, seat),
            valid_from=valid_from,
            valid_to=valid_to,
        )
        raise_if_errors(_faults(membership) + refusals_to_keep(by=by, body=body))
        raise_if_errors(refusals_of_seat(membership) + _seats_themselves(membership, by))
        return chain.save_with_entry(membership, action="membership.began", by=by)


def default_public_form(person: Person, seat: Seat) -> Membership.PublicForm:
    """Return how a new member is shown in public papers when the clerk makes no choice.

    Parent carers, young people and anyone whose name is withheld stay anonymous. Other members are named, unless a
    different choice is stored on their latest seat.
    """
    anonymous = (Seat.PARENT_CARER, Seat.YOUNG_PERSON)
    if seat in anonymous or _withheld(person, Membership.PublicForm.NAME):
        return Membership.PublicForm.SEAT
    latest = person.memberships.order_by("pk").last()
    return Membership.PublicForm(latest.public_form) if latest else Membership.PublicForm.NAME


def _seats_themselves(membership: Membership, by: Actor) -> list[str]:
    """Who has a seat reads what the body takes in private, and while it has no clerk those of other bodies keep its seats."""
    today, body = timezone.localdate(), membership.body
    if membership.person != by or permissions.holds(membership.person, post=Post.CLERK, body=body, on=today):
        return []
    return [
        ErrorDetail(
            f"You cannot add yourself as a member because you are not the clerk of the {body}. Ask another "
            "clerk to do it.",
            code="self_membership",
        )
    ]


def amend_member(
    *, membership: Membership, public_form: Membership.PublicForm, by: Person, post_title: str = ""
) -> Membership:
    """Puts right how the public reads who holds a seat, at every meeting."""
    with chain.write_transaction():
        membership = Membership.objects.select_for_update().get(pk=membership.pk)
        raise_if_errors(refusals_to_amend_member(membership=membership, public_form=public_form, by=by))
        membership.public_form, membership.post_title = public_form, post_title
        chain.save_with_entry(membership, action="membership.amended", by=by)
        for pk in membership.body.decisions.order_by("pk").values_list("pk", flat=True):
            record_changed.send(sender=Decision, pk=pk)
        return membership


def refusals_to_amend_member(
    *, membership: Membership, by: Person, public_form: Membership.PublicForm | None = None
) -> list[str]:
    """Why a member is shown as before: the clerk says how, but not past the monitoring officer."""
    reasons = refusals_to_keep(by=by, body=membership.body)
    return reasons + (_withheld(membership.person, public_form) if public_form else [])


def _withheld(person: Person, public_form: str) -> list[str]:
    """A post names who holds it as surely as a name does."""
    seats = [subject_of(each) for each in person.memberships.all()]
    is_withheld = Withholding.objects.filter(subject__in=seats, lifted_at=None).exists()
    if public_form == Membership.PublicForm.SEAT or not is_withheld:
        return []
    return [
        ErrorDetail(
            "This person’s name is withheld from the public, so only their seat can be shown. Ask the "
            "monitoring officer to lift the restriction first.",
            code="name_withheld",
        )
    ]


def amend_vote(*, membership: Membership, voting: bool, substitute: bool, by: Person) -> Membership:
    """Puts right whether who holds a seat votes, or only in a member's place, for all its days."""
    with chain.write_transaction():
        membership = Membership.objects.select_for_update().get(pk=membership.pk)
        raise_if_errors(refusals_to_amend_vote(membership=membership, by=by))
        membership.voting, membership.substitute = voting, substitute
        chain.save_with_entry(membership, action="membership.vote_amended", by=by)
        if not substitute:
            for attendance in membership.attendance.filter(in_place_of__isnull=False):
                attendance.in_place_of = None
                chain.save_with_entry(attendance, action="attendance.recorded", by=by)
        return membership


def refusals_to_amend_vote(*, membership: Membership, by: Person) -> list[str]:
    """Why the seat counts as it was typed: the quorum of what is confirmed rests on it."""
    reasons = refusals_to_keep(by=by, body=membership.body)
    if _rests_on(membership):
        reasons.append(
            ErrorDetail(
                "This cannot be changed because decisions have been confirmed during this membership. End the "
                "membership and add a new one.",
                code="membership_in_use",
            )
        )
    return reasons


def refusals_of_seat(membership: Membership) -> list[str]:
    """Nobody holds the same seat twice at a time. One person may hold two: a councillor who is a parent carer too. Whose
    name is withheld is shown by no new seat."""
    withheld = _withheld(membership.person, membership.public_form)
    same = Membership.objects.filter(person=membership.person_id, body=membership.body_id, seat=membership.seat)
    same = same.exclude(pk=membership.pk)
    if not _meanwhile(same, membership).exists():
        return withheld
    label = membership.get_seat_display()
    return [
        *withheld,
        ErrorDetail(
            f"{membership.person} is already on the {membership.body} as {label} for that period. End that "
            "membership first.",
            code="membership_overlap",
        ),
    ]


def give_to_another(*, held: Appointment | Membership, person: Person, by: Person) -> Appointment | Membership:
    """A post or a seat was entered for the wrong person: it is that of `person` from its first day, and at once."""
    with chain.write_transaction():
        row = type(held).objects.select_for_update().get(pk=held.pk)
        raise_if_errors(refusals_to_give(held=row, by=by))
        row.person = person
        if isinstance(row, Appointment):
            raise_if_errors(refusals(person=person, by=by) + _held_already(row))
        else:
            raise_if_errors(refusals_of_seat(row) + _seats_themselves(row, by))
        return chain.save_with_entry(row, action=f"{row._meta.model_name}.given_to_another", by=by)


def refusals_to_give(*, held: Appointment | Membership, by: Person) -> list[str]:
    """Why it stays with whom it was entered for: they have acted since, or something rests on it."""
    reasons = _not_theirs_to_keep(held, by)
    entered = LedgerEntry.objects.filter(subject=subject_of(held)).order_by("seq").values("seq")[:1]
    has_acted = LedgerEntry.objects.filter(actor=actor_reference(held.person), seq__gt=entered).exists()
    has_come = isinstance(held, Membership) and held.attendance.exists()
    if has_acted or has_come or _rests_on(held):
        reasons.append(
            ErrorDetail(
                f"This cannot be reassigned because other records now refer to {held.person}. End it and add the "
                "other person.",
                code="holder_has_records",
            )
        )
    return reasons


def end(*, dated: Terms | Appointment | Membership, on: date, by: Actor) -> None:
    """The last day of terms, a post or a seat."""
    with chain.write_transaction():
        row = type(dated).objects.select_for_update().get(pk=dated.pk)
        raise_if_errors(_not_theirs_to_keep(row, by) + refusals_to_end(row, on=on))
        row.valid_to = on
        chain.save_with_entry(row, action=f"{row._meta.model_name}.ended", by=by)
    dated.valid_to = on


def _not_theirs_to_keep(dated: Terms | Appointment | Membership, by: Actor) -> list[str]:
    """No clerk has power over who acts for the whole council."""
    if dated.body is None and isinstance(by, Person):
        return [
            ErrorDetail(
                "Council-wide appointments are made and ended by the site administrator, using “manage.py appoint”.",
                code="council_wide_post",
            )
        ]
    return refusals_to_keep(by=by, body=dated.body)


def refusals_to_end(dated: Dated, *, on: date) -> list[str]:
    """What has ended stays as it was, and so does what was decided under terms, and who came in a seat."""
    today = timezone.localdate()
    if dated.valid_to and dated.valid_to < today:
        return [ErrorDetail(f"This already ended on {dated.valid_to:%-d %B %Y}.", code="already_ended")]
    if on < dated.valid_from:
        return [
            ErrorDetail(
                f"The end date cannot be before the start date, {dated.valid_from:%-d %B %Y}.", code="end_before_start"
            )
        ]
    if isinstance(dated, Terms) and (decided := _confirmed_under(dated).filter(decided_on__gt=on).first()):
        return [
            ErrorDetail(
                f"The {dated.body} has a confirmed decision under these terms dated {decided.decided_on:%-d %B %Y}. "
                "Enter that date or a later one. If the new terms were agreed from an earlier date, note this in "
                "their clause.",
                code="end_before_decision",
            )
        ]
    if isinstance(dated, Membership):
        came = dated.attendance.filter(state=Attendance.State.PRESENT, meeting__starts_at__date__gt=on)
        if last := came.select_related("meeting").order_by("meeting__starts_at").last():
            day = timezone.localdate(last.meeting.starts_at)
            return [
                ErrorDetail(
                    f"{dated.person} attended a meeting in this seat on {day:%-d %B %Y}. Enter that date or a later one.",
                    code="end_before_attendance",
                )
            ]
    return []


def _faults(row: Dated) -> list[str]:
    try:
        row.full_clean()
    except ValidationError as invalid:
        return list(invalid.messages)
    return []
