"""What a comment is about: a listing, a guide or the whole Local Offer."""

from dataclasses import dataclass

from django.core import signing

from localoffer.models import GuidePage, Service
from localoffer.privacy.masking import said_of

WHOLE = "The whole Local Offer"
SALT = "localoffer.comment-subject"


@dataclass(frozen=True, slots=True)
class Subject:
    """What is commented on, by its public name: a listing, a guide, or what was one of them (`gone`) when the form was
    opened. With none of these it is the whole Offer."""

    service: Service | None = None  # fetched with its secrets
    guide: GuidePage | None = None
    gone: str = ""

    @property
    def name(self) -> str:
        if self.service is not None:
            return said_of(self.service)(self.service.name)
        return str(self.guide) if self.guide is not None else self.gone or WHOLE

    @property
    def address(self) -> str:
        if self.service is not None:
            return self.service.get_absolute_url()
        return self.guide.address if self.guide is not None else ""

    @property
    def fields(self) -> dict[str, str]:
        """What a form carries so that it is known again, by its name also once it is gone. The name is signed: families
        read it above the comment."""
        if self == Subject():
            return {}
        named = {"named": signing.dumps(self.name, salt=SALT)}
        if self.service is not None:
            return {"service": self.service.slug} | named
        return {"guide": self.guide.slug} | named if self.guide is not None else named


def subject(*, service: str = "", guide: str = "", named: str = "") -> Subject:
    """The public listing or guide at that address; where there is none, what was there by the name that a form of ours
    carried (`named`), or else the whole Offer."""
    service, guide = (each.replace("\x00", "") for each in (service, guide))  # PostgreSQL has no such character
    if service and (listing := Service.objects.published().with_secrets().filter(slug=service).first()):
        return Subject(service=listing)
    if guide and (page := GuidePage.objects.live().public().filter(slug=guide).first()):
        return Subject(guide=page)
    try:
        return Subject(gone=signing.loads(named, salt=SALT))
    except signing.BadSignature:
        return Subject()
