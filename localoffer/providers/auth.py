"""Provider sign-in by single-use email link.

A GET does not use up the link, because mail scanners open links. Providers are not Django users: their ID has its
own session key, and signing in flushes any existing session.
"""

from datetime import timedelta

from django.db import transaction
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone

from localoffer.emails import notify
from localoffer.exceptions import ActionError
from localoffer.models import Provider, SignInLink
from signpost import settable_clock
from signpost.private_links import SignedKeys

LINK_LIFETIME = timedelta(hours=1)
MAX_LINKS_PER_HOUR = 5  # per email address
SESSION_LIFETIME = timedelta(days=30)  # so that a weekly update does not need a new link
SESSION_KEY = "localoffer.provider"
_keys = SignedKeys("localoffer.provider-sign-in")


class LinkExpiredError(ActionError):
    """The sign-in link has been used or has expired."""


@transaction.atomic
def send_link(email: str) -> None:
    """Email a sign-in link if the address is a provider's. The caller cannot tell whether one was sent."""
    provider = Provider.objects.select_for_update().filter(email=email.strip().lower()).first()
    now = timezone.now()
    if provider is None or provider.links.filter(sent_at__gt=now - LINK_LIFETIME).count() >= MAX_LINKS_PER_HOUR:
        return
    link = SignInLink.objects.create(provider=provider, sent_at=now, expires_at=now + LINK_LIFETIME)
    notify(
        provider.email,
        "Your Local Offer sign-in link",
        "Use this link to sign in and manage your listings. The link works once and expires in 1 hour. If "
        "you did not ask to sign in, you can ignore this email.",
        reverse("localoffer:provider-link", args=[make_token(link)]),
    )


def make_token(link: SignInLink) -> str:
    return _keys.token(link.pk)


def get_link(token: str) -> SignInLink | None:
    """Return the link for a token, even if used or expired, or None if the token is invalid."""
    key = _keys.key(token)
    return None if key is None else SignInLink.objects.select_related("provider").filter(pk=key).first()


@transaction.atomic
def sign_in(request: HttpRequest, *, link: SignInLink) -> Provider:
    """Use up `link` and sign its provider in. Raises LinkExpiredError."""
    locked = SignInLink.objects.select_for_update(of=("self",)).select_related("provider").get(pk=link.pk)
    now = timezone.now()
    if not locked.is_usable(now):
        raise LinkExpiredError("This sign-in link has been used or has expired.", code="link_expired")
    locked.used_at = now
    locked.save(update_fields=["used_at"])
    provider = locked.provider
    provider.signed_in_at = now
    provider.save(update_fields=["signed_in_at"])
    request.session.flush()
    request.session[SESSION_KEY] = provider.pk
    request.session.set_expiry(SESSION_LIFETIME)
    return provider


def sign_out(request: HttpRequest) -> None:
    request.session.flush()


def get_provider(request: HttpRequest) -> Provider | None:
    """Return the signed-in provider, or None. Not cached, so that revocation is immediate."""
    key = request.session.get(SESSION_KEY)
    return None if key is None else Provider.objects.filter(pk=key).first()


@transaction.atomic
def accept_terms(*, provider: Provider) -> None:
    provider.terms_accepted_on = settable_clock.today()
    provider.save(update_fields=["terms_accepted_on"])


@transaction.atomic
def delete_expired_links() -> int:
    """Delete links that expired over 30 days ago, and return the count."""
    deleted, _ = SignInLink.objects.filter(expires_at__lt=timezone.now() - timedelta(days=30)).delete()
    return deleted
