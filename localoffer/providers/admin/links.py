"""Links shared by the admin views for changes and claims."""

from typing import Any

from django.urls import reverse

from localoffer.models import Service


def url_for_listing(listing: Service, user: Any) -> str:
    """Return the listing's edit URL if `user` can change listings, otherwise its public URL or ""."""
    if user.has_perm("localoffer.change_service"):
        return reverse("service:edit", args=(listing.pk,))
    return listing.get_absolute_url() if listing.is_public else ""
