"""Add listings' contacts and text, ungoverned pages, families' comments and files to the subject access search."""

from collections.abc import Collection, Iterator
from datetime import date

from django.urls import reverse
from django.utils import timezone

from cms.integrations.kept_files import selectors as kept_files
from cms.integrations.personal_data.contacts import ContactVersion, list_versions
from cms.integrations.personal_data.eraser import Eraser, find_copies, get_readable_comments
from cms.integrations.personal_data.mentions import group_mentions
from cms.integrations.personal_data.places import Places
from cms.integrations.personal_data.website.matches import find_website_matches
from cms.models import FileText
from governance.admin.record_urls import get_record_url
from governance.data_protection.subject_access import SearchMatch, iter_strings
from governance.files.text import read_file_text
from governance.ledger.serializers import subject_of
from governance.models.redaction.matching import normalize_text
from localoffer.match_keys import phone_keys
from localoffer.models import AnnualReport, Comment

_COMMENT_FIELDS = ("words", "contact", "public_words", "response", "action", "changed")
_CONTEXT_WORDS = 12


def find_matches(names: Collection[str], period: tuple[date, date]) -> Iterator[SearchMatch]:
    """Yield the matches for these normalised names. The filter by body does not apply to them."""
    places = Places()
    contacts = _select_contacts(names, places)
    yield from _find_contacts(contacts, places, period)
    yield from _find_comments(names, period)
    yield from _find_listing_text(names, contacts, places)
    yield from find_website_matches(names, period)
    yield from _find_reports(names, period)
    yield from _find_files(names, period)
    yield from _find_governance_files(names, period)


def quote_mentions(text: str, names: Collection[str]) -> list[str]:
    """Return each mention of the names, with the words around it."""
    words = text.split()
    normalized = [normalize_text(word) for word in words]
    longest = max(len(name.split()) for name in names)
    quotes = []
    end = 0
    for start in range(len(words)):
        phrase = " ".join(normalized[start : start + longest])
        if start + longest > end and any(name in phrase for name in names):
            end = start + longest + _CONTEXT_WORDS
            quotes.append(" ".join(words[max(0, start - _CONTEXT_WORDS) : end]))
    return quotes


def _mentions(text: str, names: Collection[str]) -> bool:
    normalized = normalize_text(text)
    return any(name in normalized for name in names)


def _select_contacts(names: Collection[str], places: Places) -> list[ContactVersion]:
    numbers = phone_keys(names)
    return [version for version in list_versions(places) if _mentions(str(version), names) or numbers & version.details]


def _find_contacts(contacts: list[ContactVersion], places: Places, period: tuple[date, date]) -> Iterator[SearchMatch]:
    """Yield one match for each person on each listing, with all their versions."""
    found: dict[tuple[str, str], list[ContactVersion]] = {}
    for version in contacts:
        if period[0] <= version.saved_on <= period[1]:
            found.setdefault((version.place, version.person), []).append(version)
    for versions in found.values():
        first = versions[0]
        details = "; ".join(dict.fromkeys(map(str, versions)))
        yield SearchMatch(
            subject=f"{first.kind}:{first.pk}",
            kind="listing contact",
            entered=max(version.saved_on for version in versions).isoformat(),
            says=f"{places.labels[first.place]}: {details}",
            url=reverse("erase-contact", args=[first.kind, first.pk, first.position]),
            removal="Open it and select “Erase contact permanently”.",
        )


def _find_listing_text(names: Collection[str], contacts: list[ContactVersion], places: Places) -> Iterator[SearchMatch]:
    """Yield one match for each place that erasing the names would change. Text has no date to filter by."""
    eraser = Eraser([], names)
    # Comments have their own results.
    copies = [copy for copy in find_copies(eraser, places) if copy.model is not Comment]
    for place, mentions in group_mentions(copies, eraser, contacts).items():
        if not mentions:
            continue
        quotes = "; ".join(f"{mention.where}: “{mention.before}”" for mention in mentions)
        spellings = [spelling for mention in mentions for spelling in eraser.find_spellings(mention.before)]
        # Capitals sort first, so the link erases Will and leaves "will".
        name = min(spellings or names)
        yield SearchMatch(
            subject=f"directory:{place}",
            kind="listing text",
            entered="",
            says=f"{places.labels[place]}: {quotes}",
            url=reverse("erase-name", args=[place], query={"name": name}),
            removal="Open it and select “Erase name permanently”.",
        )


def describe_comment(comment: Comment) -> str:
    parts = [f"about: {comment.about_name}"]
    for field in Comment._meta.concrete_fields:
        if field.name in _COMMENT_FIELDS and (text := getattr(comment, field.name)):
            parts.append(f"{field.verbose_name}: {text}")
    return "; ".join(parts)


def _find_comments(names: Collection[str], period: tuple[date, date]) -> Iterator[SearchMatch]:
    numbers = phone_keys(names)
    for comment in get_readable_comments().filter(received_on__range=period).iterator():
        is_sender = numbers and numbers & phone_keys([comment.contact])
        if is_sender or any(_mentions(getattr(comment, name), names) for name in _COMMENT_FIELDS):
            yield SearchMatch(
                subject=f"comment:{comment.pk}",
                kind="Local Offer comment",
                entered=comment.received_on.isoformat(),
                says=describe_comment(comment),
                url=reverse("erase-comment", args=[comment.pk]),
                removal="Open it and select “Erase comment permanently”.",
            )


def _find_reports(names: Collection[str], period: tuple[date, date]) -> Iterator[SearchMatch]:
    """A published report keeps its own copy of the year's comments."""
    for report in AnnualReport.objects.filter(frozen_on__range=period):
        if texts := [text for text in iter_strings(report.values) if _mentions(text, names)]:
            yield SearchMatch(
                subject=f"annualreport:{report.pk}",
                kind="Local Offer annual report",
                entered=report.frozen_on.isoformat(),
                says=f"{report}, version {report.version}: {'; '.join(texts)}",
                url=report.get_absolute_url(),
                removal=(
                    "Ask for a correction that withholds earlier versions, in More > Statutory duties > Annual reports."
                ),
            )


def _find_files(names: Collection[str], period: tuple[date, date]) -> Iterator[SearchMatch]:
    files = FileText.objects.select_related("document").order_by("pk")
    for stored in files.iterator(chunk_size=20):
        file = stored.document
        added_on = timezone.localdate(file.created_at)
        if period[0] <= added_on <= period[1] and _mentions(stored.text, names):
            yield SearchMatch(
                subject=f"file:{file.pk}",
                kind="file",
                entered=added_on.isoformat(),
                says=f"in “{file.title}”: {' … '.join(quote_mentions(stored.text, names))}",
                url=file.url,
                removal="Ask an editor to replace or delete the file in Documents.",
            )


def _find_governance_files(names: Collection[str], period: tuple[date, date]) -> Iterator[SearchMatch]:
    """Yield one match for each file's content, however often it was uploaded."""
    files = kept_files.get_searchable_files().filter(kept_at__date__range=period).order_by("pk")
    by_hash = {file.sha256: file for file in files}
    for file in by_hash.values():
        text = kept_files.get_text(file)
        if text is None:  # The results must be complete even if the worker is behind.
            text = read_file_text(file)
        if text and _mentions(text, names):
            yield SearchMatch(
                subject=subject_of(file),
                kind="file",
                entered=timezone.localdate(file.kept_at).isoformat(),
                says=f"in “{file.name}”: {' … '.join(quote_mentions(text, names))}",
                url=get_record_url(file),
                removal="Open it, redact it and select “Request erasure”. Ask whoever added it for a clean copy.",
            )
