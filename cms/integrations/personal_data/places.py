"""Work out which record a stored row belongs to, even after a merge or deletion. An officer ticks whole records."""

from collections import defaultdict
from collections.abc import Mapping
from functools import cached_property
from typing import Any
from uuid import UUID

from django.apps import apps
from django.contrib.contenttypes.models import ContentType
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.models import Comment, CommentReply, ModelLogEntry, Page, PageLogEntry, Revision, get_page_models

from cms.integrations.personal_data.registry import Cell, get_current_model
from cms.integrations.personal_data.rules import Action, is_governed_type
from governance.documents import attachments
from localoffer.models import Location, Organization, Patch, PlanRow, RowKind, Service, ServiceAtLocation
from localoffer.models.services.merge import get_current_listing_id

_OWNER_COLUMNS = (
    "service_id",
    "service_at_location_id",
    "patch_id",
    "kept_id",
    "id",
    "location_id",
    "organization_id",
    "object_id",
)
# A row that has one of these belongs with the row that it refers to.
_PARENT_FIELDS = ("page", "redirect_page", "image", "document", "comment", "revision")
# Two officers erase these with the governed page that they belong to.
_GOVERNED_PARTS = (Revision, PageLogEntry, ModelLogEntry, Comment, CommentReply)
_NOUNS = {Page: "page", Image: "picture"}


def get_place(model: Any, pk: Any) -> str:
    """Return the place of a record outside the directory. It never holds text, because erasures log it."""
    model = Page if issubclass(model, Page) else model
    return f"{model._meta.label_lower.replace('.', '-')}-{pk if str(pk).isdecimal() else 0}"


def split_place(place: str) -> tuple[Any, int]:
    """Return the model and ID of a place outside the directory. An ID of 0 stands for any of the model's rows."""
    app_label, model_name, pk = place.split("-")
    return apps.get_model(app_label, model_name), int(pk)


def get_noun(model: Any) -> str:
    return _NOUNS.get(model) or str(model._meta.verbose_name).lower()


class Places:
    """A place is the ID of a listing, organisation or venue, or else a key from `get_place()`.

    Merged listings are one place.
    """

    def __init__(self) -> None:
        self._labels: dict[str, str] = {}
        self._imported: set[tuple[Any, str]] = set()
        additions = PlanRow.objects.filter(kind=RowKind.ADD).exclude(service_id=None)
        for pk, name, source in additions.values_list("service_id", "name", "plan__source__name"):
            self._add(pk, f"{name} (in an import)", source)
        owners: dict[str, Any] = {"listing": Service, "organisation": Organization, "venue": Location}
        for noun, model in owners.items():
            for pk, name, source in model.history.order_by("history_id").values_list("id", "name", "source"):
                self._add(pk, f"{name} (deleted {noun})", source)
            for pk, name, source in model.objects.values_list("pk", "name", "source"):
                self._add(pk, f"{name} ({noun})", source)
        venues = dict(ServiceAtLocation.history.values_list("id", "service_id"))
        venues.update(ServiceAtLocation.objects.values_list("pk", "service_id"))
        self._listings: dict[str, dict[Any, Any]] = {
            "service_at_location_id": venues,
            "patch_id": dict(Patch.objects.values_list("pk", "service_id")),
        }

    def _add(self, pk: Any, label: str, source: str) -> None:
        self._labels[str(pk)] = label
        if source:
            self._imported.add((pk, source))

    @cached_property
    def sources(self) -> dict[str, set[str]]:
        """The names of the sources that each place is imported from."""
        sources = defaultdict(set)
        for pk, source in self._imported:
            sources[str(get_current_listing_id(pk))].add(source)
        return sources

    def is_in_directory(self, place: str) -> bool:
        return place in self._labels

    def locate(self, model: Any, row: Mapping[str, Any]) -> str:
        """Return the place of a row, given as a mapping from its columns to their values."""
        for column in _OWNER_COLUMNS:
            key = row.get(column)
            if column in self._listings:
                key = self._listings[column].get(key)
            if str(key) in self._labels:
                return str(get_current_listing_id(UUID(str(key))))
        model = get_current_model(model)
        if row.get("object_id") and row.get("content_type_id"):
            about = ContentType.objects.get_for_id(row["content_type_id"]).model_class()
            return get_place(about or model, row["object_id"])
        return self._locate_parent(model, row) or get_place(model, row.get("id"))

    def _locate_parent(self, model: Any, row: Mapping[str, Any]) -> str:
        for field in model._meta.concrete_fields:
            if field.name in _PARENT_FIELDS and field.is_relation and row.get(field.attname):
                parent = field.related_model
                if issubclass(parent, Page | Image | Document):
                    return "" if issubclass(model, Page) else get_place(parent, row[field.attname])
                if model._meta.app_label == "wagtailcore" and model is not PageLogEntry:
                    return self.locate(parent, vars(parent._base_manager.get(pk=row[field.attname])))
        return ""

    def locate_cell(self, cell: Cell) -> str:
        """A row that only refers to a governed page is its own place. Rows to delete are grouped by model."""
        place = self.locate(cell.model, vars(cell.row))
        own_place = get_place(cell.model, getattr(cell.row, "id", 0))
        if place in self.governed and cell.model not in _GOVERNED_PARTS:
            place = own_place
        return get_place(cell.model, 0) if place == own_place and cell.rule.action is Action.DELETE else place

    @cached_property
    def governed(self) -> set[str]:
        """The places that one officer cannot erase from: governed pages, even if deleted, and their files."""
        types = list(filter(is_governed_type, get_page_models()))
        entries = PageLogEntry.objects.filter(content_type__in=ContentType.objects.get_for_models(*types).values())
        places = {get_place(Page, pk) for pk in entries.values_list("page_id", flat=True)}
        for model in (Image, Document):
            places.update(get_place(model, pk) for pk in attachments.get_ids_in_governed_pages(model))
        return places

    def describe(self, place: str) -> str:
        if self.is_in_directory(place):
            return self._labels[place]
        model, pk = split_place(place)
        if not pk:
            return str(model._meta.verbose_name_plural).capitalize()
        row = model._base_manager.filter(pk=pk).first()
        if isinstance(row, Page):
            return f"{row.draft_title} ({row.page_type_display_name.lower()})"
        if row:
            return f"{row} ({get_noun(model)})"
        if model is Page:
            entries = PageLogEntry.objects.filter(page_id=pk)
        else:
            entries = ModelLogEntry.objects.for_instance(model(pk=pk))
        last = entries.order_by("timestamp").last()
        return f"{last.label if last else pk} (deleted {get_noun(model)})"
