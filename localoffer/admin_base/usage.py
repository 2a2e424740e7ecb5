"""Where an organisation, a place or a term is used. Wagtail keeps an index of references that knows nothing of what is
written in bulk, as imports do: which listings use something, and what is part of a term, is read from the records."""

from collections.abc import Callable, Mapping
from typing import Any

from django.contrib.contenttypes.models import ContentType
from django.db import DEFAULT_DB_ALIAS
from django.db.models import QuerySet
from django.db.models.deletion import Collector, ProtectedError
from django.utils.functional import cached_property
from django.utils.text import capfirst
from wagtail.admin.ui.components import MediaContainer
from wagtail.admin.ui.side_panels import StatusSidePanel
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic
from wagtail.models import ReferenceIndex

from localoffer.models import Location, Organization, Service, Term


def _users_of_term(used: Term) -> tuple[QuerySet[Any], ...]:
    """What is about it, where one gets in by it, and what is part of it; listings say languages by their codes."""
    about = Service.objects.filter(terms__term=used)
    if used.vocabulary.code == "language":
        about = Service.objects.filter(languages__code=used.code).distinct()
    return about, Location.objects.filter(accessibility__point=used).distinct(), Term.objects.filter(parent=used)


USERS_OF: Mapping[type, Callable[[Any], tuple[QuerySet[Any], ...]]] = {
    Organization: lambda used: (Service.objects.filter(organization=used),),
    Location: lambda used: (Service.objects.filter(places__location=used).distinct(),),
    Term: _users_of_term,
}


class Uses:
    """What uses a record: its listings, places and parts first, then the rest as the index has it. Wagtail's screens page through
    it as through their own `ReferenceGroups`."""

    def __init__(self, used: Any) -> None:
        self.used = used
        self.read = [found.order_by("name", "pk") for found in USERS_OF[type(used)](used)]
        known = ContentType.objects.get_for_models(*(found.model for found in self.read)).values()
        rest = ReferenceIndex.get_references_to(used).exclude(base_content_type__in=known)
        self.rest = rest.group_by_source_object()

    def __bool__(self) -> bool:
        """Always: also what is used nowhere is asked whether it is protected."""
        return True

    def __len__(self) -> int:
        return sum(found.count() for found in self.read) + len(self.rest)

    def count(self) -> int:
        return len(self)

    def __getitem__(self, part: slice) -> list[tuple[Any, tuple[()]]]:
        rows: list[Any] = []
        start, stop = part.start, part.stop
        for found in self.read:
            rows += found[max(start, 0) : max(stop, 0)]
            start, stop = start - found.count(), stop - found.count()
        rows += (source for source, _ in self.rest[max(start, 0) : max(stop, 0)])
        return [(each, ()) for each in rows]

    @property
    def is_protected(self) -> bool:
        """Whether it cannot be deleted as long as it is used."""
        if any(found.exists() for found in self.read):
            return True
        try:
            Collector(using=DEFAULT_DB_ALIAS).collect([self.used])
        except ProtectedError:
            return True
        return False


class UsageView(generic.UsageView):
    """What uses it, each with the way to it."""

    def get_queryset(self) -> Uses:
        return Uses(self.object)

    @cached_property
    def columns(self) -> list[Column]:
        kind = Column("kind", label="Type", accessor=lambda row: capfirst(row["object"]._meta.verbose_name))
        return [super().columns[0], kind]


class DeleteView(generic.DeleteView):
    """Deletes nothing that is used."""

    def get_usage(self) -> Uses:
        return Uses(self.object)


class UsedStatusPanel(StatusSidePanel):
    def get_usage_context(self) -> dict[str, Any]:
        return super().get_usage_context() | {"usage_count": len(Uses(self.object))}


class UsedEditView(generic.EditView):
    """A form that says beside it how often the record is used."""

    def get_side_panels(self) -> MediaContainer:
        status = UsedStatusPanel(
            self.object,
            self.request,
            usage_url=self.get_usage_url(),
            history_url=self.get_history_url(),
            last_updated_info=self.get_last_updated_info(),
        )
        return MediaContainer([status])
