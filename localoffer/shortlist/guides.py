"""Load and present the guides on a list."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import ClassVar
from uuid import UUID

import nh3
from django.conf import settings
from markupsafe import Markup

from localoffer.models import GuidePage

# Pictures, videos, documents and live listings or figures need a connection.
_OFFLINE_BLOCKS = frozenset(
    {"heading", "paragraph", "callout", "steps", "quote", "table", "accordion", "easy_read", "shared_contact"}
)
_OFFLINE_TAGS = {"h2", "h3", "h4", "p", "div", "br", "b", "strong", "ul", "ol", "li", "table", "caption", "tr", "th", "td"}  # fmt: skip


@dataclass(frozen=True, slots=True)
class SavedGuide:
    """A saved guide. It has the same names as `SavedListing` for what they share."""

    is_closed: ClassVar[bool] = False

    id: str
    name: str
    href: str
    kind: str
    kind_name: str
    is_about_danger: bool
    guide: GuidePage

    @property
    def full_url(self) -> str:
        return f"{settings.SITE_URL}{self.href}"

    @property
    def review_warning(self) -> str:
        return self.guide.review_warning

    @property
    def offline_html(self) -> Markup:
        """The guide's text, without its links or the IDs that would clash with another guide's."""
        html = "".join(block.render() for block in self.guide.body if block.block_type in _OFFLINE_BLOCKS)
        return Markup(nh3.clean(html, tags=_OFFLINE_TAGS))  # noqa: S704 (sanitised)


def load_guides(ids: Iterable[UUID]) -> dict[UUID, SavedGuide]:
    """Return the public guides that have these list IDs."""
    pks = list(filter(None, map(GuidePage.get_pk_from_list_id, ids)))
    guides = GuidePage.objects.live().public().filter(pk__in=pks).select_related("locale") if pks else ()
    return {
        guide.list_id: SavedGuide(
            id=str(guide.list_id),
            name=guide.title,
            href=guide.address,
            kind=guide.kind,
            kind_name=guide.get_kind_display(),
            is_about_danger=guide.needs_quick_exit,
            guide=guide,
        )
        for guide in guides
    }
