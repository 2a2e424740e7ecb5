"""Signed, single-use, expiring links for review emails."""

from datetime import date, timedelta

from localoffer.models import ReviewLink, ReviewRequest
from signpost.private_links import SignedKeys

LINK_LIFETIME_DAYS = 60
_keys = SignedKeys("localoffer.still-right")


def new_link(request: ReviewRequest, *, today: date) -> ReviewLink:
    return ReviewLink.objects.create(
        request=request, sent_on=today, expires_on=today + timedelta(days=LINK_LIFETIME_DAYS)
    )


def make_token(link: ReviewLink) -> str:
    return _keys.token(link.pk)


def get_link(token: str) -> ReviewLink | None:
    """Return the link for a token, even if used or expired, or None if the token is invalid."""
    links = ReviewLink.objects.select_related("request__organization", "request__service")
    key = _keys.key(token)
    return None if key is None else links.filter(pk=key).first()
