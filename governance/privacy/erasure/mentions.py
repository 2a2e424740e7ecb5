"""A mention is what an officer ticks: one use of a name in one sentence of a record, with its copies in history."""

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass, field

from governance.models.hiding.matching import NameMatcher, TextMatcher, has_letters, normalize_text, squash
from governance.privacy.erasure.occurrences import Form, Occurrence, Quote

MIN_NAME_LENGTH = 2
_OUTCOMES = {
    Form.TEXT: "",
    Form.LINK: "The whole address will be removed.",
    Form.SLUG: "It will get a new address or file name, and the old one will stop working.",
}


@dataclass(frozen=True, slots=True)
class Record:
    """What a person would call the thing that mentions belong to. Its `key` never holds text, because erasures log it."""

    key: str
    title: str
    kind: str
    url: str = ""
    note: str = ""
    needs_two_officers: bool = False


@dataclass
class Mention:
    record: Record
    # What sets it apart from the record's other mentions.
    identity: str
    # The field or the kind of copy.
    where: str
    # What erasing it does, if that is more than replacing the name.
    outcome: str = ""
    # Why it cannot be erased here. It then has no tick box.
    advice: str = ""
    is_quoted: bool = True
    occurrences: list[Occurrence] = field(default_factory=list)

    @property
    def key(self) -> str:
        return hashlib.sha256(f"{self.record.key}\0{self.identity}".encode(errors="replace")).hexdigest()[:20]

    @property
    def quotes(self) -> list[Quote]:
        return list(dict.fromkeys(occurrence.quote for occurrence in self.occurrences)) if self.is_quoted else []

    @property
    def is_full_name(self) -> bool:
        """One word may be a namesake's or an ordinary word."""
        matchers = (occurrence.matcher for occurrence in self.occurrences)
        return any(not matcher.is_one_word and has_letters(matcher.clue) for matcher in matchers)

    @property
    def anchors(self) -> set[str]:
        """Its cells, and its turn in each. Unlike `key`, they survive the erasure of another name in its sentence."""
        return {occurrence.anchor for occurrence in self.occurrences}


def build_mention(record: Record, occurrence: Occurrence, where: str) -> Mention:
    identity = f"{occurrence.form.name} {occurrence.quote!r}"
    return Mention(record, identity, where, _OUTCOMES[occurrence.form], occurrences=[occurrence])


def merge_mentions(mentions: Iterable[Mention]) -> list[Mention]:
    """Join each mention's copies to the first, and put each record's mentions together."""
    by_record: dict[str, dict[str, Mention]] = {}
    for mention in mentions:
        first = by_record.setdefault(mention.record.key, {}).setdefault(mention.identity, mention)
        if first is not mention:
            first.occurrences += mention.occurrences
            first.advice = first.advice or mention.advice
    return [mention for of_record in by_record.values() for mention in of_record.values()]


def is_searchable(name: str) -> bool:
    return len(squash(normalize_text(name))) >= MIN_NAME_LENGTH


def build_name_matchers(names: Iterable[str]) -> list[TextMatcher]:
    """Return a matcher for each name, longest first."""
    return [
        NameMatcher(name) for name in sorted(set(names), key=lambda name: (-len(name), name)) if is_searchable(name)
    ]
