"""Hears of every saved, deleted, published or moved record and notes what search must look at again, in
the same transaction. Bulk writers (imports) send no signals and note their rows themselves."""

from collections.abc import Callable, Iterable
from typing import Any

from django.db.models import F, Model, Q, QuerySet
from django.db.models.functions import Coalesce
from django.db.models.signals import post_delete, post_save, pre_delete, pre_save
from wagtail.signals import page_published, page_unpublished, post_page_move

from localoffer.listings.change_log import SERVICE, record_changes
from localoffer.models import (
    AccessFact,
    BankHoliday,
    Contact,
    CostOption,
    GuidePage,
    GuideTerm,
    Language,
    Location,
    Organization,
    Phone,
    Schedule,
    SchoolTerm,
    Season,
    Service,
    ServiceAnswer,
    ServiceArea,
    ServiceAtLocation,
    ServiceTerm,
    Term,
)
from localoffer.models.base import pre_batch_delete
from localoffer.privacy.actions import (
    redact_comments,
    retain_former_address,
    redact_former_contacts,
    redact_location,
    retain_vacated_location,
)
from localoffer.search.documents import GUIDE
from search.indexing import outbox

OF_A_SERVICE: tuple[type[Model], ...] = (ServiceTerm, ServiceAnswer, Language, ServiceArea)
OF_A_SERVICE_OR_PLACE: tuple[type[Model], ...] = (Schedule, CostOption, Contact, Phone)


def connect() -> None:
    """Start to hear."""
    receivers: list[tuple[type[Model], Callable[..., None]]] = [
        (Service, _service),
        (Organization, _organisation),
        (Location, _location),
        (ServiceAtLocation, _place),
        (AccessFact, _access_fact),
        (Term, _term),
        (GuidePage, _guide),
        (GuideTerm, _guide_term),
        (SchoolTerm, _school_calendar),
        (BankHoliday, _school_calendar),
        *((model, _of_a_service) for model in OF_A_SERVICE),
        *((model, _part) for model in OF_A_SERVICE_OR_PLACE),
    ]
    for model, receiver in receivers:
        post_save.connect(receiver, sender=model, dispatch_uid=f"search hears of {model.__name__} saved")
        post_delete.connect(receiver, sender=model, dispatch_uid=f"search hears of {model.__name__} deleted")
    pre_batch_delete.connect(_services_left, sender=Service, dispatch_uid="masking hears of listings about to be deleted")
    pre_batch_delete.connect(_locations_left, sender=Location, dispatch_uid="masking hears of places about to be deleted")
    pre_save.connect(_location_changed, sender=Location, dispatch_uid="masking hears of an address about to change")
    pre_batch_delete.connect(_contacts_left, sender=Contact, dispatch_uid="masking hears of contacts about to be deleted")
    pre_save.connect(_contact_changed, sender=Contact, dispatch_uid="masking hears of a contact about to change")
    pre_delete.connect(_place_left, sender=ServiceAtLocation, dispatch_uid="masking hears of a place about to be left")
    pre_delete.connect(
        _contact_left, sender=Contact, dispatch_uid="masking hears of a contact about to go with its place"
    )
    pre_save.connect(_place_changed, sender=ServiceAtLocation, dispatch_uid="masking hears of a place about to change")
    for signal in (page_published, page_unpublished, post_page_move):
        signal.connect(_page, dispatch_uid=f"search hears of a page {id(signal)}")
    # Wagtail's own signal of a new address comes after the commit, when a crash would lose it.
    pre_save.connect(_guide_before, sender=GuidePage, dispatch_uid="search hears of a guide about to be saved")


def _note(services: Iterable[Any]) -> None:
    record_changes(key for key in services if key)


def _service(instance: Service, **kwargs: Any) -> None:
    _note([instance.pk])


def _services_left(keys: set[Any], **kwargs: Any) -> None:
    redact_comments(keys)
    of_them = Q(service__in=keys) | Q(service_at_location__service__in=keys)
    redact_former_contacts(Contact.objects.filter(of_them), leaving=keys)


def _contacts_left(keys: set[Any], **kwargs: Any) -> None:
    redact_former_contacts(Contact.objects.filter(pk__in=keys))


def _contact_changed(instance: Contact, **kwargs: Any) -> None:
    redact_former_contacts(Contact.objects.filter(pk=instance.pk), now={instance.pk: instance})


def _locations_left(keys: set[Any], **kwargs: Any) -> None:
    for place in Location.objects.secret().filter(pk__in=keys).select_related("organization"):
        redact_location(place)


def _location_changed(instance: Location, **kwargs: Any) -> None:
    for before in Location.objects.secret().filter(pk=instance.pk):
        retain_former_address(before, instance)


def _of_a_service(instance: Any, **kwargs: Any) -> None:
    _note([instance.service_id])


def _place(instance: ServiceAtLocation, **kwargs: Any) -> None:
    _note([instance.service_id])
    _note_who_may_tell(instance.location)


def _contact_left(instance: Contact, origin: Any, **kwargs: Any) -> None:
    if not _deletes(origin, Service, Contact):
        redact_former_contacts([instance])


def _deletes(origin: Any, *among: type[Model]) -> bool:
    """Whether what somebody deleted, a record or those of a query, is `among` these."""
    return getattr(origin, "model", type(origin)) in among


def _place_left(instance: ServiceAtLocation, origin: Any, **kwargs: Any) -> None:
    for left in _at_secret_places().filter(pk=instance.pk):
        # Where there is no organisation, no words stay that could tell.
        if left.service.organization_id or not _deletes(origin, Service):
            retain_vacated_location(left.location, left_by=left.service)


def _place_changed(instance: ServiceAtLocation, **kwargs: Any) -> None:
    for left in _at_secret_places().filter(pk=instance.pk).exclude(location=instance.location_id):
        retain_vacated_location(left.location, left_by=left.service)


def _at_secret_places() -> QuerySet[ServiceAtLocation]:
    return ServiceAtLocation.objects.filter(location__mask_exact_address=True).select_related("location", "service")


def _note_who_may_tell(location: Location) -> None:
    """Where an address is kept secret, all listings of the organisation keep it (`privacy.masking`)."""
    if location.mask_exact_address:
        of_it = Q(locations=location.pk) | Q(services__places__location=location.pk)
        theirs = Organization.objects.filter(of_it).values("pk")
        _note(Service.objects.filter(organization__in=theirs).values_list("pk", flat=True))


def _part(instance: Any, **kwargs: Any) -> None:
    if instance.service_id:
        _note([instance.service_id])
    else:
        places = ServiceAtLocation.objects.filter(pk=instance.service_at_location_id)
        _note(places.values_list("service_id", flat=True))


def _organisation(instance: Organization, **kwargs: Any) -> None:
    _note(Service.objects.filter(organization_id=instance.pk).values_list("pk", flat=True))


def _location(instance: Location, **kwargs: Any) -> None:
    _note(ServiceAtLocation.objects.filter(location_id=instance.pk).values_list("service_id", flat=True))
    _note_who_may_tell(instance)


def _access_fact(instance: AccessFact, **kwargs: Any) -> None:
    _note(ServiceAtLocation.objects.filter(location_id=instance.location_id).values_list("service_id", flat=True))


def _term(instance: Term, **kwargs: Any) -> None:
    """Whatever is about it, or about a term below it, is found by its code, and so is where one gets in by it."""
    key = instance.pk
    below = Term.everything.filter(Q(pk=key) | Q(parent=key) | Q(parent__parent=key)).values("pk")
    _note(ServiceTerm.objects.filter(term__in=below).values_list("service_id", flat=True))
    places = AccessFact.objects.filter(point__in=below).values("location")
    _note(ServiceAtLocation.objects.filter(location__in=places).values_list("service_id", flat=True))
    outbox.note(GUIDE, GuideTerm.objects.filter(term__in=below).values_list("page__slug", flat=True))


def _school_calendar(**kwargs: Any) -> None:
    """Which days a session for term time or holidays is on hangs on it, and in which of them a single day lies."""
    hanging_on_it = Schedule.objects.filter(~Q(season=Season.ALL_YEAR) | Q(valid_from=F("valid_to")))
    services = hanging_on_it.values_list(Coalesce("service", "service_at_location__service"), flat=True)
    # For search alone: nothing of the listings themselves was written, so nobody is told that they changed.
    outbox.note(SERVICE, services)


def _guide(instance: GuidePage, **kwargs: Any) -> None:
    outbox.note(GUIDE, [instance.slug])


def _guide_term(instance: GuideTerm, **kwargs: Any) -> None:
    outbox.note(GUIDE, GuidePage.objects.filter(pk=instance.page_id).values_list("slug", flat=True))


def _page(sender: Any, instance: Any, **kwargs: Any) -> None:
    """A guide, or a page that guides hang from: these show, hide and move what is below them."""
    below = GuidePage.objects.descendant_of(instance, inclusive=True)
    outbox.note(GUIDE, below.values_list("slug", flat=True))


def _guide_before(instance: GuidePage, **kwargs: Any) -> None:
    """Whatever address it leaves must be looked at again."""
    left = GuidePage.objects.filter(pk=instance.pk).exclude(slug=instance.slug)
    outbox.note(GUIDE, left.values_list("slug", flat=True))
