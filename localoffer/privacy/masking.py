"""What the words of a listing would give away of a place whose address is kept secret, or of a person who did not agree
to be reached in public: found in every text of it, shown to editors, and masked before anybody else reads it.

Only what a machine can tell is masked: the postcode, the street line with or without its number, the place's own name,
its point in numbers, and the phone and e-mail of a person. A description of the way there is for an editor to see."""

import re
from collections.abc import Callable, Iterable, Iterator
from copy import copy
from dataclasses import dataclass
from functools import cache
from itertools import chain
from typing import Any

from django.db import models

from localoffer.lib import clusters
from localoffer.match_keys import phone_keys
from localoffer.models import Comment, Contact, Location, Organization, Service, ServiceAtLocation, ServiceSlug
from localoffer.models.fields import Lines

ADDRESS_KEPT, NUMBER_KEPT = "(address kept secret)", "(kept private)"
# How the last word of a street is also written.
_STREETS = (
    ("road", "rd"), ("street", "st"), ("avenue", "ave", "av"), ("lane", "ln"), ("close", "cl"), ("drive", "dr"),
    ("court", "ct"), ("crescent", "cres"), ("gardens", "gdns"), ("place", "pl"), ("square", "sq"), ("terrace", "ter"),
)  # fmt: skip
_WRITTEN = {word: f"(?:{'|'.join(words)})" for words in _STREETS for word in words}
_POSTCODE = re.compile(r"^\s*([A-Za-z]{1,2}[0-9][A-Za-z0-9]?)\s*([0-9][A-Za-z]{2})\s*$")
_NUMBER = re.compile(r"^\s*\d+\s?[A-Za-z]?\b[\s,]*")
_WORDS = re.compile(r"\w+")
# What a text must hold to give away somebody's e-mail or phone number. Few names do, and an import asks of thousands.
_OF_A_PERSON = r"@|(\d\W*){10}"
# Between the parts of a postcode, also within a web address.
_GAP = r"(?:[\s+_\-\u00a0]|%20)*"


@dataclass(frozen=True, slots=True)
class Secret:
    """Something that must not be read: how it is found, what stands in its place, and what an editor calls it."""

    pattern: re.Pattern[str]
    instead: str
    called: str


def secrets(service: Service) -> tuple[Secret, ...]:
    """Those of `service` (fetched with its secrets, as `with_parts` does): of its own places, of the people it names,
    and of its organisation's other listings, since they share the organisation's words. What one of its public places
    says itself is none, nor is the number of a person that a listing there gives openly."""
    held = _Held()
    held.take(service)
    held.given += given_openly(service)
    if service.organization:
        held.take_all(service.organization)
    names = [service.name, service.organization.name if service.organization else ""]
    shown = [at.location for at in service.places.all() if not at.location.mask_exact_address]
    return held.secrets(names, shown)


class _Held:
    """Secret places and people, each once."""

    def __init__(self) -> None:
        self.places: dict[Any, Location] = {}
        self.people: dict[Any, Contact] = {}
        self.given: list[str] = []

    def take(self, service: Service) -> None:
        for at in service.places.all():
            if at.location.mask_exact_address:
                self.places[at.location_id] = at.location
        self.places |= {place.pk: place for place in service.left_places.all() if place.mask_exact_address}
        for part in _parts(service):
            self.people |= {each.pk: each for each in part.contacts.all() if not each.is_public}

    def take_all(self, organization: Organization) -> None:
        """Those of an organisation (fetched with its secrets) and of all its listings."""
        self.places |= {each.pk: each for each in organization.secret_locations}
        for service in organization.services_with_secrets:
            self.take(service)
            self.given += given_openly(service) if service.runs else []

    def secrets(self, names: list[str], shown: Iterable[Location] = ()) -> tuple[Secret, ...]:
        if not self.places and not self.people:
            return ()
        of_places = chain.from_iterable(of_place(place, names) for place in self.places.values())
        of_people = chain.from_iterable(map(of_person, self.people.values()))
        # Each kind by its own: a team's e-mail may name the house that it works in, and makes no address public.
        addresses = (" ".join((*place.public_address, place.public_name)) for place in shown)
        return (*_not_said(of_places, addresses), *_not_said(of_people, self.given))


def _not_said(found: Iterable[Secret], openly: Iterable[str]) -> Iterator[Secret]:
    """Those of `found` that none of the texts told `openly` says."""
    said = " \n ".join(openly)
    return (secret for secret in found if not secret.pattern.search(said))


def masked(service: Service) -> Service:
    """`service` (fetched `with_parts`) as the public may read it: the same object, its texts masked and people who did
    not agree left out. It cannot be saved any more."""
    known = secrets(service)
    asks_for = [each for part in _parts(service) for each in part.contacts.all()]
    if service.is_masked or (not known and all(each.is_public for each in asks_for)):
        return service
    for record in records(service):
        _mask(record, known)
    for part in _parts(service):
        _keep_only(part, "contacts", [each for each in part.contacts.all() if each.is_public])
        _keep_only(part, "phones", [each for each in part.phones.all() if each.number])
    return service


def said_of(service: Service) -> Callable[[str], str]:
    """What makes of a text of `service` (fetched `with_secrets`) the one that the public may read."""
    known = secrets(service)
    return lambda text: _without(text, known)


def masked_organization(organization: Organization) -> Organization:
    """`organization` (fetched with its secrets) as the public may read it. It cannot be saved any more."""
    held = _Held()
    held.take_all(organization)
    known = held.secrets([organization.name])
    if known:
        _mask(organization, known)
    return organization


OF_A_COMMENT = ("about_name", "public_words", "response", "action", "changed")


def masked_comment(comment: Comment) -> Comment:
    """A copy of `comment` (fetched `with_secrets`) as the public may read it: an editor may publish words that name the
    street, or the place may be kept secret only later."""
    known = secrets(comment.service) if comment.service else ()
    shown = copy(comment)
    for name in OF_A_COMMENT:
        setattr(shown, name, _without(getattr(comment, name), known))
    if shown.changed_address != _without(shown.changed_address, known):
        shown.changed_address = ""  # half an address leads nowhere
    return shown


def keep_addresses_secret(keys: Iterable[Any]) -> None:
    """Gives those of the listings a new address whose own one was made from words that are masked now. Who has the old
    one is led on from it; nobody is told it."""
    services = Service.objects.filter(pk__in=list(keys))
    suspects = services.with_confidential_venue() | services.filter(
        models.Q(name__regex=_OF_A_PERSON) | models.Q(slug__regex=_OF_A_PERSON)
    )
    for service in suspects.only("name", "slug", "email", "organization__name").with_secrets():
        known = secrets(service)
        name = service.name
        for secret in known:
            name = secret.pattern.sub(" ", name)
        made_of_it = name != service.name and service.slug.startswith(ServiceSlug.of(service.name))
        if made_of_it or any(secret.pattern.search(service.slug) for secret in known):
            slug = ServiceSlug.take([(service.pk, name)])[service.pk]
            Service.objects.filter(pk=service.pk).update(slug=slug)


def repeated(service: Service) -> list[str]:
    """What the words of `service` (fetched `with_parts`) say that is kept secret elsewhere, for an editor: “description
    says the postcode of a secret place”."""
    known = secrets(service)
    return list(
        dict.fromkeys(
            f"“{name}” contains {secret.called}"
            for record in (records(service) if known else ())
            for name, text in _texts(record)
            for secret in known
            if secret.pattern.search(text)
        )
    )


def who_repeat() -> list[Any]:
    """The keys of the listings that run whose words say what is kept secret."""
    held = Service.objects.shown_or_hidden().needing_masking().with_parts()
    return [service.pk for service in held if repeated(service)]


def given_openly(service: Service) -> list[str]:
    """The numbers and e-mails that `service` (fetched with its secrets) gives as its own, or as those of whom everybody may
    ask for: a switchboard is nobody's own. Those of one place are not among them, since it may be somebody's
    home, or may have been until the listing moved."""
    public = (each for part in _parts(service) for each in part.contacts.all() if each.is_public)
    ways = [service.email, *(each.number for each in service.phones.all())]
    return [way for way in (*ways, *(way for each in public for way in (each.phone, each.email))) if way]


def _parts(service: Service) -> tuple[Service | ServiceAtLocation, ...]:
    return (service, *service.places.all())


def records(service: Service) -> Iterator[models.Model]:
    """`service` and all that hangs from it and holds words of somebody's; of places what is no address."""
    yield service
    if service.organization:
        yield service.organization
    for name in ("answers", "languages", "service_areas"):
        yield from getattr(service, name).all()
    for part in _parts(service):
        for name in ("schedules", "cost_options", "phones"):
            yield from getattr(part, name).all()
        yield from (each for each in part.contacts.all() if each.is_public)
    for at in service.places.all():
        yield at
        yield at.location
        yield from at.location.accessibility.all()


# Of a place its address is masked as a whole (`Location.public_...`), and needed to know what is secret.
_PLACE_WORDS = ("name", "description")
_NO_WORDS = ("source", "source_id", "slug")


@cache
def _fields(model: type[models.Model]) -> tuple[models.Field, ...]:
    """The fields of `model` that hold words."""
    return tuple(
        field
        for field in model._meta.concrete_fields
        if isinstance(field, models.CharField | models.TextField | Lines)
        and not field.choices
        and field.name not in _NO_WORDS
        and (model is not Location or field.name in _PLACE_WORDS)
    )


def _texts(record: models.Model) -> Iterator[tuple[str, str]]:
    if isinstance(record, Location) and record.mask_exact_address:
        return
    for field in _fields(type(record)):
        value = getattr(record, field.attname)
        for text in value if isinstance(value, list) else [value]:
            if text:
                yield str(field.verbose_name), str(text)


def _mask(record: models.Model, known: Iterable[Secret]) -> None:
    record.is_masked = True  # type: ignore[attr-defined]  # Tracked
    for field, safe in safe_texts(record, known):
        # Half an address of the web leads nowhere.
        setattr(record, field.attname, "" if must_be_whole(field) else safe)


def safe_texts(record: models.Model, known: Iterable[Secret]) -> Iterator[tuple[models.Field, Any]]:
    """The fields of `record` that give something away, with what they say without it."""
    if isinstance(record, Location) and record.mask_exact_address:
        return
    for field in _fields(type(record)):
        value = getattr(record, field.attname)
        if value:
            lines = isinstance(value, list)
            safe = [_without(str(line), known) for line in value] if lines else _without(value, known)
            if safe != value:
                yield field, safe


def whole_texts(record: models.Model) -> Iterator[str]:
    """The numbers and addresses that `record` says on their own, and not in a sentence."""
    yield from (str(getattr(record, field.attname)) for field in _fields(type(record)) if must_be_whole(field))


def must_be_whole(field: models.Field) -> bool:
    return isinstance(field, models.URLField | models.EmailField) or field.name in ("number", "phone")


def _without(text: str, known: Iterable[Secret]) -> str:
    for secret in known:
        text = secret.pattern.sub(secret.instead, text)
    return text


def _keep_only(part: Service | ServiceAtLocation, name: str, kept: list[Any]) -> None:
    """Leaves out the others, also where `part` is shown as it would be (`lib.clusters`)."""
    if len(getattr(part, name).all()) != len(kept):
        clusters.parts(part, name)[:] = kept


def of_place(place: Location, names: Iterable[str]) -> Iterator[Secret]:
    """`names` are those of the listing and its organisation, which stay what they are."""
    if written := _POSTCODE.match(place.postal_code):
        outward, inward = written[1].upper(), written[2].upper()
        yield _secret(rf"{outward}{_GAP}{inward}", outward, "the postcode of a confidential address")
    for line in _street_lines(place.address_1):
        yield _secret(_as_written(line), ADDRESS_KEPT, "the street of a confidential address")
    for own in (place.name, place.attention):
        if len(_WORDS.findall(own)) > 1 and not any(own.casefold() in name.casefold() for name in names):
            yield _secret(_as_written(own), ADDRESS_KEPT, "the name of a confidential venue")
    if len(place.external_identifier) >= 6:
        yield _secret(
            re.escape(place.external_identifier), ADDRESS_KEPT, "the reference number of a confidential address"
        )
    for degrees in (place.latitude, place.longitude):
        if degrees is not None:
            whole, _, part = f"{degrees:.6f}".partition(".")
            yield _secret(
                rf"{re.escape(whole)}\.{part[:3]}\d*", ADDRESS_KEPT, "the coordinates of a confidential address"
            )


def of_person(contact: Contact) -> Iterator[Secret]:
    for figures in phone_keys([contact.phone]):
        number = r"[\s()\-]*".join(figures)
        pattern = rf"(?:\+44[\s()\-]*0?[\s()\-]*|0[\s()\-]*)?{number}"
        yield _secret(pattern, NUMBER_KEPT, "a personal phone number without consent to publish")
    if contact.email:
        yield _secret(re.escape(contact.email), NUMBER_KEPT, "a personal email address without consent to publish")


def _street_lines(address: str) -> Iterator[str]:
    """The parts of a street address by which one finds the door, longest first: “1 Quiet Road”, “Quiet Road”."""
    lines = {address.strip()}
    for part in address.split(","):
        lines |= {part.strip(), _NUMBER.sub("", part).strip()}
    yield from sorted((line for line in lines if len(_WORDS.findall(line)) > 1), key=lambda line: (-len(line), line))


def _as_written(words: str) -> str:
    """A pattern for `words` whatever stands between them, the last one also shortened."""
    parts = _WORDS.findall(words.casefold())
    patterns = [_WRITTEN.get(part, re.escape(part)) for part in parts]
    return r"(?:[\W_]|%20)+".join(patterns)


def _secret(pattern: str, instead: str, called: str) -> Secret:
    return Secret(re.compile(rf"(?<![^\W_]){pattern}(?![^\W_])", re.IGNORECASE), instead, called)
