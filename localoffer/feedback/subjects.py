"""The subject of a comment: a listing, a guide or the whole Local Offer."""

from dataclasses import dataclass

from django.core import signing

from localoffer.models import GuidePage, Service
from localoffer.privacy.masking import get_text_masker

WHOLE_OFFER = "The whole Local Offer"
SALT = "localoffer.comment-subject"


@dataclass(frozen=True, slots=True)
class Subject:
    """The subject of a comment. With no field set, it is the whole Local Offer.

    `gone` is the name of a listing or guide that was removed after the form was opened.
    """

    service: Service | None = None  # fetched with `with_secrets()`
    guide: GuidePage | None = None
    gone: str = ""

    @property
    def name(self) -> str:
        if self.service is not None:
            return get_text_masker(self.service)(self.service.name)
        return str(self.guide) if self.guide is not None else self.gone or WHOLE_OFFER

    @property
    def address(self) -> str:
        if self.service is not None:
            return self.service.get_absolute_url()
        return self.guide.address if self.guide is not None else ""

    @property
    def fields(self) -> dict[str, str]:
        """Hidden form fields that identify the subject even after removal. The name is signed because it is
        published.
        """
        if self == Subject():
            return {}
        named = {"named": signing.dumps(self.name, salt=SALT)}
        if self.service is not None:
            return {"service": self.service.slug} | named
        return {"guide": self.guide.slug} | named if self.guide is not None else named


def get_subject(*, service: str = "", guide: str = "", named: str = "") -> Subject:
    """Return the public listing or guide with this slug, falling back to the signed name, then the whole Local
    Offer.
    """
    service, guide = (slug.replace("\x00", "") for slug in (service, guide))  # PostgreSQL rejects NUL
    if service and (listing := Service.objects.published().with_secrets().filter(slug=service).first()):
        return Subject(service=listing)
    if guide and (page := GuidePage.objects.in_english().live().public().filter(slug=guide).first()):
        return Subject(guide=page)
    try:
        return Subject(gone=signing.loads(named, salt=SALT))
    except signing.BadSignature:
        return Subject()
