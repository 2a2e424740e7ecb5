"""An organisation's inspectorate registrations and charity numbers."""

import re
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
    for identifier in service.organization.identifiers.all() if service.organization else ():
        scheme = f"{identifier.identifier_scheme} {identifier.identifier_type}".lower()
        for keyword, (register, search_url) in _REGISTERS.items():
            if keyword in scheme:
                parameter = "q" if keyword == "ofsted" else "query"
                registrations.append(
                    Registration(
                        register, identifier.identifier, search_url + urlencode({parameter: identifier.identifier})
                    )
                )
    return tuple(dict.fromkeys(registrations))


def find_charity_numbers(service: Service) -> tuple[str, ...]:
    identifiers = service.organization.identifiers.all() if service.organization else ()
    numbers = (
        identifier.identifier
        for identifier in identifiers
        if _CHARITIES.search(f"{identifier.identifier_scheme} {identifier.identifier_type}".lower())
    )
    return tuple(dict.fromkeys(numbers))
