"""The site's rules for django-allauth."""

from allauth.account.adapter import DefaultAccountAdapter
from allauth.account.models import EmailAddress
from django.http import HttpRequest

from cms.accounts.audit import track_changes


class AccountAdapter(DefaultAccountAdapter):
    def is_open_for_signup(self, request: HttpRequest) -> bool:
        return False

    def confirm_email(self, request: HttpRequest, email_address: EmailAddress) -> bool:
        """Make the confirmed address the account's address, and record the change."""
        with track_changes(email_address.user, by=email_address.user):
            return bool(super().confirm_email(request, email_address))
