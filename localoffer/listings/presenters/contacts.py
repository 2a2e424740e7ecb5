"""A listing's contact details, without duplicates."""

from collections.abc import Iterable
from dataclasses import dataclass

from localoffer.models import Contact, Phone, Service, ServiceAtLocation
from signpost.phones.recogniser import extension, find_main_number, normalize_numbers, to_dial_string


@dataclass(frozen=True, slots=True)
class ContactMethod:
    """A phone number, text number or email address."""

    name: str = ""
    phone: str = ""
    is_text: bool = False
    extension: str = ""
    email: str = ""

    @property
    def dialled(self) -> str:
        """Return the number to dial, with its extension, or "" if it is incomplete."""
        return to_dial_string(f"{self.phone} ext. {self.extension}" if self.extension else self.phone)


def get_contact_methods(service: Service) -> tuple[ContactMethod, ...]:
    """Return the contact methods of a listing (fetched `with_parts`), then those of its venues."""
    parts: tuple[Service | ServiceAtLocation, ...] = (service, *service.places.all())
    return present_contacts(
        (row for part in parts for row in part.contacts.all()),
        (row for part in parts for row in part.phones.all()),
        service.email,
    )


def present_contacts(
    contacts: Iterable[Contact], phones: Iterable[Phone], email: str = ""
) -> tuple[ContactMethod, ...]:
    """Return contact methods without duplicates. Phone numbers come first, because most people call."""
    methods = [ContactMethod(row.description, row.number, row.is_text, row.extension) for row in phones]
    for row in contacts:
        if row.phone or row.email or row.name:
            name_and_title = ", ".join(filter(None, (row.name, row.title)))
            methods.append(ContactMethod(name_and_title, row.phone, email=row.email))
    if email and email not in {method.email for method in methods}:
        methods.append(ContactMethod(email=email))

    seen: set[tuple[str, str]] = set()
    unique = []
    for method in methods:
        is_only_a_number = method.phone and not method.email
        if is_only_a_number and _is_duplicate(method, seen):
            continue
        unique.append(method)
    return tuple(unique)


def _is_duplicate(method: ContactMethod, seen: set[tuple[str, str]]) -> bool:
    """Return whether all the method's numbers are in `seen`, and add them to it."""
    ext = method.extension or extension(method.phone)
    main = find_main_number(method.phone)
    relay = main.relay if main else ""
    numbers = {(relay + number, ext) for number in normalize_numbers(method.phone)}
    is_duplicate = numbers <= seen
    seen |= numbers
    return is_duplicate
