"""Load the initial postcodes, crisis contacts and synonyms. Idempotent, and never overwrites the council's edits."""

from collections.abc import Callable

from django.db import transaction

from search.areas.actions import load_postcodes
from search.crisis.checks import ADDED_WITH_THEMES
from search.crisis.site_contacts import contact_rows
from search.lib.analysis import DATA
from search.models import CrisisContact, LoadedTable, PracticeQuestion, SynonymGroup, SynonymVersion
from search.synonyms import default_translations, defaults
from search.synonyms.actions import publish


def set_up(progress: Callable[[str], object] = lambda what: None) -> None:
    """Load any missing postcodes, national crisis contacts, synonyms and test queries."""
    progress("postcodes")
    load_postcodes()
    progress("crisis contacts")
    set_up_crisis_contacts()
    progress("synonyms")
    if not SynonymVersion.objects.exists() and not SynonymGroup.objects.exists():
        set_up_synonyms()
    default_translations.add_once()
    defaults.upgrade_synonyms()


@transaction.atomic
def set_up_crisis_contacts() -> None:
    """Create the national contacts, unconfirmed. A site whose contacts predate themes gets the new ones, once."""
    _, is_first_run = LoadedTable.objects.get_or_create(name="crisis contacts", defaults={"version": "themes"})
    national = [
        CrisisContact(**{**row, "position": position, "themes": row.get("themes", "").split()})
        for position, row in enumerate(contact_rows(), start=1)
    ]
    if not CrisisContact.objects.exists():
        CrisisContact.objects.bulk_create(national)
    elif is_first_run:
        _add_themed_contacts(national)


def _add_themed_contacts(national: list[CrisisContact]) -> None:
    """Give the site's contacts their themes, and add the new ones last. Edits, order and deletions are kept."""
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


@transaction.atomic
def set_up_synonyms() -> None:
    """Load and publish the default synonyms, and load the test queries."""
    defaults.add_to_draft()
    default_translations.add_to_draft()
    questions = (DATA / "sample_queries.txt").read_text(encoding="utf-8").splitlines()
    PracticeQuestion.objects.bulk_create([PracticeQuestion(text=text) for text in questions], ignore_conflicts=True)
    publish(by=None, reason=defaults.FIRST_REASON)
