"""Hand over through the ordinary actions, so that each step keeps its own permission check and ledger entry."""

from collections.abc import Collection, Sequence
from datetime import date, timedelta

from django.urls import reverse
from django.utils import timezone

from governance.bodies import access
from governance.bodies.actions import appointments, memberships
from governance.core import permissions
from governance.core.emails import absolute_url
from governance.core.ledger import chain
from governance.exceptions import ActionError, raise_if_errors
from governance.indicators.actions import save_indicator
from governance.meetings.actions import action_items
from governance.models import Appointment, Indicator, MeetingAction, Membership, Person, PlanAction, Post, Risk, Seat
from governance.overview.handover.selectors import Responsibility, describe_held, list_responsibilities
from governance.plan.actions import progress
from governance.plan.risks.actions import edit_risk
from signpost.errors import ErrorDetail
from signpost.mail import send_notification

Held = Appointment | Membership


def hand_over(*, leaver: Person, successor: Person, keys: Collection[str], starts_on: date, by: Person) -> list[Held]:
    """Hand over all the chosen responsibilities or none, and return the successor's posts and seats.

    Posts and seats change hands on `starts_on`. Actions, indicators and risks are not dated, so they move at once.
    """
    with chain.write_transaction():
        raise_if_errors(validate_handover(by=by))
        chosen = [
            responsibility for responsibility in list_responsibilities(leaver, by=by) if responsibility.key in keys
        ]
        raise_if_errors(_validate_choice(chosen, keys) + _validate_successor(chosen, leaver, successor, by))
        held = []
        work = []
        for responsibility in sorted(chosen, key=_get_order):
            first = responsibility.rows[0]
            try:
                if isinstance(first, Appointment | Membership):
                    held.append(_replace_holder(first, successor, starts_on, by))
                else:
                    _reassign_work(responsibility, leaver, successor, by)
                    work.append(responsibility)
            except ActionError as error:
                pairs = zip(error.reasons, error.codes, strict=True)
                raise_if_errors([ErrorDetail(f"{responsibility.label}: {text}", code=code) for text, code in pairs])
        _notify_successor(successor, leaver=leaver, held=held, work=work, by=by)
        return held


def validate_handover(*, by: Person) -> list[str]:
    return permissions.validate_partnership_officer(by)


def _validate_choice(chosen: list[Responsibility], keys: Collection[str]) -> list[str]:
    if not keys:
        return [ErrorDetail("Select at least one thing to hand over.", code="nothing_selected")]
    if len(chosen) < len(set(keys)):
        return [ErrorDetail("Some of this has already been handed over. Check what is left.", code="no_longer_held")]
    return [error for responsibility in chosen for error in responsibility.errors]


def _validate_successor(chosen: list[Responsibility], leaver: Person, successor: Person, by: Person) -> list[str]:
    if successor == leaver:
        return [ErrorDetail("Select someone else as the successor.", code="same_person")]
    gives_up_clerkship = leaver == by and any(map(_is_clerks_post, chosen))
    if gives_up_clerkship and (successor.user is None or successor.is_deactivated):
        message = (
            f"{successor} cannot sign in, so nobody could act as clerk after you. Ask an administrator for an active "
            "account, and link it to them under “People” first."
        )
        return [ErrorDetail(message, code="clerk_cannot_sign_in")]
    return []


def _is_clerks_post(responsibility: Responsibility) -> bool:
    row = responsibility.rows[0]
    return isinstance(row, Appointment) and row.post == Post.CLERK


def _get_order(responsibility: Responsibility) -> tuple[bool, bool]:
    """Put posts after work, and a clerk's posts last, because the earlier steps may rest on their authority."""
    return _is_clerks_post(responsibility), isinstance(responsibility.rows[0], Appointment)


def _reassign_work(responsibility: Responsibility, leaver: Person, successor: Person, by: Person) -> None:
    match responsibility.rows[0]:
        case MeetingAction(body=body):
            action_items.reassign_actions(body=body, owner=leaver, to=successor, reason="Handed to a successor.", by=by)
        case PlanAction():
            for action in responsibility.rows:
                progress.assign_owner(action=action, owner=successor, by=by)
        case Indicator():
            for indicator in responsibility.rows:
                indicator.owner = successor
                save_indicator(indicator=indicator, by=by)
        case Risk():
            for risk in responsibility.rows:
                edit_risk(risk=risk, owner=successor, by=by)


def _replace_holder(held: Held, successor: Person, starts_on: date, by: Person) -> Held:
    never_served = held.valid_from == starts_on or held.valid_from > max(starts_on, timezone.localdate())
    if never_served:  # for example, the wrong successor was chosen a moment ago
        return _correct_holder(held, successor, by)
    if held.valid_to and held.valid_to < starts_on:
        return _add_successor(held, successor, starts_on, None, by)
    term_ends = held.valid_to
    last_day = starts_on - timedelta(days=1)
    # A clerk loses authority by ending their own post. One who is covering loses it by appointing the new clerk.
    if held.person == by:
        new = _add_successor(held, successor, starts_on, term_ends, by)
        appointments.end(dated=held, on=last_day, by=by)
        return new
    appointments.end(dated=held, on=last_day, by=by)
    return _add_successor(held, successor, starts_on, term_ends, by)


def _correct_holder(held: Held, successor: Person, by: Person) -> Held:
    if isinstance(held, Membership):
        if _find_equal_seat(held, successor, held.valid_from):
            message = f"{successor} is already a member. Leave this seat out, and set its end date instead."
            raise ActionError([ErrorDetail(message, code="already_member")])
        # One person's consent to be named does not pass to another.
        public_form = memberships.default_public_form(successor, Seat(held.seat))
        memberships.amend_member(membership=held, public_form=public_form, post_title=held.post_title, by=by)
    return appointments.reassign(held=held, person=successor, by=by)


def _add_successor(held: Held, successor: Person, starts_on: date, ends_on: date | None, by: Person) -> Held:
    """Give the successor the same post or seat. Someone who already sits on the body does not get a second vote."""
    if isinstance(held, Appointment):
        posts = Appointment.objects.on(starts_on).filter(person=successor, body=held.body, post=held.post)
        return posts.first() or appointments.appoint(
            person=successor, body=held.body, post=Post(held.post), valid_from=starts_on, valid_to=ends_on, by=by
        )
    return _find_equal_seat(held, successor, starts_on) or memberships.seat_member(
        person=successor,
        body=held.body,
        seat=Seat(held.seat),
        post_title=held.post_title,
        voting=held.voting,
        substitute=held.substitute,
        valid_from=starts_on,
        valid_to=ends_on,
        by=by,
    )


def _find_equal_seat(seat: Membership, person: Person, on: date) -> Membership | None:
    seats = Membership.objects.on(on).filter(person=person, body=seat.body)
    return seats.filter(voting=seat.voting, substitute=seat.substitute).first()


def _notify_successor(
    successor: Person,
    *,
    leaver: Person,
    held: Sequence[Appointment | Membership],
    work: Sequence[Responsibility],
    by: Person,
) -> None:
    """Send one email. Actions are counted instead of quoted, because they may be exempt or unpublished."""
    if successor == by or not successor.contact_email:
        return
    lines = [f"- {describe_held(row)}" for row in held]
    lines += [f"- {responsibility.label}: {len(responsibility.rows)}" for responsibility in work]
    paragraphs = [f"{by} has recorded that you are taking these over from {leaver}:", "\n".join(lines)]
    for problem in access.list_problems(held):
        if problem.code == "role_missing":
            paragraphs.append(f"An administrator must still give you the {problem.role} role.")
        else:
            paragraphs.append(f"An administrator must still give you an active account with the {problem.role} role.")
    if successor.user and successor.user.has_perm("wagtailadmin.access_admin"):
        paragraphs.append(f"Your tasks will appear on your home page:\n{absolute_url(reverse('wagtailadmin_home'))}")
    paragraphs.append(f"If this is a mistake, tell {by}.\n")
    send_notification(successor.contact_email, f"You are taking over from {leaver}", "\n\n".join(paragraphs))
