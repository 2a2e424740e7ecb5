"""Read the people who are, were or have been proposed as a listing's contact."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Any

from django.db.models import F
from django.utils import timezone

from cms.integrations.personal_data.places import Places
from governance.models.hiding.matching import normalize_text
from localoffer.lib.contacts import is_named_after, is_personal_name, strip_titles
from localoffer.match_keys import phone_keys
from localoffer.models import Claim, Contact, Organization, PatchRow, Phone, PlanRow, Service
from signpost.database.erasure import ERASED

# Starts the key of a contact in a change request or a claim.
KEY_PREFIX = "contact-"


@dataclass(frozen=True)
class ContactVersion:
    """One stored copy of a contact. `kind` and `pk` identify the row that holds it."""

    kind: str
    pk: int
    place: str
    saved_on: date
    values: Mapping[str, Any]

    @cached_property
    def person(self) -> str:
        return identify(self.values)

    @property
    def name(self) -> str:
        return str(self.values["name"])

    @property
    def contact_id(self) -> int | None:
        return self.values.get("id")

    @cached_property
    def details(self) -> set[str]:
        """The email address and phone numbers, in a form that can be compared."""
        return {self.values["email"].lower(), *phone_keys([self.values["phone"]])} - {""}

    @property
    def texts(self) -> list[str]:
        parts = [self.values.get(name) for name in ("name", "title", "role", "email", "phone", "agreed_with")]
        return list(filter(None, parts))

    def __str__(self) -> str:
        return ", ".join(self.texts)


def identify(values: Mapping[str, Any]) -> str:
    """Return a contact's normalised name or, if there is none, their email address or phone number."""
    name = strip_titles(str(values.get("name") or ""))
    return normalize_text(str(name or values.get("email") or values.get("phone") or "")).strip()


def list_versions(places: Places) -> list[ContactVersion]:
    """Return every copy of every contact that is not a team, starting with the current ones."""
    versions = []
    for version in _iter_versions(places):
        is_team = version.name and not version.values.get("is_personal") and not is_personal_name(version.name)
        if version.person and ERASED not in version.person and not is_team:
            versions.append(version)
    return versions


def _iter_versions(places: Places) -> Iterator[ContactVersion]:
    history = list(Contact.history.order_by("history_id").values())
    last_saved = {row["id"]: row["history_date"] for row in history}
    row: Any
    for row in Contact.objects.values():
        saved_on = timezone.localdate(last_saved.get(row["id"]))
        yield ContactVersion("contact", row["id"], places.locate(Contact, row), saved_on, row)
    for row in history:
        saved_on = timezone.localdate(row["history_date"])
        yield ContactVersion("historicalcontact", row["history_id"], places.locate(Contact, row), saved_on, row)
    for row in PatchRow.objects.filter(key__startswith=KEY_PREFIX).annotate(at=F("patch__begun_at")).values():
        if row["proposed"]:
            saved_on = timezone.localdate(row["at"])
            yield ContactVersion("patchrow", row["id"], places.locate(PatchRow, row), saved_on, row["proposed"])
    for row in Claim.objects.values():
        for key, values in row["details"].items():
            if key.startswith(KEY_PREFIX) and values:
                yield ContactVersion("claim", row["id"], places.locate(Claim, row), row["received_on"], values)
    for row in PlanRow.objects.filter(outcome="").values("id", "service_id", "row", "plan__made_at").iterator():
        saved_on = timezone.localdate(row["plan__made_at"])
        for values in _iter_source_contacts(row["row"]):
            yield ContactVersion("planrow", row["id"], places.locate(PlanRow, row), saved_on, values)


def _iter_source_contacts(source: Any) -> Iterator[dict[str, str]]:
    """Yield the contacts of a listing and its venues, from the source data of an import that awaits review."""
    for contact in _get_objects(source, "contacts"):
        values = {name: str(contact.get(name) or "") for name in ("name", "title", "email", "phone")}
        numbers = [str(phone.get("number") or "") for phone in _get_objects(contact, "phones")]
        yield values | {"phone": values["phone"] or ", ".join(numbers)}
    for venue in _get_objects(source, "service_at_locations"):
        yield from _iter_source_contacts(venue)


def _get_objects(source: Any, key: str) -> list[dict[str, Any]]:
    if not isinstance(source, dict) or not isinstance(source.get(key), list):
        return []
    return [item for item in source[key] if isinstance(item, dict)]


def find_own_details(versions: Collection[ContactVersion]) -> set[str]:
    """Return the contacts' emails and numbers, except those that others use too, such as a switchboard."""
    their_ids = [version.pk for version in versions if version.kind == "contact"]
    others = Contact.objects.exclude(pk__in=their_ids)
    shared = set(phone_keys(Phone.objects.filter(service=None).values_list("number", flat=True)))
    # A venue's number is masked while a private contact has it, so leaving it would publish it.
    private = Contact.objects.filter(pk__in=their_ids, is_personal=True, agreed_on=None)
    shared -= phone_keys(private.values_list("phone", flat=True))
    shared |= phone_keys(Phone.objects.exclude(service=None).values_list("number", flat=True))
    shared |= phone_keys(others.values_list("phone", flat=True))
    for rows in (others, Service.objects.all(), Organization.objects.all()):
        shared.update(email.lower() for email in rows.values_list("email", flat=True))
    own = set()
    for version in versions:
        for detail in version.details:
            if detail not in shared or is_named_after(detail, version.name):
                own.add(detail)
    return own
