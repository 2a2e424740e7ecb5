"""What search needs on an empty site: postcodes, places, crisis contacts and synonyms. Quick when run
again, and it never overwrites what the council changed."""

import csv
from collections.abc import Callable

from django.db import transaction

from search.areas.actions import load_postcodes
from search.crisis import detection as crisis_detection
from search.lib.analysis import DATA
from search.lib.data_files import lines, rows
from search.models import CrisisContact, PracticeQuestion, SynonymGroup, SynonymVersion
from search.synonyms.actions import publish


def set_up(progress: Callable[[str], object] = lambda what: None) -> None:
    """Loads the postcodes of the site's area, the national crisis contacts, and synonyms with questions to try
    them on, where they are missing."""
    progress("postcodes")
    load_postcodes()
    progress("crisis contacts")
    set_up_crisis_contacts()
    progress("synonyms")
    if not SynonymVersion.objects.exists() and not SynonymGroup.objects.exists():
        set_up_synonyms()


def set_up_crisis_contacts() -> None:
    """The national contacts, confirmed by nobody yet; nothing where a site has some."""
    if not CrisisContact.objects.exists():
        CrisisContact.objects.bulk_create(
            CrisisContact(position=position, **row)
            for position, row in enumerate(crisis_detection.contact_rows(), start=1)
        )


@transaction.atomic
def set_up_synonyms() -> None:
    """The synonyms of the data file, published, and questions to try others on."""
    said: dict[str, dict[str, list[str]]] = {}
    for row in rows("synonyms.csv"):
        said.setdefault(row["display_term"], {}).setdefault(row["relation"], []).append(row["also_said"])
    as_written = {term.casefold(): term for term in said}
    for relation, file_name in (("same", "everyday_words.csv"), ("narrower", "narrower_words.csv")):
        for term, *others in csv.reader(lines(file_name)):
            known = said.setdefault(as_written.get(term.casefold(), term), {}).setdefault(relation, [])
            known += [other for other in others if other not in known]
    SynonymGroup.objects.bulk_create(
        SynonymGroup(term=term, **{relation: "\n".join(texts) for relation, texts in group.items()})
        for term, group in said.items()
    )
    questions = (DATA / "practice_questions.txt").read_text(encoding="utf-8").splitlines()
    PracticeQuestion.objects.bulk_create([PracticeQuestion(text=text) for text in questions], ignore_conflicts=True)
    publish(by=None, reason="As Signpost brings them")
