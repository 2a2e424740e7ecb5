"""Update crisis contacts from before they had themes."""

from cms.repairs.once import run_once
from search.bootstrap import build_national_contacts
from search.crisis.checks import ADDED_WITH_THEMES
from search.models import CrisisContact


@run_once("crisis contacts")
def add_themed_contacts() -> None:
    """Give the site's contacts their themes, and add the new ones last. Edits, order and deletions are kept."""
    national = build_national_contacts()
    stored = list(CrisisContact.objects.all())
    by_slug = {contact.slug: contact for contact in stored}
    national_slugs = {contact.slug for contact in national}
    own_by_phone = {contact.phone.replace(" ", ""): contact for contact in stored if contact.slug not in national_slugs}
    own_by_phone.pop("", None)
    position = max(contact.position or 0 for contact in stored)
    for default in national:
        # The council may have added the same helpline itself. 111 alone does not say which service is meant.
        same_number = own_by_phone.get(default.phone.replace(" ", "")) if default.phone != "111" else None
        if existing := by_slug.get(default.slug) or same_number:
            existing.themes = existing.themes or default.themes
            existing.save(update_fields=["themes"])
        elif default.slug in ADDED_WITH_THEMES:
            default.position = position = position + 1
            default.save()
