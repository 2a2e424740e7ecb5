"""Add members and officers with their accounts, and make and end the council-wide appointments."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from django.contrib.auth.models import Group
from django.db.models import QuerySet
from django.utils import timezone

from cms.accounts.actions import sync_email_address
from cms.accounts.audit import log_event, record_invitation, track_changes
from cms.accounts.monitoring import combine_emails, notify
from cms.accounts.permissions import SET_UP, can_change_roles
from cms.appointments.permissions import get_actor, validate_appointing_officers
from cms.models import User
from governance.bodies.access import ROLES, get_role
from governance.bodies.actions import appointments, memberships, registers
from governance.core.ledger import chain
from governance.core.ledger.actors import Account, Actor
from governance.exceptions import ActionError, raise_if_errors
from governance.models import Appointment, Body, Person, Post, Seat
from signpost.dates import format_date
from signpost.errors import ErrorDetail


@dataclass(frozen=True, slots=True)
class NewPerson:
    """Someone to add, with a seat, a post or both. `source` starts their error messages, for example "Line 3"."""

    name: str
    organisation: str = ""
    job_title: str = ""
    seat: str = ""
    voting: bool = True
    post: str = ""
    email: str = ""
    source: str = ""


def add_people(*, body: Body, people: Sequence[NewPerson], valid_from: date, user: User) -> list[User]:
    """Add everyone or nobody, and return the new accounts to invite. Raises ActionError with every person's errors."""
    new_accounts: list[User] = []
    errors: list[str] = []
    with chain.write_transaction(), combine_emails():
        by = get_actor(user, body)
        for details in people:
            try:
                with chain.write_transaction():
                    new_accounts += _add_person(body, details, valid_from, user=user, by=by)
            except ActionError as error:
                prefix = f"{details.source}: " if details.source else ""
                pairs = zip(error.reasons, error.codes, strict=True)
                errors += [ErrorDetail(prefix + reason, code=code) for reason, code in pairs]
        if errors:
            raise ActionError(errors)
        if by == SET_UP:  # the audit trail attributes the appointments to the system, so name the account here
            log_event(user, "account.set_up", f"Added members or officers to {body}", by=user)
    return new_accounts


def _add_person(body: Body, details: NewPerson, valid_from: date, *, user: User, by: Actor) -> list[User]:
    account, is_new = get_or_create_account(details, user=user, body=body) if details.email else (None, False)
    person = _get_or_create_person(details, account, by=by)
    if details.email and account is None:
        _set_email(person, details.email, by=by)
    if details.seat:
        memberships.seat_member(
            person=person,
            body=body,
            seat=Seat(details.seat),
            post_title=details.job_title,
            voting=details.voting,
            valid_from=valid_from,
            by=by,
        )
    if details.post:
        appointments.appoint(person=person, body=body, post=Post(details.post), valid_from=valid_from, by=by)
    return [account] if account and is_new else []


def _set_email(person: Person, email: str, *, by: Actor) -> None:
    current = person.contact_email or person.email
    if not current:
        person.email = email
        registers.save_record(row=person, by=by)
    elif current.casefold() != email.casefold():
        message = (
            f"{person.name} already has a different email address. Change it under People, or leave it blank here."
        )
        raise ActionError([ErrorDetail(message, code="other_email")])


def get_or_create_account(details: NewPerson, *, user: User, body: Body | None = None) -> tuple[User | None, bool]:
    role = Group.objects.get(name=get_role(Post(details.post), body) if details.post else "Board member")
    if account := User.objects.filter(email__iexact=details.email).first():
        if not account.is_superuser and can_change_roles(user, account):
            with track_changes(account, by=user):
                account.groups.add(role)
        return account, False
    if not user.has_perm("cms.add_user"):
        if not details.post:  # a member can be sent agendas without an account
            return None, False
        message = (
            f"{details.email} has no account, and only an administrator can create one. "
            "Ask them to invite this person, or leave the email address blank."
        )
        raise ActionError([ErrorDetail(message, code="cannot_invite")])
    first_name, _, last_name = details.name.rpartition(" ")
    account = User.objects.create_user(details.email, first_name=first_name, last_name=last_name)
    account.groups.add(role)
    sync_email_address(account)
    record_invitation(account, by=user)
    return account, True


def _get_or_create_person(details: NewPerson, account: User | None, *, by: Actor) -> Person:
    """Match on the account, then on name and organisation, so that someone on two boards is one person."""
    if account and (linked := Person.objects.filter(user=account).first()):
        if linked.name.casefold() != details.name.casefold():
            message = f"{account.email} belongs to {linked.name}. Check the name and the email address."
            raise ActionError([ErrorDetail(message, code="other_name")])
        return linked
    namesakes = Person.objects.filter(name__iexact=details.name)
    if details.organisation:
        namesakes = namesakes.filter(organisation__iexact=details.organisation)
    matches = list(namesakes.filter(user=None) if account else namesakes)
    if len(matches) > 1:
        message = f"More than one person is called {details.name}. Enter their organisation or email address."
        raise ActionError([ErrorDetail(message, code="ambiguous_name")])
    if matches and not account:
        return matches[0]
    person = matches[0] if matches else Person(name=details.name, organisation=details.organisation)
    person.user = account
    return registers.save_record(row=person, by=by)


def get_current_appointments() -> QuerySet[Appointment]:
    council_wide = Appointment.objects.filter(body=None).select_related("person__user")
    return council_wide.exclude(valid_to__lt=timezone.localdate())


def appoint_officer(*, details: NewPerson, user: User) -> list[User]:
    """Give someone the post and its role, and return their account if it is new. Raises ActionError."""
    by = Account(user.pk)
    with chain.write_transaction(), combine_emails():
        raise_if_errors(validate_appointing_officers(user))
        account, is_new = get_or_create_account(details, user=user)
        if account == user:
            raise ActionError([ErrorDetail("You cannot appoint yourself.", code="self_appointment")])
        if account is None or not account.is_active:
            message = "This account is deactivated. Reactivate it in Settings > Users first."
            raise ActionError([ErrorDetail(message, code="account_inactive")])
        person = registers.get_or_create_person(user=account, by=by)

        starts_on = timezone.localdate()
        if person.appointments.filter(post=details.post, valid_to=starts_on).exists():
            starts_on += timedelta(days=1)  # continue an appointment that was ended by mistake today
        appointments.appoint(person=person, body=None, post=Post(details.post), valid_from=starts_on, by=by)
    return [account] if is_new else []


def end_appointment(*, appointment: Appointment, user: User) -> None:
    """End the post and remove its role, because the post itself lasts until midnight. Raises ActionError."""
    last_day = max(timezone.localdate(), appointment.valid_from)
    post = Post(appointment.post)
    with chain.write_transaction(), combine_emails():
        raise_if_errors(validate_appointing_officers(user))
        appointments.end(dated=appointment, on=last_day, by=Account(user.pk))
        if account := appointment.person.user:
            notify(account, f"Appointment as {post.label.lower()} ends on {format_date(last_day)}", by=user)
            with track_changes(account, by=user):
                account.groups.remove(Group.objects.get(name=ROLES[post]))
