"""Quote what an erasure would change, for the search results and the confirmation screen."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher

from cms.integrations.personal_data.contacts import ContactVersion
from cms.integrations.personal_data.eraser import Copy, Eraser
from localoffer.models import Location, Organization, PlanRow, Service

_CONTEXT_WORDS = 10
_OWNERS = (Service, Organization, Location)


@dataclass(frozen=True, slots=True)
class Mention:
    """Some words around a name, before and after it is erased. `where` names the field or the kind of record."""

    where: str
    before: str
    after: str
    is_deleted: bool = False


def group_mentions(
    copies: Iterable[Copy], eraser: Eraser, contacts: Collection[ContactVersion]
) -> dict[str, list[Mention]]:
    """Map each place to its distinct mentions, current text first. The fields of `contacts` are left out."""
    contact_fields = {(contact.place, str(value)) for contact in contacts for value in contact.values.values()}
    by_place: dict[str, dict[str, Mention]] = {}
    for copy in sorted(copies, key=_is_history):
        mentions = by_place.setdefault(copy.place, {})
        for text in copy.texts:
            if copy.model not in _OWNERS and (copy.place, text) in contact_fields:
                continue
            for before, after in quote_changes(text, eraser.clean_text(text)):
                mentions.setdefault(before, Mention(_describe_location(copy), before, after))
    return {place: list(mentions.values()) for place, mentions in by_place.items()}


def _is_history(copy: Copy) -> bool:
    return hasattr(copy.model, "instance_type")


def _describe_location(copy: Copy) -> str:
    if _is_history(copy):
        return "earlier version"
    if copy.model is PlanRow:
        return "import"
    if copy.model not in _OWNERS:
        return str(copy.model._meta.verbose_name)
    (column,) = copy.cleaned
    if column == "extra":
        return "unpublished imported data"
    return str(copy.model._meta.get_field(column).verbose_name)


def quote_changes(text: str, cleaned: str) -> Iterator[tuple[str, str]]:
    old_words = text.split()
    new_words = cleaned.split()
    for group in SequenceMatcher(None, old_words, new_words).get_grouped_opcodes(_CONTEXT_WORDS):
        _, old_start, _, new_start, _ = group[0]
        _, _, old_end, _, new_end = group[-1]
        yield _quote(old_words, old_start, old_end), _quote(new_words, new_start, new_end)


def _quote(words: list[str], start: int, end: int) -> str:
    quote = " ".join(words[start:end])
    if start > 0:
        quote = f"… {quote}"
    if end < len(words):
        quote = f"{quote} …"
    return quote
