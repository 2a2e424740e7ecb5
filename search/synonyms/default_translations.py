"""Add the machine-written translations of the main SEND terms to a site's synonyms."""

from collections.abc import Iterable
from dataclasses import replace

from search.lexicon.thesaurus import Group
from search.lib.data_files import rows
from search.lib.translation_lines import MACHINE_WRITTEN
from search.models import LoadedTable, SynonymGroup
from search.synonyms.preview import draft_groups

TABLE_NAME = "translated terms"


def add_to_draft() -> None:
    LoadedTable.objects.get_or_create(name=TABLE_NAME, defaults={"version": "1"})
    SynonymGroup.objects.bulk_create(
        [
            SynonymGroup(term=group.term, translations="\n".join(group.translations))
            for group in with_defaults(draft_groups())
            if group.translations
        ],
        update_conflicts=True,
        unique_fields=["term"],
        update_fields=["translations"],
    )


def with_defaults(groups: Iterable[Group]) -> list[Group]:
    by_term = {group.term: group for group in groups}
    as_written = {term.casefold(): term for term in by_term}
    for row in rows("translated_terms.csv"):
        term = row.pop("term")
        group = by_term.get(as_written.get(term.casefold(), term), Group(term))
        defaults = tuple(f"{language} {MACHINE_WRITTEN}: {phrases}" for language, phrases in row.items())
        by_term[group.term] = replace(group, translations=group.translations or defaults)
    return list(by_term.values())
