"""Group what the search finds outside governance into the mentions that an officer ticks."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from pathlib import Path

from wagtail.admin.models import FormState
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Comment, CommentReply, ModelLogEntry, PageLogEntry, Revision

from cms.integrations.personal_data.addresses import NewAddresses
from cms.integrations.personal_data.contacts import ContactVersion, find_own_details, list_versions
from cms.integrations.personal_data.files import find_imported_files
from cms.integrations.personal_data.places import Places, get_noun, get_place
from cms.integrations.personal_data.registry import OLD_PAGE_COPY, find_cells, get_rule, is_in_directory
from cms.integrations.personal_data.rules import Action
from cms.models import OldFile, OldPage
from governance.models.hiding.matching import Edit, TextMatcher, has_letters
from governance.privacy.erasure.cells import Cell
from governance.privacy.erasure.mentions import Mention, Record, build_mention, merge_mentions
from governance.privacy.erasure.occurrences import Form, Occurrence, find_occurrences, may_mention
from localoffer.match_keys import phone_keys
from localoffer.models import Location, Organization, PlanRow, Service
from localoffer.privacy.masking import must_be_whole
from signpost.phones.recogniser import build_number_pattern

_OWNERS = (Service, Organization, Location)
_TABLE_NAMES = {
    PlanRow: "import",
    Revision: "saved version",
    PageLogEntry: "page history",
    ModelLogEntry: "history",
    Comment: "comment in the editor",
    CommentReply: "comment in the editor",
    FormState: "editor’s preview",
    Redirect: "redirect",
    OldPage: "import of the old website",
    OldFile: "import of the old website",
}
_COLUMN_NAMES = {"slug": "address", "file": "file name", "extra": "unpublished imported data"}
_IN_A_STRATEGY = (
    "It belongs to a strategy or plan, so two officers must erase that version. "
    "Then ask an editor to delete any file that is left, and search again."
)


@dataclass
class ContactMention(Mention):
    """A listing's contact. It covers every copy, and their own email address and phone number in that listing."""

    versions: list[ContactVersion] = field(default_factory=list)


@dataclass
class FileMention(Mention):
    path: Path = field(default_factory=Path)


class NumberMatcher(TextMatcher):
    """Matches a phone number, given as its digits, however it is spaced."""

    @cached_property
    def words(self) -> re.Pattern[str]:
        return re.compile(rf"(?<!\d){build_number_pattern(self.said)}(?!\d)")


class SiteSearch:
    """One search of everything outside governance."""

    def __init__(self, matchers: Sequence[TextMatcher]) -> None:
        self.places = Places()
        numbers = phone_keys(matcher.said for matcher in matchers if not has_letters(matcher.said))
        self._names = [*map(NumberMatcher, numbers), *matchers]
        self._everyone = list_versions(self.places)
        self._contacts = [version for version in self._everyone if self._is_named(version)]
        details = sorted(find_own_details(self._contacts)) if self._contacts else []
        self._matchers = [
            *(TextMatcher(text) if "@" in text else NumberMatcher(text) for text in details),
            *self._names,
        ]

    def _is_named(self, version: ContactVersion) -> bool:
        return any(matcher.find(str(version)) for matcher in self._names)

    def find_mentions(self) -> list[Mention]:
        occurrences = self.find_occurrences()
        addresses = NewAddresses(occurrences, self.places)
        mentions = [*self._list_contacts(), *(self.classify(occurrence, addresses) for occurrence in occurrences)]
        return merge_mentions([*mentions, *self._list_files()])

    def find_occurrences(self) -> list[Occurrence]:
        cells = find_cells(partial(may_mention, self._matchers))
        return [occurrence for cell in cells for occurrence in find_occurrences(cell, self._matchers)]

    def classify(self, occurrence: Occurrence, addresses: NewAddresses) -> Mention:
        """Return a mention with this one occurrence. Those with the same key are its copies."""
        cell = occurrence.cell
        rule = get_rule(cell)
        place = self.places.locate_cell(cell)
        mention = build_mention(self.places.get_record(place), occurrence, describe_cell(cell))
        if rule.action is Action.RESTRICT:
            record = Record(
                get_place(cell.model, cell.row.pk), "Held for safeguarding", get_noun(cell.model).capitalize()
            )
            return replace(mention, record=record, identity="held", advice=rule.reason, is_quoted=False)
        if rule.action is Action.KEEP:
            # A kept record is named as itself, and not as the listing or page that it is about.
            is_own = isinstance(cell.row.pk, int) and not cell.is_history
            record = self.places.get_record(get_place(cell.model, cell.row.pk)) if is_own else mention.record
            return replace(mention, record=record, identity=f"kept {mention.identity}", advice=rule.reason)
        if place in self.places.governed:
            return replace(mention, advice=_IN_A_STRATEGY)
        if rule.action is Action.DELETE or cell.field.name == OLD_PAGE_COPY:
            noun = "copy" if cell.field.name == OLD_PAGE_COPY else get_noun(cell.model)
            identity = f"delete {cell.model._meta.label} {cell.row.pk}"
            return replace(mention, identity=identity, outcome=f"This whole {noun} will be deleted.")
        if occurrence.form is not Form.TEXT and (address := addresses.find(occurrence)):
            outcome = f"The address will end in “{address.slug}”. Our own links will follow, and the old address will stop working."
            moved = [occurrence.with_slug(address.slug)]
            return Mention(self.places.get_record(address.place), "address", "address", outcome, occurrences=moved)
        return self._classify_text(mention, occurrence)

    def _classify_text(self, mention: Mention, occurrence: Occurrence) -> Mention:
        cell = occurrence.cell
        is_only_a_number = (
            isinstance(occurrence.matcher, NumberMatcher) and occurrence.paragraph == occurrence.quote.words
        )
        if is_in_directory(cell) and must_be_whole(cell.field):
            mention.occurrences = [replace(occurrence, edits=(Edit(0, len(cell.text), ""),))]
            mention.outcome = "The whole field will be left blank."
        elif is_only_a_number:
            mention.occurrences = [
                replace(occurrence, edits=tuple(edit._replace(text="") for edit in occurrence.edits))
            ]
        for contact in self._contacts:
            is_copy = occurrence.paragraph in contact.texts and cell.model not in _OWNERS
            is_detail = occurrence.matcher not in self._names and occurrence.matcher.said in contact.details
            if contact.place == mention.record.key and (is_copy or is_detail):
                mention.identity = _identify(contact)
                break
        return mention

    def _list_contacts(self) -> Iterator[ContactMention]:
        """Also offer the other names that a contact has had, which may be misspellings or successors."""
        contact_ids = {version.contact_id for version in self._contacts} - {None}
        people = {(version.place, version.person) for version in self._contacts}
        people |= {(version.place, version.person) for version in self._everyone if version.contact_id in contact_ids}
        found: dict[tuple[str, str], list[ContactVersion]] = {}
        for version in self._everyone:
            if (version.place, version.person) in people:
                found.setdefault((version.place, version.person), []).append(version)
        for (place, _), versions in found.items():
            outcome = f"This contact will be deleted, with every copy: {'; '.join(dict.fromkeys(map(str, versions)))}."
            is_named = any(version in self._contacts for version in versions)
            where = "contact" if is_named else "the same contact under another name"
            yield ContactMention(
                self.places.get_record(place), _identify(versions[0]), where, outcome, versions=versions
            )

    def _list_files(self) -> Iterator[FileMention]:
        for key, path in find_imported_files(self._names).items():
            record = Record(key, "A file that was uploaded for an import", "Imported file")
            outcome = "The whole file will be deleted. To read it again, the import needs a new copy."
            yield FileMention(record, "file", "somewhere in the file", outcome, path=path)


def _identify(contact: ContactVersion) -> str:
    return f"contact {contact.person}"


def describe_cell(cell: Cell) -> str:
    """Name the column of a record, or the kind of row that holds a copy of it."""
    if cell.is_history:
        return "earlier version"
    if cell.field.name == OLD_PAGE_COPY:
        return "stored copy of the whole old page"
    if cell.model in _TABLE_NAMES:
        return _TABLE_NAMES[cell.model]
    if is_in_directory(cell) and cell.model not in _OWNERS:
        return f"{get_noun(cell.model)}, {cell.field.verbose_name}"
    return _COLUMN_NAMES.get(cell.field.name) or str(cell.field.verbose_name)
