"""Appoint a new site's first clerk, and make or end (`--end`) council-wide appointments."""

from typing import Any

from django.contrib.auth import get_user_model
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.utils import timezone

from governance import permissions
from governance.bodies.actions import appointments, registers
from governance.exceptions import ActionError
from governance.ledger.actors import Command as ByCommand
from governance.models import COUNCIL_WIDE, Appointment, Post


class Command(BaseCommand):
    help = (
        "Gives an account a post at a body, from today, and enters the person and the body if they are not there yet; or "
        "ends the post."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("email")
        parser.add_argument("--body", help="Its name; none for the monitoring and the data protection officer.")
        parser.add_argument("--post", default=Post.CLERK, choices=Post.values)
        parser.add_argument("--end", action="store_true", help="Today is its last day.")

    def handle(self, *args: Any, email: str, body: str | None, post: str, end: bool, **options: Any) -> None:
        selected_post = Post(post)
        if (body is None) != (selected_post in COUNCIL_WIDE):
            raise CommandError(
                f"The {selected_post.label.lower()} acts for the whole council: leave --body out."
                if body
                else f"Say with --body where they are {selected_post.label.lower()}.",
                returncode=2,
            )
        user = get_user_model().objects.filter(email__iexact=email).first()
        if user is None:
            raise CommandError(f"Nobody signs in as {email}.", returncode=2)
        by = ByCommand("appoint")
        if end:
            self._end(user, selected_post, body, by=by)
            return
        person = registers.get_or_create_person(user=user, by=by)
        board = registers.get_or_create_body(name=body, by=by) if body else None
        today, where = timezone.localdate(), f"the {board}" if board else "the council"
        if permissions.holds(person, post=selected_post, body=board, on=today):
            self.stdout.write(f"{person} is {selected_post.label.lower()} of {where} already.")
            return
        try:
            appointments.appoint(person=person, body=board, post=selected_post, by=by, valid_from=today)
        except ActionError as error:
            raise CommandError(str(error)) from error
        self.stdout.write(f"{person} is {selected_post.label.lower()} of {where} from today.")

    def _end(self, user: Any, held: Post, body: str | None, *, by: ByCommand) -> None:
        today = timezone.localdate()
        board = registers.find_body(body) if body else None
        if body and board is None:
            raise CommandError(f"There is no body called “{body}”.", returncode=2)
        appointment = Appointment.objects.on(today).filter(body=board, person__user=user, post=held).first()
        if appointment is None:
            raise CommandError(f"{user} is not {held.label.lower()} of the {body or 'council'} today.", returncode=2)
        appointments.end(dated=appointment, on=today, by=by)
        self.stdout.write(f"Today is the last day of: {appointment}.")
