"""Remove a name, and a contact's email address and phone number, from text."""

import re
from collections.abc import Collection, Iterator
from typing import Any
from urllib.parse import unquote

from django.utils.text import capfirst, slugify

from cms.integrations.personal_data.contacts import KEY_PREFIX, ContactVersion, find_own_details, identify
from cms.integrations.personal_data.registry import squash
from governance.privacy.hiding.columns import ERASED
from governance.privacy.hiding.matching import TextMatcher, has_letters, normalize_text, redact_json
from localoffer.lib.contacts import strip_titles
from localoffer.models import (
    Contact,
)
from localoffer.privacy.masking import contact_secrets

# An undo log's entry for a contact may hold only an earlier name.
_UNDO_CLUE = "changedcontact"
_ADDRESS_PART = re.compile(r"[^/?&=#]+")
_FILE_EXTENSION = re.compile(r"\.[a-zA-Z]{2,4}\d?\Z")
_JOINED_WORDS = re.compile(r"\w+(?:[-.'’]\w+)*")
_URL_OR_EMAIL = re.compile(r"""\A/\S+\Z|(?:https?://|www\.)[^\s"<>]*[\w/]|(?<![\w.+'-])[\w.+'-]+@[\w.-]*\w""")


class Eraser:
    """Remove some contacts, and any other `names`, from text and JSON.

    Names match whole words in any case, except that a capitalised one-word name skips lower case: Will is not "will".
    """

    def __init__(self, versions: Collection[ContactVersion], names: Collection[str] = ()) -> None:
        self.people = {version.person for version in versions}
        self._contact_ids = [version.pk for version in versions if version.kind == "contact"]
        self._details: list[re.Pattern[str]] = []
        details = find_own_details(versions) if versions else set()
        for detail in details:
            contact = Contact(email=detail) if "@" in detail else Contact(phone=f"0{detail}")
            self._details += [secret.pattern for secret in contact_secrets(contact)]
        contact_names = {capfirst(strip_titles(version.name)) for version in versions}
        self._names: list[TextMatcher] = []
        for name in sorted({*contact_names, *names}, key=len, reverse=True):
            if is_searchable(name):
                self._names.append(TextMatcher(name, ERASED, frozenset()))
        slugs = [slug for matcher in self._names if has_letters(slug := _to_slug(matcher.said))]
        self._slugs = [_compile_slug(slug) for slug in slugs]
        self._full_name_slugs = [_compile_slug(slug) for slug in slugs if "-" in slug]

        # Squashed text that has none of these cannot change.
        self.clues = {squash(text) for text in (*self.people, *details, *(matcher.said for matcher in self._names))}
        if self._contact_ids:
            self.clues.add(_UNDO_CLUE)

    def has_name(self, text: str) -> bool:
        return any(matcher.is_in(text) for matcher in self._names)

    def is_in_url(self, url: str) -> bool:
        slug = _to_slug(url)
        return any(pattern.search(slug) for pattern in self._slugs)

    def clean_address(self, address: str) -> str:
        """Replace the names in a URL, slug or file name with "erased", so that it is still a valid one."""
        return _ADDRESS_PART.sub(lambda part: self._clean_address_part(part[0]), address)

    def _clean_address_part(self, part: str) -> str:
        stem = _FILE_EXTENSION.sub("", part)
        if not self.is_in_url(stem):
            return part
        slug = _to_slug(stem)
        for pattern in self._slugs:
            slug = pattern.sub("erased", slug)
        return slug + part.removeprefix(stem)

    def clean_joined_names(self, text: str) -> str:
        """Replace full names that are written as in a file name, which is where a picture's title comes from."""
        slug = _to_slug(text)
        for pattern in self._full_name_slugs:
            if pattern.search(slug):
                text = _erase_joined_words(text, pattern)
        return text

    def find_spellings(self, text: str) -> list[str]:
        """Return the names as they are written in `text`."""
        return [spelling for matcher in self._names for spelling in matcher.find_in(text)]

    def remove_contacts(self, value: Any) -> Any:
        """Leave whole contacts out of JSON, so that accepting a claim or an import does not add an empty one."""
        match value:
            case list():
                return [self.remove_contacts(item) for item in value if not self._is_undo_entry(item)]
            case dict():
                return dict(self._clean_items(value))
        return value

    def clean_text(self, text: str) -> str:
        """Replace each mention. A text that is only their URL, email address or phone number becomes empty."""
        for address in _URL_OR_EMAIL.findall(text):
            if self.is_in_url(address):
                if address == text:
                    return ""
                text = text.replace(address, ERASED)
        for pattern in self._details:
            if pattern.fullmatch(text):
                return ""
            text = pattern.sub(ERASED, text)
        for matcher in self._names:
            text = _erase_name(text, matcher)
        return text

    def _clean_items(self, values: dict[str, Any]) -> Iterator[tuple[str, Any]]:
        for key, value in values.items():
            if key == "contacts" and isinstance(value, list):
                yield key, self.remove_contacts([item for item in value if not self._is_contact(item)])
            elif not (key.startswith(KEY_PREFIX) and self._is_contact(value)):
                yield key, self.remove_contacts(value)

    def _is_undo_entry(self, item: Any) -> bool:
        """Return whether this is an entry in an undo log that would bring the contact back."""
        match item:
            case ["removed", "contact", values]:
                return self._is_contact(values)
            case ["changed", "contact", pk, values, *_]:
                return self._is_contact(values) or pk in self._contact_ids
        return False

    def _is_contact(self, value: Any) -> bool:
        return isinstance(value, dict) and identify(value) in self.people


def is_searchable(name: str) -> bool:
    return len(normalize_text(name).strip()) > 1


def _to_slug(text: str) -> str:
    words = re.sub(r"[/._+=?&@#<>]", " ", normalize_text(unquote(text)))
    return slugify(words, allow_unicode=True)


def _compile_slug(slug: str) -> re.Pattern[str]:
    """Match "robin-lowe" also in "RobinLowe2.jpg" and "robin-lowes-story"."""
    words = "-?".join(map(re.escape, slug.split("-")))
    return re.compile(rf"(?<![^\W\d]){words}s?(?![^\W\d])")


def _erase_joined_words(text: str, slug: re.Pattern[str]) -> str:
    return _JOINED_WORDS.sub(lambda words: ERASED if slug.search(_to_slug(words[0])) else words[0], text)


def _erase_name(text: str, name: TextMatcher) -> str:
    if " " in name.plain or name.said.islower():
        return str(redact_json(text, [name]))
    for spelling in name.find_in(text):
        if not spelling.islower():
            text = re.sub(rf"(?<!\w){re.escape(spelling)}(?!\w)", ERASED, text)
    return text


def find_contacts_named(name: str, versions: Collection[ContactVersion]) -> list[ContactVersion]:
    """Return the contacts that erasing `name` would delete, instead of leaving their details under half a name."""
    matcher = TextMatcher(name, ERASED, frozenset())
    return [version for version in versions if matcher.is_in(version.person)]
