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
# The words of people, and the org-id.guide codes of England and Wales, Scotland and Northern Ireland.
_CHARITIES = re.compile(r"charity|charities|\bgb-(?:chc|sc|nic)\b")


@dataclass(frozen=True, slots=True)
class Registration:
    """A number at an inspectorate, and where that one says what it found."""

    register: str
    number: str
    href: str


def present_registrations(service: Service) -> tuple[Registration, ...]:
    found = []
    for each in service.organization.identifiers.all() if service.organization else ():
        said = f"{each.identifier_scheme} {each.identifier_type}".lower()
        for word, (register, address) in _REGISTERS.items():
            if word in said:
                parameter = "q" if word == "ofsted" else "query"
                found.append(Registration(register, each.identifier, address + urlencode({parameter: each.identifier})))
    return tuple(dict.fromkeys(found))


def find_charity_numbers(service: Service) -> tuple[str, ...]:
    identifiers = service.organization.identifiers.all() if service.organization else ()
    numbers = (
        each.identifier
        for each in identifiers
        if _CHARITIES.search(f"{each.identifier_scheme} {each.identifier_type}".lower())
    )
    return tuple(dict.fromkeys(numbers))
