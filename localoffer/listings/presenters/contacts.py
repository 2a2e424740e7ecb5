"""A listing's contact details, without duplicates."""

from collections.abc import Iterable
from dataclasses import dataclass

from localoffer.lib.phone_numbers import dialled, extension, subscribers
from localoffer.models import Contact, Phone, Service, ServiceAtLocation


@dataclass(frozen=True, slots=True)
class Way:
    """A way to reach someone: a number to ring or to text, an address to write to."""

    name: str = ""
    phone: str = ""
    is_text: bool = False
    extension: str = ""
    email: str = ""

    @property
    def dialled(self) -> str:
        """What a phone dials, with the extension; empty where there is no whole number."""
        return dialled(f"{self.phone} ext. {self.extension}" if self.extension else self.phone)


def every_way(service: Service) -> tuple[Way, ...]:
    """Every way to reach a listing (fetched `with_parts`), its own first and then those of its places."""
    parts: tuple[Service | ServiceAtLocation, ...] = (service, *service.places.all())
    return present_contacts(
        (each for part in parts for each in part.contacts.all()),
        (each for part in parts for each in part.phones.all()),
        service.email,
    )


def present_contacts(contacts: Iterable[Contact], phones: Iterable[Phone], email: str = "") -> tuple[Way, ...]:
    """Every way once: the numbers first, since most people ring."""
    ways = [Way(each.description, each.number, each.is_text, each.extension) for each in phones]
    ways += [
        Way(", ".join(filter(None, (each.name, each.title))), each.phone, email=each.email)
        for each in contacts
        if each.phone or each.email or each.name
    ]
    if email and email not in {way.email for way in ways}:
        ways.append(Way(email=email))
    seen: set[tuple[str, str]] = set()
    return tuple(way for way in ways if not (way.phone and not way.email and _seen(way, seen)))


def _seen(way: Way, seen: set[tuple[str, str]]) -> bool:
    """Whether all its numbers were among those `seen`; they are from now on."""
    inside = way.extension or extension(way.phone)
    numbers = {(number, inside) for number in subscribers(way.phone)}
    already = numbers <= seen
    seen |= numbers
    return already
