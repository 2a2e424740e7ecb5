"""Work out which record a stored row belongs to, even after a merge or deletion."""

from collections import defaultdict
from collections.abc import Mapping
from functools import cached_property
from typing import Any
from uuid import UUID

from django.apps import apps
from django.contrib.contenttypes.models import ContentType
from django.utils.text import capfirst
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.models import ModelLogEntry, Page, PageLogEntry

from governance.documents import attachments
from governance.privacy.erasure.cells import Cell, get_current_model
from governance.privacy.erasure.mentions import Record
from localoffer.models import (
    AnnualReport,
    Comment,
    Location,
    Organization,
    Patch,
    PlanRow,
    RowKind,
    Service,
    ServiceAtLocation,
)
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
_DIRECTORY_LABEL = "listing, organisation or venue "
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


def is_directory_place(place: str) -> bool:
    return place.count("-") == str(UUID(int=0)).count("-")


def to_subject(place: str) -> str:
    """Return the reference that subject access results show, such as `page:3`."""
    if is_directory_place(place):
        return f"directory:{place}"
    if place.startswith("upload-"):
        return f"upload:{place}"
    model, pk = split_place(place)
    return f"{model._meta.model_name}:{pk or 'all'}"


def to_label(place: str) -> str:
    """Return the words by which the site's history names a place."""
    if is_directory_place(place):
        return f"{_DIRECTORY_LABEL}{place}"
    model, pk = split_place(place)
    return f"{get_noun(model)} {pk}" if pk else str(model._meta.verbose_name_plural).lower()


class Places:
    """A place is the ID of a listing, organisation or venue, or else a key from `get_place()`.

    Merged listings are one place.
    """

    def __init__(self) -> None:
        self._labels: dict[str, tuple[str, str]] = {}
        self._records: dict[str, Record] = {}
        self._imported: set[tuple[Any, str]] = set()
        additions = PlanRow.objects.filter(kind=RowKind.ADD).exclude(service_id=None)
        for pk, name, source in additions.values_list("service_id", "name", "plan__source__name"):
            self._add(pk, (name, "Listing in an import"), source)
        owners: dict[str, Any] = {"listing": Service, "organisation": Organization, "venue": Location}
        for noun, model in owners.items():
            for pk, name, source in model.history.order_by("history_id").values_list("id", "name", "source"):
                self._add(pk, (name, f"Deleted {noun}"), source)
            for pk, name, source in model.objects.values_list("pk", "name", "source"):
                self._add(pk, (name, noun.capitalize()), source)
        venues = dict(ServiceAtLocation.history.values_list("id", "service_id"))
        venues.update(ServiceAtLocation.objects.values_list("pk", "service_id"))
        self._listings: dict[str, dict[Any, Any]] = {
            "service_at_location_id": venues,
            "patch_id": dict(Patch.objects.values_list("pk", "service_id")),
        }

    def _add(self, pk: Any, label: tuple[str, str], source: str) -> None:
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
        """A family's comment is a place of its own, and not part of the listing that it is about."""
        if cell.model is Comment:
            return get_place(Comment, cell.row.pk)
        return self.locate(cell.model, vars(cell.row))

    @cached_property
    def governed(self) -> set[str]:
        """The pictures and files of strategies and plans, which one officer cannot change."""
        return {
            get_place(model, pk) for model in (Image, Document) for pk in attachments.get_ids_in_governed_pages(model)
        }

    def get_record(self, place: str) -> Record:
        if place not in self._records:
            self._records[place] = self._describe_listing(place) if place in self._labels else _describe(place)
        return self._records[place]

    def find_labelled(self, label: str) -> Record:
        """Return the record that `to_label()` named, or just the label if that is not one record."""
        noun, _, key = label.rpartition(" ")
        if key in self._labels:
            return self.get_record(key)
        models = [model for model in (Page, *apps.get_models()) if get_noun(model) == noun]
        return self.get_record(get_place(models[0], key)) if models and key.isdecimal() else Record("", label, "")

    def _describe_listing(self, place: str) -> Record:
        listing = Service.objects.published().filter(pk=place).first()
        sources = " and ".join(sorted(self.sources[place]))
        note = f"Imported from {sources}. Ask for the name to be removed there too." if sources else ""
        return Record(place, *self._labels[place], listing.get_absolute_url() if listing else "", note)


def _describe(place: str) -> Record:
    """The link is to the public page, because the officers cannot open the editors' screens."""
    model, pk = split_place(place)
    noun = get_noun(model)
    if not pk:
        return Record(place, capfirst(model._meta.verbose_name_plural), capfirst(noun))
    row = model._base_manager.filter(pk=pk).first()
    if isinstance(row, Page):
        return Record(place, row.draft_title, capfirst(row.page_type_display_name), row.url if row.live else "")
    if row:
        return Record(place, str(row), capfirst(noun), row.get_absolute_url() if model is AnnualReport else "")
    if model is Page:
        entries = PageLogEntry.objects.filter(page_id=pk)
    else:
        entries = ModelLogEntry.objects.for_instance(model(pk=pk))
    last = entries.order_by("timestamp").last()
    return Record(place, last.label if last else str(pk), f"Deleted {noun}")
