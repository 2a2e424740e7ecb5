"""Search pages: the draft and live text of those that the user may edit, and the live text of other public pages."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from django.urls import reverse
from wagtail.fields import RichTextField
from wagtail.models import Page, Revision

from cms.find.base import Hit, Source
from cms.find.query import Query, strip_markup
from governance.core.redaction.permissions import redactor_for
from governance.documents.pages import GovernedPage
from governance.documents.permissions import PagePolicy
from localoffer.models import GlossaryEntry
from signpost.blocks.live import LiveBlock
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import filter_public
from signpost.pages.base import get_option, get_rich_fields

_PLAIN_FIELDS = ("heading", "search_description")
# The keys in a block's stored data that hold settings instead of text.
_SETTING_KEYS = frozenset({"id", "type", "style", "illustration", "url"})


@dataclass(frozen=True, slots=True)
class _PageHits:
    pk: int
    for_editor: Hit
    for_public: Hit | None


class PageSource(Source):
    def iter_hits(self, query: Query) -> Iterator[Hit]:
        permitted = PagePolicy().instances_user_has_permission_for(self.user, "change")
        editable = set(permitted.values_list("pk", flat=True)) - redactor_for(self.user).rights.pages
        for page in _read_pages():
            if page.pk in editable:
                yield page.for_editor
            elif page.for_public:
                yield page.for_public


@cache_until_changed
def _read_pages() -> list[_PageHits]:
    """Read every page, because the database cannot tell a block's text from the JSON and HTML around it."""
    pages = Page.objects.filter(depth__gt=1, alias_of=None).order_by("path")
    public = filter_public(pages).not_type(GovernedPage)
    public_ids = set(public.values_list("pk", flat=True))
    changed = pages.filter(has_unpublished_changes=True)
    drafts = Revision.objects.filter(pk__in=changed.values("latest_revision")).in_bulk()
    entries = defaultdict(list)
    for entry in GlossaryEntry.objects.all():
        entries[entry.page_id].append(vars(entry))

    hits = []
    for page in pages.specific():
        revision = drafts.get(page.latest_revision_id)
        if isinstance(page, GovernedPage) and page.live and revision is None:
            continue  # Its approved text is found as a strategy.
        saved = list(_iter_texts(page, vars(page) | {"entries": entries[page.pk]}))
        for_public = _build_public_hit(page, saved) if page.pk in public_ids else None
        hits.append(_PageHits(page.pk, _build_editor_hit(page, saved, revision), for_public))
    return hits


def _build_public_hit(page: Page, texts: list[str]) -> Hit | None:
    url = page.get_url()
    if url is None:
        return None
    return Hit(title=page.title, url=url, name=page.title, texts=texts, details=[page.get_verbose_name()])


def _build_editor_hit(page: Page, saved: list[str], draft: Revision | None) -> Hit:
    texts = saved
    if draft:
        texts = list(_iter_texts(page, draft.content))
        if page.live:
            texts += [*saved, page.title]
    return Hit(
        title=page.draft_title,
        url=reverse("wagtailadmin_pages:edit", args=[page.pk]),
        name=page.draft_title,
        texts=list(dict.fromkeys(texts)),
        details=[page.get_verbose_name(), _describe_status(page)],
    )


def _describe_status(page: Page) -> str:
    """Wagtail's `status_string` runs queries for each page."""
    if not page.live:
        return "Not published"
    return "Live, with a draft" if page.has_unpublished_changes else "Live"


def _iter_texts(page: Page, values: Mapping[str, Any]) -> Iterator[str]:
    """Yield the text in the values of a page or revision, without loading the images and pages that it refers to."""
    for name in (get_option(type(page), "summary_field"), *_PLAIN_FIELDS):
        if values.get(name):
            yield values[name]
    for entry in values.get("entries", ()):
        yield f"{entry['term']}: {entry['definition']}"
    for field in get_rich_fields(page):
        if isinstance(field, RichTextField):
            yield strip_markup(values.get(field.name) or "")
            continue
        for data in field.to_python(values.get(field.name)).raw_data:
            block = field.stream_block.child_blocks.get(data["type"])
            if getattr(block, "search_index", True) and not isinstance(block, LiveBlock):
                yield strip_markup(" ".join(_iter_block_strings(data["value"])))


def _iter_block_strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, list):
        for item in value:
            yield from _iter_block_strings(item)
    elif isinstance(value, dict):
        for key, item in value.items():
            if key not in _SETTING_KEYS:
                yield from _iter_block_strings(item)
