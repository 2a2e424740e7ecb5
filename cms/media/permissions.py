"""Access control for Wagtail images, by the same rules as for documents (governance/documents/attachments.py).

An image is public only while a published ordinary page, a published listing or the site's header shows it. A
provider's photo is neither public nor in the image library until it is approved.
"""

from collections.abc import Collection
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest
from wagtail.images import get_image_model, get_image_model_string

from cms.models import SiteSettings
from governance.documents import attachments
from localoffer.models import PendingPhoto, Service
from localoffer.providers.auth import get_provider
from signpost.caching.lookups import cache_until_changed


def is_public_image(pk: int) -> bool:
    if pk in _get_pending_ids():
        return False
    return pk in attachments.get_ids_on_public_pages(get_image_model()) or pk in _get_ids_outside_pages()


def can_open_image(pk: int, request: HttpRequest) -> bool:
    """Return whether the visitor may open an image that is not public."""
    if attachments.can_open_unpublished(get_image_model(), pk, request.user):
        return True
    if request.user.has_perm("localoffer.view_service") and _is_for_a_listing(pk):
        return pk not in get_hidden_image_ids(request.user)
    provider = get_provider(request)
    if provider and pk in _get_listing_image_ids(provider.listings()):  # to preview an unpublished listing
        return True
    if provider and provider.pending_photos.filter(pk=pk).exists():
        return True
    return attachments.is_shown(get_image_model()(pk=pk), request)


def _is_for_a_listing(pk: int) -> bool:
    return pk in _get_pending_ids() or pk in _get_listing_image_ids(Service.objects.all())


def get_hidden_image_ids(user: Any) -> frozenset[int]:
    """Return the IDs of images in exempt text, withheld text or private pages that `user` may not read."""
    hidden = attachments.get_hidden_file_ids(get_image_model(), user)
    return hidden and hidden - _get_ids_outside_pages()


@cache_until_changed
def _get_ids_outside_pages() -> frozenset[int]:
    logos = SiteSettings.objects.exclude(logo=None).values_list("logo", flat=True)
    return _get_listing_image_ids(Service.objects.published()).union(logos)


@cache_until_changed
def _get_pending_ids() -> frozenset[int]:
    return frozenset(PendingPhoto.objects.values_list("pk", flat=True))


def _get_listing_image_ids(listings: QuerySet) -> frozenset[int]:
    pairs = listings.exclude(photo=None, logo=None).order_by().values_list("photo", "logo")
    return frozenset(pk for pair in pairs for pk in pair if pk)


class ImagePolicy(attachments.FilePolicy):
    def get_hidden_ids(self, user: Any) -> Collection[int]:
        return get_hidden_image_ids(user) | _get_pending_ids()


def get_image_policy() -> ImagePolicy:
    return ImagePolicy(get_image_model_string(), auth_model="wagtailimages.Image", owner_field_name="uploaded_by_user")
