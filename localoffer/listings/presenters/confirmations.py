"""The origin of a listing's details: who last checked them, and the sources that they were imported from."""

from dataclasses import dataclass
from datetime import date

from localoffer.listings.presenters.text import normalise
from localoffer.models import CheckedBy, Service, Source
from signpost.caching.lookups import cache_until_changed


@dataclass(frozen=True, slots=True)
class Confirmed:
    """The last check: its date, who did it (a CheckedBy value) and their role."""

    on: date
    by: str
    role: str


def present_listing_confirmation(service: Service) -> Confirmed | None:
    return present_confirmation(service.checked_on, service.checked_by, service.checked_role)


def present_confirmation(on: date | None, by: str, role: str) -> Confirmed | None:
    """Return the confirmation, omitting a role that only repeats `by`."""
    if on is None:
        return None
    role_repeats_by = normalise(role).removeprefix("the ") in CheckedBy.values
    return Confirmed(on, by, "" if role_repeats_by else role)


@dataclass(frozen=True, slots=True)
class Provenance:
    """A source's name and licence, with optional links."""

    text: str
    href: str = ""
    licence: str = ""
    licence_href: str = ""


def present_provenance(service: Service) -> tuple[Provenance, ...]:
    """Return the attribution for every source of the listing."""
    own = [record.source for record in service.sources.all()]
    names = tuple(dict.fromkeys([*own, *service.merged_sources]))
    if not names:
        return ()
    known = _get_sources()
    return tuple(known.get(name) or Provenance(name) for name in names)


@cache_until_changed
def _get_sources() -> dict[str, Provenance]:
    return {
        source.name: Provenance(str(source), source.url, source.licence, source.licence_url)
        for source in Source.objects.all()
    }
