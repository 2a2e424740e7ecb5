"""Read every text that the website stores about its ungoverned pages and library files."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any, NamedTuple
from urllib.parse import parse_qsl

from django.contrib.contenttypes.models import ContentType
from django.db import models
from django.utils import timezone
from modelcluster.models import get_all_child_relations
from taggit.models import Tag
from wagtail.admin.models import FormState
from wagtail.blocks import StreamValue
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.embeds.models import Embed
from wagtail.fields import StreamField
from wagtail.images.models import Image, Rendition
from wagtail.models import (
    CommentReply,
    ModelLogEntry,
    Page,
    PageLogEntry,
    Revision,
    TaskState,
    get_page_models,
)

from cms.models import FormerFilename, MissingPath, OldFile, OldPage
from governance.documents import attachments
from governance.documents.pages import GovernedPage
from localoffer.models import WebLink

PAGE = "page"
IMAGE = "image"
DOCUMENT = "document"
# The place of the rows that belong to no page or file.
OTHER = "website-0"
LIBRARIES: dict[str, Any] = {IMAGE: Image, DOCUMENT: Document}
_NOUNS = {PAGE: "page", IMAGE: "picture", DOCUMENT: "document"}
_TEXT_FIELDS = (models.CharField, models.TextField, models.JSONField, StreamField)


class _Table(NamedTuple):
    """Rows whose `owner` column holds the ID of a page or file of this `kind`."""

    rows: Any
    columns: tuple[str, ...]
    where: str = ""
    kind: str = ""
    owner: str = "pk"
    dated_by: str = ""
    is_disposable: bool = False


@dataclass(frozen=True, slots=True)
class StoredText:
    """One column of one row. A disposable row is deleted instead of being changed."""

    model: Any
    pk: Any
    column: str
    value: Any
    place: str
    where: str
    saved_on: date | None
    is_disposable: bool


def split_place(place: str) -> tuple[str, int]:
    kind, _, pk = place.partition("-")
    return kind, int(pk)


def is_website_place(place: str) -> bool:
    return place == OTHER or place.partition("-")[0] in _NOUNS


def describe_place(place: str) -> str:
    if place == OTHER:
        return "Other redirects, links, tags and previews"
    kind, pk = split_place(place)
    if kind == PAGE:
        if page := Page.objects.filter(pk=pk).first():
            return f"{page.draft_title} ({page.page_type_display_name.lower()})"
        entries = PageLogEntry.objects.filter(page_id=pk)
    else:
        if file := LIBRARIES[kind].objects.filter(pk=pk).first():
            return f"{file.title} ({_NOUNS[kind]})"
        entries = ModelLogEntry.objects.for_instance(LIBRARIES[kind](pk=pk))
    last = entries.order_by("timestamp").last()
    return f"{last.label if last else pk} (deleted {_NOUNS[kind]})"


def get_governed_places() -> set[str]:
    """Return the places that one officer cannot erase from: governed pages, even if deleted, and their files."""
    governed_types = [model for model in get_page_models() if issubclass(model, GovernedPage)]
    entries = PageLogEntry.objects.filter(content_type__in=_get_content_types(governed_types))
    places = {f"{PAGE}-{pk}" for pk in entries.values_list("page_id", flat=True)}
    for kind, model in LIBRARIES.items():
        places.update(f"{kind}-{pk}" for pk in attachments.get_ids_in_governed_pages(model))
    return places


def iter_stored_texts() -> Iterator[StoredText]:
    """Yield current text before history."""
    for table in (*_iter_page_tables(), *_iter_library_tables(), *_iter_other_tables()):
        model = table.rows.model
        names = dict.fromkeys(filter(None, ("pk", table.owner, table.dated_by, *table.columns)))
        for row in table.rows.order_by("-pk").values(*names).iterator(chunk_size=50):
            for column in table.columns:
                if value := _read_value(model, row[column]):
                    yield StoredText(
                        model=model,
                        pk=row["pk"],
                        column=column,
                        value=value,
                        place=_locate(table, row),
                        where=table.where or _describe_column(model, column),
                        saved_on=_get_date(row.get(table.dated_by)),
                        is_disposable=table.is_disposable,
                    )


def _read_value(model: Any, value: Any) -> Any:
    if isinstance(value, StreamValue):
        return value.get_prep_value()
    if model is FormState:
        return [text for _, text in parse_qsl(value)]
    return value


def _locate(table: _Table, row: Mapping[str, Any]) -> str:
    if table.kind and row[table.owner]:
        return f"{table.kind}-{row[table.owner]}"
    return OTHER


def _describe_column(model: Any, column: str) -> str:
    names = {"slug": "address", "file": "file name"}
    return names.get(column) or str(model._meta.get_field(column).verbose_name)


def _get_date(moment: datetime | None) -> date | None:
    return timezone.localdate(moment) if moment else None


def _get_content_types(types: list[Any]) -> list[ContentType]:
    return list(ContentType.objects.get_for_models(*types).values())


def _get_text_columns(model: Any) -> tuple[str, ...]:
    fields = model._meta.local_concrete_fields
    return tuple(field.name for field in fields if isinstance(field, _TEXT_FIELDS) and not field.choices)


def _iter_page_tables() -> Iterator[_Table]:
    types = [model for model in get_page_models() if not issubclass(model, GovernedPage)]
    content_types = _get_content_types(types)
    pages = Page.objects.not_type(GovernedPage)
    columns = ("title", "draft_title", "slug", "seo_title", "search_description")
    yield _Table(pages, columns, kind=PAGE, dated_by="last_published_at")
    relations = {}
    for model in types:
        if model is not Page:
            yield _Table(model._base_manager, _get_text_columns(model), kind=PAGE, dated_by="last_published_at")
        relations.update({child.related_model: child.field for child in get_all_child_relations(model)})
    for model, parent in relations.items():
        rows = model._base_manager.filter(**{f"{parent.name}__in": pages.values("pk")})
        yield _Table(rows, _get_text_columns(model), str(model._meta.verbose_name), PAGE, parent.attname)
    yield _Table(CommentReply.objects.filter(comment__page__in=pages), ("text",), "comment", PAGE, "comment__page")
    revisions = Revision.objects.filter(content_type__in=content_types)
    yield _Table(revisions, ("object_str", "content"), "saved version", PAGE, "object_id", "created_at")
    reviews = TaskState.objects.filter(revision__in=revisions)
    yield _Table(reviews, ("comment",), "approver’s comment", PAGE, "revision__object_id", "started_at")
    # The title of a governed page that still exists is found in its drafts.
    entries = PageLogEntry.objects.exclude(page_id__in=Page.objects.type(GovernedPage).values("pk"))
    yield _Table(entries, ("label", "data"), "page history", PAGE, "page_id", "timestamp")
    previews = FormState.objects.filter(content_type__in=content_types)
    yield _Table(previews, ("data",), "editor’s preview", PAGE, "object_id", "last_updated_at", is_disposable=True)
    imported_columns = ("title", "url", "aliases", "redirects", "links", "notes", "local_blocks")
    yield _Table(OldPage.objects, imported_columns, "import of the old website", PAGE, "page")


def _iter_library_tables() -> Iterator[_Table]:
    yield _Table(Image.objects, ("title", "description", "file"), kind=IMAGE, dated_by="created_at")
    yield _Table(Document.objects, ("title", "file"), kind=DOCUMENT, dated_by="created_at")
    yield _Table(Rendition.objects, ("file",), "resized copy", IMAGE, "image", is_disposable=True)
    yield _Table(FormerFilename.objects, ("filename",), "earlier file name", DOCUMENT, "document", is_disposable=True)
    columns = ("title", "url", "aliases", "redirects")
    for kind, model in LIBRARIES.items():
        entries = ModelLogEntry.objects.filter(content_type=ContentType.objects.get_for_model(model))
        yield _Table(entries, ("label", "data"), "history", kind, "object_id", "timestamp")
        imported = OldFile.objects.filter(is_image=kind == IMAGE)
        yield _Table(imported, columns, "import of the old website", kind, kind)


def _iter_other_tables() -> Iterator[_Table]:
    to_governed_page = models.Q(redirect_page__in=Page.objects.type(GovernedPage))
    columns = ("old_path", "redirect_link")
    redirects = Redirect.objects.exclude(to_governed_page)
    yield _Table(redirects, columns, "redirect", PAGE, "redirect_page", "created_at", is_disposable=True)
    yield _Table(Redirect.objects.filter(to_governed_page), columns, "redirect", is_disposable=True)
    entries = ModelLogEntry.objects.filter(content_type=ContentType.objects.get_for_model(Redirect))
    yield _Table(entries, ("label", "data"), "history of a redirect", dated_by="timestamp")
    yield _Table(MissingPath.objects, ("path",), "page not found", is_disposable=True)
    yield _Table(WebLink.objects, ("address",), "link check", is_disposable=True)
    yield _Table(Embed.objects, ("url", "title", "author_name"), "video details", is_disposable=True)
    yield _Table(Tag.objects, ("name",), "tag", is_disposable=True)
