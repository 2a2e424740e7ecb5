"""Attribution and licences for the sources of an imported listing."""

from dataclasses import dataclass

from localoffer.models import Service, Source
from search.lib.request_cache import once_an_answer


@dataclass(frozen=True, slots=True)
class Provenance:
    """Where the words came from, and under which licence; `href`, `licence_href` where these have an address."""

    text: str
    href: str = ""
    licence: str = ""
    licence_href: str = ""


def present_provenance(service: Service) -> tuple[Provenance, ...]:
    """Every source that lists it, by the name the public is told, with its address and licence where it has them."""
    names = tuple(dict.fromkeys(record.source for record in service.sources.all()))
    known = _sources(names) if names else {}
    return tuple(_told(known[name]) if name in known else Provenance(name) for name in names)


@once_an_answer
def _sources(names: tuple[str, ...]) -> dict[str, Source]:
    return {source.name: source for source in Source.objects.filter(name__in=names)}


def _told(source: Source) -> Provenance:
    return Provenance(str(source), source.url, source.licence, source.licence_url)
