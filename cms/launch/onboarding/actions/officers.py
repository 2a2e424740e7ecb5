"""Make and end the council-wide appointments: the monitoring officer and the data protection officer."""

from datetime import timedelta

from django.contrib.auth.models import Group
from django.db.models import QuerySet
from django.utils import timezone

from cms.accounts.audit import track_changes
from cms.accounts.monitoring import combine_emails, notify
from cms.launch.onboarding.actions.people import NewPerson, get_or_create_account
from cms.launch.onboarding.permissions import validate_appointing_officers
from cms.models import User
from governance.bodies.access import ROLES
from governance.bodies.actions import appointments, registers
from governance.core.ledger import chain
from governance.core.ledger.actors import Account
from governance.exceptions import ActionError, raise_if_errors
from governance.models import Appointment, Post
from signpost.dates import format_date
from signpost.errors import ErrorDetail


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
