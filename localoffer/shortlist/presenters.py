"""The page of a list: its listings in the order they were added, and which are no longer there."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from localoffer.listings.cards import build_card, summarise
from localoffer.listings.freshness import Freshness, Rules, load_rules
from localoffer.listings.presenters.confirmations import Confirmed, present_listing_confirmation
from localoffer.listings.presenters.contacts import ContactMethod, get_contact_methods
from localoffer.listings.presenters.listing import is_about_danger
from localoffer.models import Kind, Location, Service, ServiceSlug
from localoffer.privacy.masking import masked
from localoffer.schedules.timetable import Cancellation, cancelled
from localoffer.shortlist.cookie import MyList


@dataclass(frozen=True, slots=True)
class Saved:
    """A listing on a list: the words of its card, where it is, and every way to reach it."""

    id: str
    name: str
    summary: str
    href: str
    kind: str
    kind_name: str
    is_about_danger: bool
    is_closed: bool
    notice: str
    said: Mapping[str, str]
    cancelled: tuple[Cancellation, ...]
    places: tuple[str, ...]
    ways: tuple[ContactMethod, ...]
    freshness: Freshness
    confirmed: Confirmed | None


@dataclass(frozen=True, slots=True)
class MyListPage:
    """A list as its page shows it. `is_copy` where it came with the address: then nothing of it is kept yet.
    `gone` are addresses of what was public once and is not now, each of which says what else there is; an empty one
    stands for a listing that was deleted."""

    kept: MyList
    is_copy: bool
    saved: tuple[Saved, ...]
    gone: tuple[str, ...]
    gone_ids: MyList


def my_list_page(kept: MyList, *, is_copy: bool, today: date) -> MyListPage:
    """The page of the list `kept` on the day `today`. Ids that never were a listing are passed over."""
    found = {each.pk: masked(each) for each in Service.objects.published().with_parts().filter(pk__in=kept.ids)}
    held = load_rules()
    listed = tuple(saved(found[key], held, today) for key in kept.ids if key in found)
    gone = _gone([key for key in kept.ids if key not in found])
    known = MyList(tuple(key for key in kept.ids if key in found or key in gone))
    return MyListPage(known, is_copy, listed, tuple(gone.values()), MyList(tuple(gone)))


def saved(service: Service, held: Rules, today: date) -> Saved:
    """What a list says of a listing (fetched `with_parts`, masked)."""
    return Saved(
        id=str(service.pk),
        name=service.name,
        summary=summarise(service.description),
        href=service.get_absolute_url(),
        kind=service.kind,
        kind_name=Kind(service.kind).label,
        is_about_danger=is_about_danger(service),
        is_closed=service.is_closed,
        notice=service.alert,
        said=build_card(service, on=today),
        cancelled=cancelled(service, today),
        places=tuple(dict.fromkeys(filter(None, (_where(at.location) for at in service.places.all())))),
        ways=get_contact_methods(service),
        freshness=held.freshness(service, today=today),
        confirmed=present_listing_confirmation(service),
    )


def _where(location: Location) -> str:
    return ", ".join((*filter(None, [location.public_name]), *location.public_address))


def _gone(ids: Collection[UUID]) -> dict[UUID, str]:
    """The address of each of `ids` that was ever a listing; none of one that was deleted."""
    deleted = ServiceSlug.objects.filter(service_id__in=ids).values_list("service_id", flat=True)
    addresses = dict.fromkeys(deleted, "") | dict(Service.objects.filter(pk__in=ids).values_list("pk", "slug"))
    return {key: addresses[key] for key in ids if key in addresses}
