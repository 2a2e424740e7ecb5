"""By what two listings of one thing are known, however each writes it: a postcode, a phone number, a web address."""

import re
from collections.abc import Iterable
from urllib.parse import urlsplit

from localoffer.lib.phone_numbers import normalize_numbers
from localoffer.models import Service, ServiceAtLocation


def signs(service: Service) -> frozenset[str]:
    """Those of `service` (fetched `with_parts`, and masked) that the public may read."""
    parts: tuple[Service | ServiceAtLocation, ...] = (service, *service.places.all())
    return frozenset(
        {
            plain_address(service.url),
            *(plain_postcode(line) for place in service.places.all() for line in place.location.public_address),
            *plain_phones(phone.number for part in parts for phone in part.phones.all()),
            *plain_phones(contact.phone for part in parts for contact in part.contacts.all()),
        }
        - {""}
    )


def plain_postcode(postcode: str) -> str:
    """A whole postcode without its space; nothing for a district, which half a town shares."""
    text = re.sub(r"\s", "", postcode).upper()
    return text if re.fullmatch(r"[A-Z]{1,2}\d[A-Z\d]?\d[A-Z]{2}", text) else ""


def plain_phones(written: Iterable[str]) -> frozenset[str]:
    """The figures of each number in what is `written` as one, without short numbers: many share them, and one might be a
    price or a year."""
    return frozenset(number for text in written for number in normalize_numbers(text) if len(number) >= 9)


def plain_address(url: str) -> str:
    parts = urlsplit(url.lower())
    return f"{(parts.hostname or '').removeprefix('www.')}{parts.path.rstrip('/')}"
