"""Merge a release's changes to the default synonyms into a site's own."""

from collections.abc import Iterable, Sequence

from django.db import transaction

from search.lexicon.thesaurus import Group, groups_of
from search.models import LoadedTable, SynonymGroup, SynonymVersion
from search.synonyms import default_translations
from search.synonyms.actions import publish, restore_version
from search.synonyms.defaults import FIRST_REASON, RELATIONS, Entry, build_fields, fill_groups, read_default_groups
from search.synonyms.preview import draft_groups


@transaction.atomic
def add_translations() -> None:
    """Upgrade a site that has never had them. Its editors' unpublished changes stay unpublished."""
    if LoadedTable.objects.filter(name=default_translations.TABLE_NAME).exists():
        return
    default_translations.add_to_draft()
    if newest := SynonymVersion.objects.select_for_update().first():
        SynonymVersion.objects.create(
            number=newest.number + 1,
            groups=[group.as_json() for group in default_translations.with_defaults(groups_of(newest.groups))],
            reason="Signpost added machine-written translations",
        )


@transaction.atomic
def upgrade_synonyms() -> None:
    """Update the draft and the published synonyms separately, so that editors' unpublished changes stay unpublished."""
    newest = SynonymVersion.objects.select_for_update().first()
    old = _find_previous_defaults()
    if newest is None or not old:
        return
    new = read_default_groups()
    if set(_list_entries(old)) == set(_list_entries(new)):
        return

    drafts = draft_groups()
    merged = merge_defaults(drafts, old=old, new=new)
    emptied = {group.term for group in drafts} - {group.term for group in merged}
    SynonymGroup.objects.filter(term__in=emptied).delete()
    for group in set(merged) - set(drafts):
        SynonymGroup.objects.update_or_create(term=group.term, defaults=build_fields(group))

    published = merge_defaults(groups_of(newest.groups), old=old, new=new)
    SynonymVersion.objects.create(
        number=newest.number + 1,
        groups=[group.as_json() for group in published],
        defaults=[group.as_json() for group in new],
        reason="Signpost updated its default synonyms",
    )


@transaction.atomic
def set_aside_unpublished_changes() -> None:
    """Keep an old release's draft as a version to restore, because the next save would publish it unseen."""
    in_use = SynonymVersion.objects.first()
    if in_use and publish(by=None, reason="Unpublished changes, set aside by an upgrade"):
        restore_version(version=in_use, by=None)


def merge_defaults(groups: Sequence[Group], *, old: Sequence[Group], new: Sequence[Group]) -> list[Group]:
    """Apply the difference between two sets of defaults to a site's groups, line by line.

    A line or group that an editor added, moved or deleted stays as they left it.
    """
    entries = _list_entries(groups)
    old_entries = set(_list_entries(old))
    new_entries = _list_entries(new)
    withdrawn = old_entries.difference(new_entries)
    merged = [entry for entry in entries if entry not in withdrawn]

    deleted_keys = {entry.key for entry in old_entries} - {entry.key for entry in entries}
    # In any group, because a release may move a line to another.
    deleted_texts = {entry.text for entry in old_entries.difference(entries)}
    own_lines = {(entry.key, entry.text) for entry in entries if entry not in old_entries}
    for entry in new_entries:
        is_edited = entry.key in deleted_keys or entry.text in deleted_texts or (entry.key, entry.text) in own_lines
        if entry not in old_entries and not is_edited:
            merged.append(entry)
    return fill_groups([*groups, *new], merged)


def _find_previous_defaults() -> list[Group]:
    """Return the defaults that the site last received, if it ever had any."""
    upgrade = SynonymVersion.objects.filter(defaults__isnull=False).first()
    if upgrade and upgrade.defaults:
        return groups_of(upgrade.defaults)
    first = SynonymVersion.objects.filter(number=1, reason=FIRST_REASON).first()
    return groups_of(first.groups) if first else []


def _list_entries(groups: Iterable[Group]) -> list[Entry]:
    entries = []
    for group in groups:
        for relation in RELATIONS:
            entries += [Entry(group.term.casefold(), relation, text) for text in getattr(group, relation)]
    return entries
