"""Keep confidential addresses and contacts out of public text after their record is edited or deleted.

`masking` finds them from that record, so remaining text is masked with the old values while we still have them, or
has them removed permanently.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from copy import copy
from typing import Any
from uuid import uuid4

from django.db.models import Model, Q, prefetch_related_objects

from localoffer.models import AccessFact, Comment, Contact, Location, Organization, Service
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.privacy.masking import (
    COMMENT_TEXT_FIELDS,
    Secret,
    contact_secrets,
    location_secrets,
    masked_comment,
    must_be_whole,
    public_contact_details,
    records,
    safe_texts,
    whole_texts,
)


def redact_comments(services: Collection[Any]) -> None:
    """Permanently mask the comments on listings that are about to be deleted. `services` are primary keys."""
    for comment in Comment.objects.filter(service__in=services).with_secrets():
        masked_comment(comment).save(update_fields=[*COMMENT_TEXT_FIELDS, "changed_address"])


def redact_former_contacts(
    contacts: Iterable[Contact], *, now: Mapping[Any, Contact] | None = None, leaving: Collection[Any] = ()
) -> None:
    """Remove former private contacts' phone numbers and emails from the text of their organisation's listings.

    A value in a field of its own belongs to the listing and is left, as is one that a running listing there
    publishes. `now` maps the keys of overwritten contacts to their new rows, whose remaining values are left.
    `leaving` holds the keys of listings that are being deleted too.
    """
    people = [contact for contact in contacts if not contact.is_public]
    prefetch_related_objects(people, "service", "service_at_location__service")
    secrets_by_owner: dict[Any, list[Secret]] = defaultdict(list)
    for person in people:
        current = set(contact_secrets(now[person.pk])) if now and person.pk in now else ()
        secrets_by_owner[_owner_key(_listing_of(person))] += [
            secret for secret in contact_secrets(person) if secret not in current
        ]
    if not any(secrets_by_owner.values()):
        return
    services = _listings(secrets_by_owner)
    for service in services:
        if service.runs and service.pk not in leaving:
            owner = _owner_key(service)
            public_details = " \n ".join(public_contact_details(service))
            secrets_by_owner[owner] = [
                secret for secret in secrets_by_owner[owner] if not secret.pattern.search(public_details)
            ]
    for service in services:
        stays = service.pk not in leaving
        for record in records(service):
            if stays or isinstance(record, Organization | Location | AccessFact):
                _redact(record, secrets_by_owner[_owner_key(service)])


def _listing_of(contact: Contact) -> Service:
    return contact.service or contact.service_at_location.service


def _owner_key(service: Service) -> Any:
    """Return the key of the listing's organisation, whose listings share masking, or its own key if it has none."""
    return service.organization_id or service.pk


def _listings(owner_keys: Collection[Any]) -> ServiceQuerySet:
    return Service.objects.filter(Q(pk__in=owner_keys) | Q(organization__in=owner_keys)).with_parts()


def withdraw_consent(contact: Contact) -> None:
    """Make a contact private before it is deleted, so that their own details are redacted.

    A phone or email that a running listing of the organisation, or another contact there, also gives is not
    personal. It is cleared from the row first, unless the same field also holds a number that is only theirs.
    """
    listings = _listings([_owner_key(_listing_of(contact))]).published_or_hidden()
    others = (record for service in listings for record in records(service))
    published = " \n ".join(text for record in others if record != contact for text in whole_texts(record))
    for name in ("phone", "email"):
        details = list(contact_secrets(Contact(**{name: getattr(contact, name)})))
        if details and all(detail.pattern.search(published) for detail in details):
            setattr(contact, name, "")
    contact.agreed_on = None
    contact.agreed_with = ""
    changed = ("phone", "email", "agreed_on", "agreed_with")
    Contact.objects.filter(pk=contact.pk).update(**{name: getattr(contact, name) for name in changed})


def redact_location(place: Location) -> None:
    """Permanently remove a confidential address from the text that it masks, before the location is deleted."""
    condition = Q(left_places=place)
    if place.organization:
        condition |= Q(organization=place.organization)
        _redact(place.organization, tuple(location_secrets(place, ())), also_whole=True)
    for service in Service.objects.filter(condition).distinct().with_parts():
        for record in records(service):
            _redact(record, tuple(location_secrets(place, [service.name])), also_whole=True)


def would_reveal_address(*, now: Iterable[Any], then: Iterable[Any]) -> bool:
    """Return whether reverting from the locations `now` to `then` swaps a confidential one for a public one.

    Both are often the same address, from before and after it was made confidential.
    """
    vacated = set(now) - set(then)
    restored = set(then) - set(now)
    public = Location.objects.filter(pk__in=restored, mask_exact_address=False)
    return public.exists() and Location.objects.secret().filter(pk__in=vacated).exists()


def _redact(record: Model, secrets: Collection[Secret], *, also_whole: bool = False) -> None:
    """Permanently mask `record`. Fields that cannot be partly masked, such as URLs, are blanked if `also_whole`, or
    else left.
    """
    safe = {
        field.attname: "" if must_be_whole(field) else text
        for field, text in safe_texts(record, secrets)
        if also_whole or not must_be_whole(field)
    }
    for name, text in safe.items():
        setattr(record, name, text)
    if safe:
        record.save(update_fields=[*safe])


def retain_vacated_location(place: Location, *, left_by: Service) -> None:
    """Link a confidential location that a listing is leaving to its organisation, so that it goes on masking text.

    It is linked to the listing instead if there is no organisation, or if the location belongs to another.
    """
    if left_by.organization_id and place.organization_id is None:
        place.organization_id = left_by.organization_id
        Location.objects.filter(pk=place.pk).update(organization=place.organization_id)
    elif left_by.organization_id is None or left_by.organization_id != place.organization_id:
        left_by.left_places.add(place)


def retain_former_address(before: Location, now: Location) -> None:
    """Save the old address of a confidential location as a separate location, so that it goes on masking text."""
    if not before.mask_exact_address or set(location_secrets(before, ())) <= set(location_secrets(now, ())):
        return
    former = copy(before)
    former.pk = uuid4()
    former._state.adding = True
    former.description = "Previous address. It is kept so that it can be hidden wherever older text mentions it."
    former.save()
    for service in Service.objects.filter(places__location=before.pk).distinct():
        retain_vacated_location(former, left_by=service)
