"""What is kept secret stays so once the record that says what it is changes or goes: nothing would tell then what must be
masked (`masking`). Words that go on standing are masked by what was, as long as that is known here, or lose it for good."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from copy import copy
from typing import Any
from uuid import uuid4

from django.db.models import Model, Q, prefetch_related_objects

from localoffer.models import AccessFact, Comment, Contact, Location, Organization, Service
from localoffer.models.services import ServiceQuerySet
from localoffer.privacy.masking import (
    OF_A_COMMENT,
    Secret,
    given_openly,
    masked_comment,
    must_be_whole,
    of_person,
    of_place,
    records,
    safe_texts,
    whole_texts,
)


def keep_comments_masked(services: Collection[Any]) -> None:
    """Writes down what the public reads of the comments on `services` (their keys), which are about to be deleted."""
    for comment in Comment.objects.filter(service__in=services).with_secrets():
        masked_comment(comment).save(update_fields=[*OF_A_COMMENT, "changed_address"])


def keep_people_out_of_words(
    contacts: Iterable[Contact], *, now: Mapping[Any, Contact] | None = None, leaving: Collection[Any] = ()
) -> None:
    """Takes the number and e-mail of people who did not agree, and who are no contacts any more or about to be none, out
    of the sentences of their listings and of others of the organisation. A number on its own is the listing's, and stays;
    so does one that a listing that runs there gives openly. `now` are the rows, by key, of those who are written over and
    not deleted: what a row still says stays. `leaving` are the keys of listings that are deleted with them."""
    people = [contact for contact in contacts if not contact.is_public]
    prefetch_related_objects(people, "service", "service_at_location__service")
    known: dict[Any, list[Secret]] = defaultdict(list)
    for person in people:
        said = set(of_person(now[person.pk])) if now and person.pk in now else ()
        known[_whose(_listing_of(person))] += [secret for secret in of_person(person) if secret not in said]
    if not any(known.values()):
        return
    services = _listings(known)
    for service in services:
        if service.runs and service.pk not in leaving:
            whose, given = _whose(service), " \n ".join(given_openly(service))
            known[whose] = [secret for secret in known[whose] if not secret.pattern.search(given)]
    for service in services:
        stays = service.pk not in leaving
        for record in records(service):
            if stays or isinstance(record, Organization | Location | AccessFact):
                _take_out(record, known[_whose(service)])


def _listing_of(contact: Contact) -> Service:
    return contact.service or contact.service_at_location.service


def _whose(service: Service) -> Any:
    """The key of its organisation, whose listings share their secrets; its own where it has none."""
    return service.organization_id or service.pk


def _listings(whose: Collection[Any]) -> ServiceQuerySet:
    return Service.objects.filter(Q(pk__in=whose) | Q(organization__in=whose)).with_parts()


def take_back_agreement(contact: Contact) -> None:
    """Of somebody who agreed to be named, and is about to be taken away: keeps private from now on what is theirs alone. What
    a listing of the organisation that runs, or somebody else there, gives too is not, and leaves the row, unless a number that
    is theirs alone stands beside it."""
    read = _listings([_whose(_listing_of(contact))]).shown_or_hidden()
    others = (each for service in read for each in records(service))
    given = " \n ".join(text for each in others if each != contact for text in whole_texts(each))
    for name in ("phone", "email"):
        ways = list(of_person(Contact(**{name: getattr(contact, name)})))
        if ways and all(way.pattern.search(given) for way in ways):
            setattr(contact, name, "")
    contact.agreed_on, contact.agreed_with = None, ""
    changed = ("phone", "email", "agreed_on", "agreed_with")
    Contact.objects.filter(pk=contact.pk).update(**{name: getattr(contact, name) for name in changed})


def keep_place_out_of_words(place: Location) -> None:
    """Takes the address of a secret place, which is about to be deleted, out of all words that are masked by it."""
    theirs = Q(left_places=place)
    if place.organization:
        theirs |= Q(organization=place.organization)
        _take_out(place.organization, tuple(of_place(place, ())), also_whole=True)
    for service in Service.objects.filter(theirs).distinct().with_parts():
        for record in records(service):
            _take_out(record, tuple(of_place(place, [service.name])), also_whole=True)


def gives_away(*, now: Iterable[Any], then: Iterable[Any]) -> bool:
    """Whether a listing that is at the places `now` (their keys) would leave a secret one for an open one, were it at those of
    `then` again: an address that came to be kept secret often stands at both."""
    left, taken = set(now) - set(then), set(then) - set(now)
    opened = Location.objects.filter(pk__in=taken, mask_exact_address=False)
    return opened.exists() and Location.objects.secret().filter(pk__in=left).exists()


def _take_out(record: Model, known: Collection[Secret], *, also_whole: bool = False) -> None:
    """For good. A text that must be whole, such as a web address, goes as such, or stays."""
    safe = {
        field.attname: "" if must_be_whole(field) else text
        for field, text in safe_texts(record, known)
        if also_whole or not must_be_whole(field)
    }
    for name, text in safe.items():
        setattr(record, name, text)
    if safe:
        record.save(update_fields=[*safe])


def keep_what_is_left_secret(place: Location, *, left_by: Service) -> None:
    """Remembers a secret `place` that a listing has left, or is about to, so that words go on being masked by it: with the
    organisation, or with the listing where there is none or the place is another's."""
    if left_by.organization_id and place.organization_id is None:
        place.organization_id = left_by.organization_id
        Location.objects.filter(pk=place.pk).update(organization=place.organization_id)
    elif left_by.organization_id is None or left_by.organization_id != place.organization_id:
        left_by.left_places.add(place)


def keep_former_address_secret(before: Location, now: Location) -> None:
    """Remembers a secret place as it was `before`, as a place of its own, where it has another address `now`."""
    if not before.mask_exact_address or set(of_place(before, ())) <= set(of_place(now, ())):
        return
    former = copy(before)
    former.pk, former._state.adding = uuid4(), True
    former.description = "Previous address. It is kept so that it can be hidden wherever older text mentions it."
    former.save()
    for service in Service.objects.filter(places__location=before.pk).distinct():
        keep_what_is_left_secret(former, left_by=service)
