"""Attribution and licences for the sources of an imported listing."""

from dataclasses import dataclass

from localoffer.models import Service, Source
from signpost.caching.lookups import cache_until_changed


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
