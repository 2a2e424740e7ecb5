"""Store a source's contact that is nothing but a number as one of the listing's phone numbers."""

from localoffer.imports.types import Values
from localoffer.imports.writer.change_set import ChangeSet
from localoffer.models import Phone, Service

_KEY = "numbers"


def is_nameless(contact: Values) -> bool:
    has_other_details = any(contact.get(name) for name in ("name", "title", "email", "is_personal"))
    return bool(contact["phone"]) and not has_other_details


def sync_numbers(service: Service, contacts: list[Values], changes: ChangeSet) -> None:
    """Sync the numbers that came from `contacts`, leaving the listing's other numbers alone."""
    phones = changes.stored.children["phones"].get(service.pk, [])
    stored = [phone for phone in phones if phone.is_from_contact]
    wanted = [
        {"oruk_id": contact["oruk_id"], "number": contact["phone"], "is_from_contact": True}
        for contact in contacts
        if is_nameless(contact)
    ]
    changes.sync(Phone, ("service", service), stored, wanted, under=_KEY)
    if _KEY in changes.current.pending:
        changes.current.pending.add("parts.contacts")  # the digest that covers them
