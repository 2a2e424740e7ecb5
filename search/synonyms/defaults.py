"""Load the default synonyms."""

import csv
from collections.abc import Iterable
from dataclasses import replace
from typing import Any, NamedTuple

from search.lexicon.thesaurus import Group
from search.lib.data_files import lines, rows
from search.models import SynonymGroup

# Every release has given this reason for the first version, which holds its defaults unedited.
FIRST_REASON = "As Signpost brings them"
RELATIONS = ("same", "narrower", "related")


class Entry(NamedTuple):
    """One line of a group. `key` is the group's main term without case."""

    key: str
    relation: str
    text: str


def read_default_groups() -> list[Group]:
    triples = [(row["display_term"], row["relation"], row["also_said"]) for row in rows("synonyms.csv")]
    for relation, file_name in (("same", "everyday_words.csv"), ("narrower", "narrower_words.csv")):
        for term, *others in csv.reader(lines(file_name)):
            triples += [(term, relation, other) for other in others]
    entries = [Entry(term.casefold(), relation, text) for term, relation, text in triples]
    return fill_groups([Group(term) for term, _, _ in triples], entries)


def add_to_draft() -> None:
    SynonymGroup.objects.bulk_create(
        SynonymGroup(term=group.term, **build_fields(group)) for group in read_default_groups()
    )


def fill_groups(groups: Iterable[Group], entries: Iterable[Entry]) -> list[Group]:
    """Return the first group for each term, with these entries instead of its own. Empty groups are left out."""
    by_key: dict[str, Group] = {}
    for group in groups:
        by_key.setdefault(group.term.casefold(), Group(group.term, translations=group.translations))
    for key, relation, text in dict.fromkeys(entries):
        group = by_key[key]
        change: dict[str, Any] = {relation: (*getattr(group, relation), text)}
        by_key[key] = replace(group, **change)
    return [group for group in by_key.values() if group != Group(group.term)]


def build_fields(group: Group) -> dict[str, str]:
    return {relation: "\n".join(getattr(group, relation)) for relation in RELATIONS}
