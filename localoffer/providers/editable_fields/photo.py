"""The field for a listing's photo."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.core import signing
from django.core.exceptions import ValidationError
from wagtail.images.models import Image

from localoffer.exceptions import field_error
from localoffer.models import Service
from localoffer.providers import photos
from localoffer.providers.editable_fields.base import DeletedRowError, Field, Input, Value, clean_text

SALT = "localoffer.provider-photo"


def sign_image_id(pk: int) -> str:
    """Sign an ID for a hidden input, so that nobody can name another private image."""
    return signing.Signer(salt=SALT).sign(str(pk))


def get_image(value: Value) -> Image | None:
    return Image.objects.filter(pk=value["id"]).first() if value and value["id"] else None


class PhotoField(Field):
    """An image ID and its alt text. `UploadForm` stores a new file and puts its ID in the `stored` input."""

    def read(self, service: Service, key: str) -> Value:
        return {"id": service.photo_id, "alt": service.photo_alt if service.photo_id else ""}

    def write(self, service: Service, key: str, value: Value) -> None:
        image = get_image(value)
        if value["id"] and image is None:
            raise DeletedRowError("This photo has been deleted.", code="photo_deleted")
        service.photo = image
        service.photo_alt = value["alt"]

    def save(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        fresh = Service.objects.get(pk=service.pk)  # without prefetched children, which would also be saved
        self.write(fresh, key, value)
        if fresh.photo:
            photos.approve_photo(fresh.photo, title=fresh.name, description=fresh.photo_alt)
        fresh.save_as(by, reason)

    def is_withdrawn(self, proposed: Value) -> bool:
        return proposed["id"] is None

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        return {
            "stored": forms.CharField(required=False, widget=forms.HiddenInput),
            "file": forms.FileField(
                label="Choose a photo",
                help_text=f"Show the place or the activity. Use a JPG, PNG or HEIC up to {photos.MAX_MEGABYTES} MB.",
                required=False,
                widget=forms.FileInput(attrs={"accept": "image/jpeg,image/png,image/webp,.heic,.heif"}),
            ),
            "alt": forms.CharField(
                label="What does the photo show?",
                help_text="This is read out to people who cannot see it.",
                max_length=255,
                required=False,
            ),
            "agreed": forms.BooleanField(
                label="I have permission to publish this photo",
                help_text="You need it from everyone in the photo, or from their parent or carer.",
                required=False,
            ),
            "remove": forms.BooleanField(label="Remove this photo", required=False),
        }

    def initial(self, value: Value) -> dict[str, Any]:
        return {"stored": sign_image_id(value["id"]), "alt": value["alt"]} if value and value["id"] else {}

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        alt = clean_text(cleaned["alt"])
        errors = {}
        if cleaned["remove"] or not (cleaned["stored"] or alt):
            return {"id": None, "alt": ""}
        try:
            pk = Image.objects.get(pk=signing.Signer(salt=SALT).unsign(cleaned["stored"])).pk
        except (signing.BadSignature, Image.DoesNotExist):
            message = "We do not have your photo. Choose it again, or delete its description."
            raise field_error("file", message, code="photo_missing") from None
        if not alt:
            errors["alt"] = ValidationError("Say what the photo shows.", code="required")
        if pk != old["id"] and not cleaned["agreed"]:
            errors["agreed"] = ValidationError("Confirm that you can publish the photo.", code="consent_required")
        if errors:
            raise ValidationError(errors)
        return {"id": pk, "alt": alt}

    def format(self, value: Value) -> str:
        return f"A photo described as “{value['alt']}”" if value and value["id"] else ""
