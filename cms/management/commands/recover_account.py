"""`signpost recover_account`: let someone back in when no administrator can, or when the site cannot send email."""

from typing import Any

from django.core.management.base import CommandError, CommandParser
from django.db import transaction

from cms.accounts.audit import record_sign_in_change
from cms.accounts.emails import get_password_link_days, make_password_link
from cms.accounts.monitoring import combine_emails
from cms.accounts.sign_in.recovery import COMMAND, reset_second_factor, unlink_identity
from cms.models import User
from signpost.cli.base import QuickStartCommand


class Command(QuickStartCommand):
    help = "Print a password link for an account, reset its second factor, or remove its single sign-on link."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("email", help="The account's email address.")
        parser.add_argument("--password", action="store_true", help="Print a one-time link for choosing a password.")
        parser.add_argument("--second-factor", action="store_true", help="Remove the app and recovery codes.")
        parser.add_argument("--single-sign-on", action="store_true", help="Remove the link to the provider.")

    def handle(
        self, *args: Any, email: str, password: bool, second_factor: bool, single_sign_on: bool, **options: Any
    ) -> None:
        if not (password or second_factor or single_sign_on):
            raise CommandError("Give --password, --second-factor or --single-sign-on.", returncode=2)
        user = User.objects.filter(email__iexact=email, is_active=True).first()
        if user is None:
            raise CommandError(f"No active account has the email address {email}.", returncode=2)
        with transaction.atomic(), combine_emails():
            self._recover(user, password=password, second_factor=second_factor, single_sign_on=single_sign_on)

    def _recover(self, user: User, *, password: bool, second_factor: bool, single_sign_on: bool) -> None:
        if second_factor:
            was_reset = reset_second_factor(user, by=None)
            self.stdout.write("The second factor was reset." if was_reset else "The account has no second factor.")
        if single_sign_on:
            was_linked = unlink_identity(user, by=None)
            self.stdout.write("The link was removed." if was_linked else "The account has no single sign-on link.")
        if password:
            record_sign_in_change(user, "account.password_link", "Password link printed", by=COMMAND)
            days = get_password_link_days()
            self.stdout.write(f"This link works once, within {days} days.\n{make_password_link(user)}")
