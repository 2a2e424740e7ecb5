"""Load the initial postcodes, crisis contacts and synonyms. Idempotent, and never overwrites the council's edits."""

from collections.abc import Callable

from django.db import transaction

from search.areas.actions import load_postcodes
from search.crisis.site_contacts import contact_rows
from search.lib.analysis import DATA
from search.models import CrisisContact, PracticeQuestion, SynonymGroup, SynonymVersion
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


def set_up_crisis_contacts() -> None:
    """Create the national contacts, unconfirmed, if the site has none."""
    if not CrisisContact.objects.exists():
        CrisisContact.objects.bulk_create(build_national_contacts())


def build_national_contacts() -> list[CrisisContact]:
    return [
        CrisisContact(**{**row, "position": position, "themes": row.get("themes", "").split()})
        for position, row in enumerate(contact_rows(), start=1)
    ]


@transaction.atomic
def set_up_synonyms() -> None:
    """Load and publish the default synonyms, and load the test queries."""
    defaults.add_to_draft()
    default_translations.add_to_draft()
    questions = (DATA / "sample_queries.txt").read_text(encoding="utf-8").splitlines()
    PracticeQuestion.objects.bulk_create([PracticeQuestion(text=text) for text in questions], ignore_conflicts=True)
    publish(by=None, reason=defaults.FIRST_REASON)
