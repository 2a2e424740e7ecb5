"""Find a name, and a contact's email address and phone number, wherever the directory has stored them."""

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import unquote

from django.apps import apps
from django.db import models
from django.utils.text import capfirst, slugify
from django_tasks_db.models import DBTaskResult
from wagtail.models import ModelLogEntry

from cms.integrations.personal_data.contacts import KEY_PREFIX, ContactVersion, find_own_details, identify
from cms.integrations.personal_data.places import Places
from governance.models.redaction.columns import ERASED
from governance.models.redaction.matching import TextMatcher, has_letters, normalize_text, redact_json
from localoffer.lib.contacts import strip_titles
from localoffer.models import (
    Claim,
    Comment,
    Contact,
    ImportPlan,
    Location,
    Organization,
    Patch,
    PlanRow,
    ReviewRequest,
    Service,
    ServiceAtLocation,
)
from localoffer.models.feedback import UNREAD_FLAGGED, CommentQuerySet
from localoffer.privacy.masking import contact_secrets, must_be_whole
from signpost.background.tasks import EMAIL_QUEUE

_OWNERS = (Service, Organization, Location, ServiceAtLocation, Patch)
# Without its source's ID, the next import would add the listing again, with the contact.
_IDENTIFIERS = ("source", "source_id", "merged_sources", "slug", "key", "token", "object_id")
# Their senders are owed an answer.
_REPLY_ADDRESSES = ((Claim, "email"), (Comment, "contact"))
_ADDRESS_PART = re.compile(r"[^/?&=#]+")
_FILE_EXTENSION = re.compile(r"\.[a-zA-Z]{2,4}\d?\Z")
_JOINED_WORDS = re.compile(r"\w+(?:[-.'’]\w+)*")
_URL_OR_EMAIL = re.compile(r"""\A/\S+\Z|(?:https?://|www\.)[^\s"<>]*[\w/]|(?<![\w.+'-])[\w.+'-]+@[\w.-]*\w""")


class Eraser:
    """Remove some contacts, and any other `names`, from text and JSON. `found` collects the texts that mentioned them.

    Names match whole words in any case, except that a capitalised one-word name skips lower case: Will is not "will".
    """

    def __init__(self, versions: Collection[ContactVersion], names: Collection[str] = ()) -> None:
        self.people = {version.person for version in versions}
        self.found: list[str] = []
        self._contact_ids = [version.pk for version in versions if version.kind == "contact"]
        self._details: list[re.Pattern[str]] = []
        for detail in find_own_details(versions):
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

    def clean(self, value: Any) -> Any:
        match value:
            case str() if value:
                cleaned = self.clean_text(value)
                if cleaned != value:
                    self.found.append(value)
                return cleaned
            case list():
                return [self.clean(item) for item in value if not self._is_undo_entry(item)]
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
        """Leave out whole contacts, so that accepting a claim or an import does not add an empty one."""
        for key, value in values.items():
            if key == "contacts" and isinstance(value, list):
                yield key, self.clean([item for item in value if not self._is_contact(item)])
            elif not (key.startswith(KEY_PREFIX) and self._is_contact(value)):
                yield key, self.clean(value)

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


@dataclass(frozen=True, slots=True)
class Copy:
    """A column of one row that mentions the person. `cleaned` maps the column to its new value."""

    model: Any
    pk: Any
    place: str
    texts: list[str]
    cleaned: dict[str, Any]


def get_readable_comments() -> CommentQuerySet:
    """Leave out the comments that are held for safeguarding, or that a moderator has yet to read."""
    return Comment.objects.in_ordinary_queues().exclude(UNREAD_FLAGGED)


def find_copies(eraser: Eraser, places: Places) -> list[Copy]:
    copies = []
    for rows in _iter_tables():
        fields = list(_iter_text_fields(rows.model))
        if not fields:
            continue
        for row in rows.order_by().values().iterator():
            pk = row[rows.model._meta.pk.attname]
            for field in fields:
                eraser.found = []
                value = eraser.clean(row[field.attname])
                if value != row[field.attname]:
                    cleaned = {field.attname: _fit_column(value, field)}
                    copies.append(Copy(rows.model, pk, places.locate(row), eraser.found, cleaned))
    return copies


def _fit_column(value: Any, field: Any) -> Any:
    if must_be_whole(field):
        return ""
    if field.max_length:
        return value[: field.max_length]
    return value


def _iter_tables() -> Iterator[models.QuerySet[Any]]:
    """Yield every table that refers to a listing, organisation or venue, so that a new one is covered too."""
    for model in apps.get_app_config("localoffer").get_models():
        current = getattr(model, "instance_type", model)  # set on history models
        has_owner = any(field.related_model in _OWNERS for field in current._meta.concrete_fields)
        if model is Comment:
            yield get_readable_comments()
        elif has_owner or current in (*_OWNERS, ImportPlan, PlanRow, ReviewRequest):
            yield model._base_manager.all()
    yield ModelLogEntry.objects.filter(content_type__app_label="localoffer")
    yield DBTaskResult.objects.filter(queue_name=EMAIL_QUEUE).exclude(finished_at=None)


def _iter_text_fields(model: Any) -> Iterator[Any]:
    for field in model._meta.concrete_fields:
        is_text = isinstance(field, models.CharField | models.TextField | models.JSONField) and not field.choices
        if is_text and field.name not in _IDENTIFIERS and (model, field.name) not in _REPLY_ADDRESSES:
            yield field
