"""Attribution and licences for the sources of an imported listing."""

from dataclasses import dataclass

from localoffer.models import Service, Source
from search.lib.request_cache import cache_per_request


@dataclass(frozen=True, slots=True)
class Provenance:
    """A source's name and licence, with optional links."""

    text: str
    href: str = ""
    licence: str = ""
    licence_href: str = ""


def present_provenance(service: Service) -> tuple[Provenance, ...]:
    """Return the attribution for every source of the listing."""
    names = tuple(dict.fromkeys(record.source for record in service.sources.all()))
    known = _get_sources(names) if names else {}
    return tuple(_present_source(known[name]) if name in known else Provenance(name) for name in names)


@cache_per_request
def _get_sources(names: tuple[str, ...]) -> dict[str, Source]:
    return {source.name: source for source in Source.objects.filter(name__in=names)}


def _present_source(source: Source) -> Provenance:
    return Provenance(str(source), source.url, source.licence, source.licence_url)
