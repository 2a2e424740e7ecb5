"""Signed, expiring links for review emails."""

from datetime import date, timedelta

from django.db.models import QuerySet
from django.urls import reverse

from localoffer.models import GuideOwner, ReviewLink, ReviewRequest
from signpost import settable_clock
from signpost.private_links import SignedKeys

LINK_LIFETIME_DAYS = 60
_keys = SignedKeys("localoffer.still-right")


def new_link(request: ReviewRequest, *, today: date) -> ReviewLink:
    return ReviewLink.objects.create(
        request=request, sent_on=today, expires_on=today + timedelta(days=LINK_LIFETIME_DAYS)
    )


def make_token(link: ReviewLink) -> str:
    return _keys.token(link.pk)


def get_path(link: ReviewLink) -> str:
    name = "localoffer:owned-guides" if link.request.owner_id else "localoffer:confirm-listings"
    return reverse(name, args=[make_token(link)])


def get_link(token: str) -> ReviewLink | None:
    """Return a provider's link, even if used or expired, or None if the token is invalid."""
    links = ReviewLink.objects.select_related("request__organization", "request__service")
    return _find(token, links.filter(request__owner=None))


def get_owner(token: str) -> GuideOwner | None:
    """Return the owner to whom the link was sent, unless it has expired or their address has changed."""
    link = _find(token, ReviewLink.objects.select_related("request__owner"))
    return link.request.owner if link and link.is_usable(settable_clock.today()) else None


def _find(token: str, links: QuerySet[ReviewLink]) -> ReviewLink | None:
    key = _keys.key(token)
    return None if key is None else links.filter(pk=key).first()
