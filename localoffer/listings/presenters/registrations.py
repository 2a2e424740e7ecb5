"""An organisation's inspectorate registrations and charity numbers."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import urlencode

from localoffer.models import Service

_REGISTERS = {
    "ofsted": ("Ofsted", "https://reports.ofsted.gov.uk/search?"),
    "cqc": ("the Care Quality Commission", "https://www.cqc.org.uk/search/all?"),
    "care quality commission": ("the Care Quality Commission", "https://www.cqc.org.uk/search/all?"),
}
# Matches plain descriptions, and the org-id.guide codes for England and Wales, Scotland and Northern Ireland.
_CHARITIES = re.compile(r"charity|charities|\bgb-(?:chc|sc|nic)\b")


@dataclass(frozen=True, slots=True)
class Registration:
    """A registration number, with a link to the inspectorate's reports."""

    register: str
    number: str
    href: str


def present_registrations(service: Service) -> tuple[Registration, ...]:
    registrations = []
    for scheme, number in _iter_identifiers(service):
        for keyword, (register, search_url) in _REGISTERS.items():
            if keyword in scheme:
                parameter = "q" if keyword == "ofsted" else "query"
                href = search_url + urlencode({parameter: number})
                registrations.append(Registration(register, number, href))
    return tuple(dict.fromkeys(registrations))


def find_charity_numbers(service: Service) -> tuple[str, ...]:
    numbers = [number for scheme, number in _iter_identifiers(service) if _CHARITIES.search(scheme)]
    return tuple(dict.fromkeys(numbers))


def _iter_identifiers(service: Service) -> Iterator[tuple[str, str]]:
    """Yield (scheme and type in lower case, number) for each identifier of the listing's organisation."""
    if not service.organization:
        return
    for identifier in service.organization.identifiers.all():
        scheme = f"{identifier.identifier_scheme} {identifier.identifier_type}".lower()
        yield scheme, identifier.identifier
