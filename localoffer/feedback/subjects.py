"""The subject of a comment: a listing, a guide, another page or the whole Local Offer.

A page's name never comes from the URL, because it may be published.
"""

from dataclasses import dataclass

from django.core import signing
from django.urls import Resolver404, ResolverMatch, resolve
from wagtail.models import Page

from localoffer.models import GuidePage, Service
from localoffer.privacy.masking import get_text_masker
from signpost.caching.page_tree import filter_public
from signpost.caching.sites import get_home_page
from signpost.pages.base import BasePage

VIEW_NAMES = {
    "localoffer:search": "Search",
    "localoffer:whats-on": "What’s on",
    "localoffer:places-to-go": "Places to go",
    "localoffer:schools": "Find a school or college",
    "localoffer:waiting-times": "Waiting times",
    "localoffer:my-list": "My list",
    "localoffer:print-pack": "Print packs",
    "localoffer:coverage": "What the Local Offer covers",
    "localoffer:short-breaks-statement": "Short breaks statement",
    "you-said-we-did": "You said, we did",
}
SECTION_NAMES = {
    "/local-offer/comments/": "You said, we did",
    "/local-offer/annual-report/": "Annual reports",
    "/local-offer/providers/": "Manage your listings",
    "/local-offer/topics/": "Topics",
    "/local-offer/glossary/": "Glossary",
    "/local-offer/young-people/": "Young people",
    "/strategies/": "Strategies and plans",
    "/decisions/": "Decisions",
    "/bodies/": "Committees and boards",
    "/meetings/": "Meetings",
    "/forward-plan/": "Forward plan",
    "/have-your-say/": "Have your say",
    "/plan/": "Our plan",
    "/workshops/": "Workshops",
    "/scrutiny/": "Scrutiny",
}
WHOLE_OFFER = "The whole Local Offer"
MAX_PATH_LENGTH = 500
SALT = "localoffer.comment-subject"


@dataclass(frozen=True, slots=True)
class Subject:
    """The subject of a comment. With no field set, it is the whole Local Offer.

    `gone` is the name of a listing or guide that was removed after the form was opened. `page_name` and
    `page_path` identify any other page.
    """

    service: Service | None = None  # fetched with `with_secrets()`
    guide: GuidePage | None = None
    gone: str = ""
    page_name: str = ""
    page_path: str = ""

    @property
    def name(self) -> str:
        if self.service is not None:
            return get_text_masker(self.service)(self.service.name)
        return str(self.guide) if self.guide is not None else self.page_name or self.gone or WHOLE_OFFER

    @property
    def address(self) -> str:
        if self.service is not None:
            return self.service.get_absolute_url()
        return self.guide.address if self.guide is not None else self.page_path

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
        if self.page_path:
            return {"page": self.page_path} | named
        return {"guide": self.guide.slug} | named if self.guide is not None else named


def get_subject(*, service: str = "", guide: str = "", page: str = "", named: str = "") -> Subject:
    """Return the public listing or guide with this slug, or the page at the path `page`. Fall back to the signed
    name, then the whole Local Offer.
    """
    service, guide = (slug.replace("\x00", "") for slug in (service, guide))  # PostgreSQL rejects NUL
    if service and (listing := Service.objects.published().with_secrets().at_slug(service).first()):
        return Subject(service=listing)
    if guide and (guide_page := GuidePage.objects.in_english().live().public().filter(slug=guide).first()):
        return Subject(guide=guide_page)
    if subject := _find_by_path(page):
        return subject
    try:
        return Subject(gone=signing.loads(named, salt=SALT))
    except signing.BadSignature:
        return Subject()


def _find_by_path(path: str) -> Subject | None:
    if not path.startswith("/") or len(path) > MAX_PATH_LENGTH or "\x00" in path:
        return None
    try:
        match = resolve(path)
    except Resolver404:
        return None
    if match.view_name == "localoffer:service":
        return get_subject(service=match.kwargs["slug"])
    if page := find_public_page(path):
        if isinstance(page, GuidePage):
            return Subject(guide=page)
        return Subject(page_name=page.title, page_path=page.get_url() or "/")
    name, known_path = _name_view(match, path)
    return Subject(page_name=name, page_path=known_path) if name else None


def find_public_page(path: str) -> Page | None:
    """Return the public Wagtail page at `path`. Governed pages are excluded because their titles may be unapproved."""
    pages = filter_public(Page.objects.filter(url_path=get_home_page().url_path + path.lstrip("/")))
    page = pages.specific().first()
    return page if isinstance(page, BasePage) else None


def _name_view(match: ResolverMatch, path: str) -> tuple[str, str]:
    """Return the name and path of a known view, or else of its section. Both are empty if neither is known."""
    if match.view_name in VIEW_NAMES:
        return VIEW_NAMES[match.view_name], path
    return next(((name, prefix) for prefix, name in SECTION_NAMES.items() if path.startswith(prefix)), ("", ""))
