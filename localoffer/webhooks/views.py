"""The public feed of listing changes, as paged Atom (RFC 4287, RFC 5005), newest first."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.conf import settings
from django.db.models import Exists, OuterRef, Q
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.feedgenerator import get_tag_uri
from django.views.decorators.http import require_safe

from localoffer.models import ChangeKind, ListingChange, Service
from localoffer.oruk.selectors import published_names
from localoffer.search.feeds import AUTHOR, Feed
from localoffer.webhooks.events import process_changes_for_request

PAGE_SIZE = 50
REMOVED_LISTING_TITLE = "A listing that is no longer here"


@require_safe
def changes_atom(request: HttpRequest) -> HttpResponse:
    """Serve a page of changes. An invalid `before` gives the newest page."""
    process_changes_for_request()
    cursor = request.GET.get("before", "")
    before = int(cursor) if cursor.isascii() and cursor.isdigit() and len(cursor) < 19 else None
    return HttpResponse(
        _render_feed(_get_changes_page(before=before), site=settings.SITE_URL, before=before),
        content_type="application/atom+xml; charset=utf-8",
        headers={"Cache-Control": "public, no-cache", "Access-Control-Allow-Origin": "*"},
    )


@dataclass(frozen=True, slots=True)
class Page:
    """A page of changes. `older` is the cursor for the next page, or 0 on the last."""

    changes: Sequence[ListingChange]
    older: int


def _get_changes_page(*, before: int | None) -> Page:
    """Return the newest changes with an ID below `before`. Listings that are not public have only their "gone"
    events.
    """
    visible = Q(kind=ChangeKind.GONE) | Exists(Service.objects.published().filter(pk=OuterRef("service_id")))
    queryset = ListingChange.objects.filter(visible).order_by("-pk")
    if before is not None:
        queryset = queryset.filter(pk__lt=before)
    changes = list(queryset[: PAGE_SIZE + 1])
    return Page(changes[:PAGE_SIZE], changes[PAGE_SIZE - 1].pk if len(changes) > PAGE_SIZE else 0)


class PagedFeed(Feed):
    """An Atom feed with paging links and a content element in each entry."""

    def add_root_elements(self, handler: Any) -> None:
        super().add_root_elements(handler)
        handler.addQuickElement("link", "", {"rel": "first", "href": self.feed["first"]})
        if self.feed["next"]:
            handler.addQuickElement("link", "", {"rel": "next", "href": self.feed["next"]})

    def add_item_elements(self, handler: Any, item: dict[str, Any]) -> None:
        super().add_item_elements(handler, item)
        handler.addQuickElement("content", item["content"], {"type": "text"})


def _render_feed(result: Page, *, site: str, before: int | None) -> str:
    """Render a page as Atom. Each entry's category is added, changed or gone."""
    first = site + reverse("localoffer:changes-atom")
    names = published_names({change.service_id for change in result.changes})
    atom = PagedFeed(
        title="Local Offer: what changed",
        link=site + "/local-offer/",
        feed_url=first + (f"?before={before}" if before else ""),
        feed_guid=first,
        description="",
        author_name=AUTHOR,
        language="en-gb",
        first=first,
        next=f"{first}?before={result.older}" if result.older else "",
    )
    for change in result.changes:
        name, href = names.get(
            change.service_id, (REMOVED_LISTING_TITLE, reverse("oruk:service", args=[change.service_id]))
        )
        atom.add_item(
            title=f"{change.get_kind_display()}: {name}",
            link=site + href,
            description="",
            content=str(change.service_id),
            unique_id=get_tag_uri(f"{first}/{change.pk}", None),
            updateddate=change.happened_at,
            categories=[change.kind],
        )
    return atom.writeString("utf-8")
