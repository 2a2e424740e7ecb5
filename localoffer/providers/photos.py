"""Store providers' photos, which stay private and out of the image library until they are approved."""

from datetime import timedelta
from io import BytesIO
from typing import IO
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from wagtail.images.models import Image

from localoffer.models import Claim, PatchRow, PendingPhoto, Provider, RowState
from signpost import throttling
from signpost.inputs import limits
from signpost.photos.decoding import PAGE_SIDE, make_web_copy, open_image

MAX_PNG_PIXELS = 25_000_000  # anyone can upload, so this is lower than the limit for staff
MAX_PER_HOUR = 20  # per network
UNSENT_LIFETIME = timedelta(days=2)
MAX_MEGABYTES = limits.MAX_IMAGE_BYTES // limits.MB


def store_photo(file: IO[bytes], *, provider: Provider | None, network: str) -> int:
    """Store a scaled copy without camera metadata, and return the image's ID. Raises ValidationError."""
    if throttling.increment(throttling.cache_key("localoffer.photos", network), seconds=60 * 60) > MAX_PER_HOUR:
        message = "We have had too many photos from your network. Try again in an hour, or continue without this one."
        raise ValidationError(message, code="rate_limited")
    content = file.read(limits.MAX_IMAGE_BYTES + 1)
    if len(content) > limits.MAX_IMAGE_BYTES:
        raise ValidationError(f"Choose a photo that is smaller than {MAX_MEGABYTES} MB.", code="file_too_large")
    with open_image(BytesIO(content), max_png_pixels=MAX_PNG_PIXELS) as original:
        scaled = make_web_copy(original, uuid4().hex, max_side=PAGE_SIDE, as_jpeg=True)
    with transaction.atomic():
        image = Image.objects.create(title="Photo from a provider", file=scaled)
        return int(PendingPhoto.objects.create(image=image, provider=provider).pk)


def approve_photo(image: Image, *, title: str, description: str) -> None:
    """Add a pending photo to the image library."""
    if PendingPhoto.objects.filter(image=image).delete()[0]:
        image.title = title
        image.description = description
        image.save()


@transaction.atomic
def delete_unused_photos() -> int:
    """Delete photos that were rejected, withdrawn or never sent, and return the count."""
    rows = PatchRow.objects.filter(key="photo", state__in=(RowState.DRAFT, RowState.WAITING))
    values = [*(row.proposed for row in rows), *(claim.details.get("photo") for claim in Claim.objects.waiting())]
    old = Image.objects.filter(pk__in=PendingPhoto.objects.all(), created_at__lt=timezone.now() - UNSENT_LIFETIME)
    _, counts = old.exclude(pk__in=[value["id"] for value in values if value and value["id"]]).delete()
    return int(counts.get(Image._meta.label, 0))
