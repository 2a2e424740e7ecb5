"""The site's rules for django-allauth."""

from typing import Any
from urllib.parse import urlsplit

from allauth.account.adapter import DefaultAccountAdapter
from allauth.account.models import EmailAddress
from django.conf import settings
from django.core.mail import EmailMessage
from django.http import HttpRequest
from django.urls import reverse

from cms.accounts.audit import track_changes
from cms.accounts.emails import get_password_link_days
from cms.accounts.sign_in import second_factor
from signpost.mail import AUTO_SUBMITTED


class AccountAdapter(DefaultAccountAdapter):
    def is_open_for_signup(self, request: HttpRequest) -> bool:
        return False

    def send_mail(self, template_prefix: str, email: str, context: dict[str, Any]) -> None:
        """Use SITE_URL for the site's name and every link. allauth takes both from the request's Host header."""
        links = {key: settings.SITE_URL + urlsplit(url).path for key, url in context.items() if key.endswith("_url")}
        host = urlsplit(settings.SITE_URL).netloc
        site = {
            "current_site": {"name": host, "domain": host},
            "password_link_days": get_password_link_days(),
        }
        super().send_mail(template_prefix, email, context | links | site)

    def render_mail(self, *args: Any, **kwargs: Any) -> EmailMessage:
        message: EmailMessage = super().render_mail(*args, **kwargs)
        message.extra_headers |= AUTO_SUBMITTED
        return message

    def confirm_email(self, request: HttpRequest, email_address: EmailAddress) -> bool:
        """Make the confirmed address the account's address, and record the change."""
        with track_changes(email_address.user, by=email_address.user):
            return bool(super().confirm_email(request, email_address))

    def get_login_stages(self) -> list[str]:
        ours = {"allauth.mfa.stages.AuthenticateStage": "cms.accounts.sign_in.second_factor.AuthenticateStage"}
        return [ours.get(stage, stage) for stage in super().get_login_stages()]

    def is_reauthentication_required(self, *, app: str) -> bool:
        """Accept a recent sign-in for managing a second factor, and a recent single sign-on for any change."""
        is_enough = app == "allauth.mfa" or second_factor.used_single_sign_on(self.request)
        if is_enough and second_factor.signed_in_recently(self.request):
            return False
        return bool(super().is_reauthentication_required(app=app))

    def get_reauthentication_methods(self, user: Any) -> list[dict[str, str]]:
        methods: list[dict[str, str]] = super().get_reauthentication_methods(user)
        if user.is_authenticated and second_factor.used_single_sign_on(self.request):
            description = f"Sign in with {settings.OIDC_NAME}"
            methods.append({"id": "single_sign_on", "description": description, "url": reverse("single_sign_on")})
        return methods
