"""Search listings."""

from collections.abc import Iterator
from functools import cached_property
from typing import Any

from django.db.models import CharField, Q, QuerySet, TextField, UUIDField
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.http import urlencode

from cms.find.base import Hit, TableSource
from cms.find.query import Term, remove_notices
from localoffer.listing_fields import FIELDS
from localoffer.models import (
    Contact,
    Location,
    Organization,
    Phone,
    Service,
    ServiceAnswer,
    ServiceAtLocation,
)
from localoffer.models.services.listing import IS_PUBLISHED
from localoffer.privacy import masking

_RELATED_FIELDS: dict[Any, tuple[str, ...]] = {
    Organization: ("name",),
    ServiceAnswer: ("answer",),
    Phone: ("number",),
    Contact: ("name", "email", "phone"),
    ServiceAtLocation: ("description",),
    Location: ("name", "address_1", "postal_code"),
}


def _list_text_fields() -> tuple[str, ...]:
    names = []
    for field in FIELDS:
        is_text = isinstance(field.model_field, CharField | TextField) and not field.model_field.choices
        if is_text and field.name != "name":
            names.append(field.name)
    return tuple(names)


def _select(model: Any, term: Term) -> QuerySet[Any]:
    rows: QuerySet[Any] = model.objects.filter(term.build_filter(_RELATED_FIELDS[model]))
    return rows


class ListingSource(TableSource):
    """Editors search every listing in full. Others search what the public reads."""

    name_fields = ("name",)
    text_fields = _list_text_fields()

    @cached_property
    def can_edit(self) -> bool:
        return bool(self.user.has_perm("localoffer.change_service"))

    def get_queryset(self) -> QuerySet[Service]:
        # A slug never has masked text, which a name can.
        listings = Service.objects.unmerged().order_by("slug")
        if not self.can_edit:
            return listings.published().with_secrets().prefetch_related("answers", "places__phones")
        return listings.select_related("organization").prefetch_related(
            "answers", "phones", "contacts", "places__location", "places__phones", "places__contacts"
        )

    def filter_by_text(self, term: Term) -> Q:
        condition = super().filter_by_text(term) | Q(organization__in=_select(Organization, term))
        for model in (ServiceAnswer, ServiceAtLocation):
            condition |= Q(pk__in=_select(model, term).values("service"))
        listing = Coalesce("service", "service_at_location__service", output_field=UUIDField())
        for part in (Phone, Contact):
            condition |= Q(pk__in=_select(part, term).annotate(listing=listing).values("listing"))
        return condition | Q(pk__in=_select(Location, term).values("services__service"))

    def build_hit(self, row: Service) -> Hit:
        if self.can_edit:
            notices = []
            url = reverse("service:edit", args=[row.pk])
        else:
            notices = [secret.instead for secret in masking.secrets(row)]
            row = masking.masked(row)
            url = row.get_absolute_url()
        texts = [getattr(row, field) for field in self.text_fields]
        for related in self._iter_related(row):
            texts += [getattr(related, field) for field in _RELATED_FIELDS[type(related)]]
        return Hit(
            title=row.name,
            url=url,
            name=remove_notices(row.name, notices),
            texts=[remove_notices(text, notices) for text in texts],
            details=[str(row.organization or ""), row.public_status],
        )

    def _iter_related(self, listing: Service) -> Iterator[Any]:
        if listing.organization:
            yield listing.organization
        yield from listing.answers.all()
        yield from listing.phones.all()
        yield from listing.contacts.all()
        for place in listing.places.all():
            yield place
            yield from place.phones.all()
            yield from place.contacts.all()
            if self.can_edit or not place.location.mask_exact_address:
                yield place.location


class UnpublishedListingSource(TableSource):
    """Moderators and auditors can see an unpublished listing only as a row in the list of listings."""

    name_fields = ("name",)

    def is_available(self) -> bool:
        return self.user.has_perm("localoffer.view_service") and not self.user.has_perm("localoffer.change_service")

    def get_queryset(self) -> QuerySet[Service]:
        return Service.objects.unmerged().exclude(IS_PUBLISHED)

    def build_hit(self, row: Service) -> Hit:
        url = f"{reverse('service:index')}?{urlencode({'q': row.name})}"
        return Hit(title=row.name, url=url, name=row.name, details=[row.public_status])
