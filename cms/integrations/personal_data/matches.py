"""Add every record outside governance, and every file, to the subject access search."""

from collections.abc import Iterator, Sequence
from datetime import date
from itertools import groupby

from django.urls import reverse

from cms.integrations.personal_data.files import find_governance_files, find_library_files
from cms.integrations.personal_data.mentions import ContactMention, SiteSearch
from cms.integrations.personal_data.places import to_subject
from cms.integrations.personal_data.registry import get_date
from cms.integrations.personal_data.rules import get_readable_comments
from governance.models.hiding.matching import TextMatcher
from governance.privacy.erasure.mentions import Mention, Record
from governance.privacy.subject_access import Period, SearchMatch
from localoffer.match_keys import phone_keys
from localoffer.models import Comment

_COMMENT_FIELDS = ("words", "contact", "public_words", "response", "action", "changed")


def find_matches(matchers: Sequence[TextMatcher], period: Period) -> Iterator[SearchMatch]:
    """Yield one match for each record. The filter by body does not apply to them, and undated text is in any period."""
    found = SiteSearch(matchers).find_mentions()
    mentions = [mention for mention in found if _is_in_period(mention, period) and not _is_comment(mention)]
    for record, of_record in groupby(mentions, lambda mention: mention.record):
        yield _build_match(record, list(of_record), matchers[0].said)
    yield from _find_comments(matchers, period)
    yield from find_library_files(matchers, period)
    yield from find_governance_files(matchers, period)


def _is_comment(mention: Mention) -> bool:
    """Return whether `_find_comments()` reports it."""
    cells = (occurrence.cell for occurrence in mention.occurrences)
    return mention.is_quoted and any(cell.model is Comment and cell.field.name in _COMMENT_FIELDS for cell in cells)


def _list_dates(mention: Mention) -> list[date | None]:
    if isinstance(mention, ContactMention):
        return [version.saved_on for version in mention.versions]
    return [get_date(occurrence.cell) for occurrence in mention.occurrences] or [None]


def _is_in_period(mention: Mention, period: Period) -> bool:
    return any(day is None or period[0] <= day <= period[1] for day in _list_dates(mention))


def _build_match(record: Record, mentions: list[Mention], name: str) -> SearchMatch:
    subject = to_subject(record.key)
    kind = record.kind.lower()
    entered = max((day.isoformat() for mention in mentions for day in _list_dates(mention) if day), default="")
    if not any(mention.is_quoted for mention in mentions):
        return SearchMatch(subject, kind, entered, "This record has the name.", removal=mentions[0].advice)
    quotes: dict[str, str] = {}
    for mention in mentions:
        if isinstance(mention, ContactMention):
            texts = [str(version) for version in mention.versions]
        else:
            texts = [occurrence.paragraph for occurrence in mention.occurrences]
        for text in texts:
            quotes.setdefault(text, f"{mention.where}: “{text}”")
    says = f"{record.title}: {'; '.join(quotes.values())}".removesuffix(": ")
    if all(mention.advice for mention in mentions):
        return SearchMatch(subject, kind, entered, says, record.url, mentions[0].advice)
    url = reverse("erase-name", query={"name": name, "record": record.key})
    return SearchMatch(subject, kind, entered, says, url, "Open it, and tick the mentions to erase.")


def describe_comment(comment: Comment) -> str:
    parts = [f"about: {comment.about_name}"]
    for field in Comment._meta.concrete_fields:
        if field.name in _COMMENT_FIELDS and (text := getattr(comment, field.name)):
            parts.append(f"{field.verbose_name}: {text}")
    return "; ".join(parts)


def _find_comments(matchers: Sequence[TextMatcher], period: Period) -> Iterator[SearchMatch]:
    """A family's comment is quoted whole, and can be erased whole."""
    numbers = phone_keys(matcher.said for matcher in matchers)
    for comment in get_readable_comments().filter(received_on__range=period).iterator():
        is_sender = numbers and numbers & phone_keys([comment.contact])
        if is_sender or any(matcher.is_in(getattr(comment, name)) for name in _COMMENT_FIELDS for matcher in matchers):
            yield SearchMatch(
                subject=f"comment:{comment.pk}",
                kind="Local Offer comment",
                entered=comment.received_on.isoformat(),
                says=describe_comment(comment),
                url=reverse("erase-comment", args=[comment.pk]),
                removal="Open it and select “Erase comment permanently”.",
            )
