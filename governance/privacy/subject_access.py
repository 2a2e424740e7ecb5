"""Search governance data by name, body and period, for subject access and freedom of information requests.

See article 15 of the UK GDPR and the Freedom of Information Act 2000. The officer must review the results, because
the same text may name other people.
"""

import json
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from typing import Any, TypeAlias

from django.db.models import ForeignKey, Model, Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from wagtail import hooks
from wagtail.models import Revision

from governance.audit.field_changes import RelatedNames, display_value
from governance.audit.record_history import name_user
from governance.audit.timeline import entries
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.serializers import format_timestamp, serialize_unredacted, subject_of
from governance.documents.text_diff import extract_paragraphs
from governance.models import (
    Body,
    ConsultationComment,
    Edition,
    KeptFile,
    Membership,
    Person,
    Pin,
    PinnedFile,
    Reviewer,
    SubmittedUpdate,
)
from governance.privacy import page_comments, page_text
from governance.privacy.erasure import repeats as erasure_repeats
from governance.privacy.hiding.columns import ERASED, text_columns
from governance.privacy.hiding.kinds import KINDS
from governance.privacy.hiding.matching import normalize_text, searchable_text
from governance.privacy.hiding.related_rows import by_kind

# Other apps add their matches. Each hook takes the normalised names and the (first, last) days of the period.
SEARCH_HOOK = "find_subject_access_matches"

# Labels for text that is not in the row's current columns.
_EARLIER = "in an earlier version"
_WHY = "why it was changed"

# The IDs, by model, that refer to a person: their own row, and the seats used for attendance, interests and votes.
References: TypeAlias = Mapping[type[Model], set[int]]


@dataclass(frozen=True, slots=True)
class SearchMatch:
    """A matching row, with the time of its last ledger entry, the matching text and how to remove it."""

    subject: str
    kind: str
    entered: str
    says: str
    url: str = ""
    removal: str = ""
    # Who wrote this version of a draft.
    author: str = ""

    @property
    def model_name(self) -> str:
        return self.subject.partition(":")[0]

    @property
    def pk(self) -> int:
        return int(self.subject.partition(":")[2])


def search_by_name(
    name: str, *, body: Body | None = None, since: date | None = None, until: date | None = None
) -> list[SearchMatch]:
    """Return every row whose current or past text contains the name, or that refers to a person of that name.

    Matching is normalised. Anyone who has or had the name is also searched for under their other names.
    """
    name = normalize_text(name).strip()
    if not name:
        return []
    names_by_person = {
        pk: {normalize_text(name).strip() for name in names} for pk, names in erasure_repeats.all_names().items()
    }
    persons = {pk for pk, names in names_by_person.items() if any(name in known_name for known_name in names)}
    references: References = {
        Person: persons,
        Membership: set(Membership.objects.filter(person__in=persons).values_list("pk", flat=True)),
    }
    names = {name}.union(*(names_by_person[pk] for pk in persons)) - {normalize_text(ERASED)}
    matching_texts = _texts(names)
    numbers = by_kind(matching_texts)
    matches = []
    for model in ledger_registry.recorded_models():
        for row in _rows(model, numbers.get(str(model._meta.model_name), []), references, body):
            if line := _build_match(row, matching_texts.get(subject_of(row), {}), references, since, until):
                matches.append(_quote_snapshot(line, row, names) if isinstance(row, Pin) else line)
    period = (since or date.min, until or date.max)
    matches += _consultation_matches(numbers, body, period)
    matches += _submitted_update_matches(numbers.get("submittedupdate", ()), persons, body, period)
    matches += _page_text_matches(names, body, period)
    matches += _page_comment_matches(names, persons, body, period)
    matches = [_add_removal(match) for match in matches]
    for find_matches in hooks.get_hooks(SEARCH_HOOK):
        matches += find_matches(names, period)
    return matches


def _quote_snapshot(match: SearchMatch, pin: Pin, names: Collection[str]) -> SearchMatch:
    """Add the authors, and quote the paragraphs that have a name in place of the stored JSON and HTML."""

    def has_name(text: str) -> bool:
        return any(name in searchable_text(text) for name in names)

    match = replace(match, author=", ".join(map(str, pin.authors.all())) or str(pin.pinned_by or ""))
    paragraphs = list(filter(has_name, [pin.title, *extract_paragraphs(pin.html)]))
    if not paragraphs:
        # A link's URL or a file's name is not in the visible text.
        stored = [json.loads(text) for text in (pin.content, pin.manifest) if text.startswith("{")]
        paragraphs = list(dict.fromkeys(filter(has_name, page_text.iter_paragraphs(stored))))
    if paragraphs:
        return replace(match, says=f"in “{pin}”: {' … '.join(paragraphs)}")
    if any(map(has_name, (pin.html, pin.content, pin.manifest))):
        return replace(match, says=f"in the formatting of “{pin}”, such as a link’s title")
    return match


def _add_removal(match: SearchMatch) -> SearchMatch:
    if match.kind == "page comment":
        url = reverse("governance_admin:page-comments", args=[match.pk])
        removal = "Open it and select “Erase selected comments”."
    else:
        url = reverse("governance_admin:record", args=[match.model_name, match.pk])
        removal = "Open it, redact it if it is public, and select “Request erasure”."
    if match.kind == "draft":
        removal = "Ask the lead officer to change the draft. Erase any version that was circulated or submitted."
    return replace(match, url=url, removal=removal)


def files(
    *, body: Body | None = None, since: date | None = None, until: date | None = None
) -> list[KeptFile | PinnedFile]:
    """Return the stored files, without duplicates. They must be reviewed by hand, because not all text can be read."""
    entered = set(entries(since=since, until=until).values_list("subject", flat=True))
    stored = [*_rows_for_body(KeptFile, body), *_rows_for_body(PinnedFile, body)]
    return list({file.sha256: file for file in stored if subject_of(file) in entered and file.name != ERASED}.values())


def _consultation_matches(
    numbers: Mapping[str, Collection[int]], body: Body | None, period: tuple[date, date]
) -> Iterator[SearchMatch]:
    """Yield the matching reviewers and comments, and all that they wrote and were answered. The ledger dates none of them."""
    reviewers = numbers.get("reviewer", ())
    for row in _rows_for_body(Reviewer, body).filter(pk__in=reviewers, invited_on__range=period):
        says = f"name: {row.name}; email: {row.email or 'none'}; asked to comment on: {row.consultation}"
        yield SearchMatch(subject_of(row), "reviewer", row.invited_on.isoformat(), says)
    comments = _rows_for_body(ConsultationComment, body).filter(
        Q(pk__in=numbers.get("consultationcomment", ())) | Q(reviewer__in=reviewers), received_on__range=period
    )
    for row in comments.exclude(status=ConsultationComment.Status.HELD).exclude(text="").prefetch_related("themes"):
        says = f"text: {row.text}" + (f"; published as: {row.public_text}" if row.public_text else "")
        for theme in row.themes.all():
            if theme.response_type:
                says += f"; answer: {theme.get_response_type_display()}: {theme.response}"
        yield SearchMatch(subject_of(row), "consultation comment", row.received_on.isoformat(), says)


def _submitted_update_matches(
    pks: Collection[int], persons: Collection[int], body: Body | None, period: tuple[date, date]
) -> Iterator[SearchMatch]:
    """Yield the updates that mention the name or that the person sent. A private note is searched but not quoted."""
    updates = _rows_for_body(SubmittedUpdate, body).filter(Q(pk__in=pks) | Q(author__in=persons), dated__range=period)
    for row in updates.select_related("author"):
        note = row.private_note and "ask the plan’s lead officer for it"
        parts = {"sent by": row.author, "progress": row.text, "returned": row.return_reason, "private note": note}
        says = "; ".join(f"{label}: {text}" for label, text in parts.items() if text)
        yield SearchMatch(subject_of(row), "submitted update", row.dated.isoformat(), says)


def _texts(names: Collection[str]) -> dict[str, dict[str, str]]:
    """Map each subject to its current, historical and payload text that contains a name, with a label for each."""
    matches: dict[str, dict[str, str]] = defaultdict(dict)

    def add_match(subject: str, text: str | None, where: str) -> None:
        if text and text not in matches.get(subject, ()) and any(name in searchable_text(text) for name in names):
            matches[subject][text] = where

    for subject, row in erasure_repeats.texts_of_rows():
        for text in row:
            add_match(subject, text, _EARLIER)
    for subject, payload in erasure_repeats.payloads():
        if any(name in searchable_text(erasure_repeats.unescape_payload(payload)) for name in names):
            for text, where in _payload_texts(subject, json.loads(payload)):
                add_match(subject, text, where)
    return matches


def _get_other_bodies_pages(body: Body | None) -> set[int | None]:
    return set(Edition._base_manager.exclude(pk__in=_rows_for_body(Edition, body)).values_list("page", flat=True))


def _page_text_matches(names: Collection[str], body: Body | None, period: tuple[date, date]) -> Iterator[SearchMatch]:
    """Yield each paragraph of a draft that contains one of the names, once however often it was saved."""
    editions = dict(Edition._base_manager.exclude(page=None).values_list("page", "pk"))
    has_name = cache(lambda paragraph: any(name in searchable_text(paragraph) for name in names))
    found: dict[tuple[int, str], list[page_text.PageVersion]] = defaultdict(list)
    for version in page_text.iter_versions(editions.keys() - _get_other_bodies_pages(body)):
        for paragraph in filter(has_name, version.paragraphs):
            found[version.page_id, paragraph].append(version)
    for (page_id, paragraph), versions in found.items():
        days = [timezone.localdate(version.saved_at) for version in versions if version.saved_at]
        if not days or any(period[0] <= day <= period[1] for day in days):
            yield _build_page_match(versions, paragraph, editions[page_id])


def _build_page_match(versions: list[page_text.PageVersion], paragraph: str, edition_id: int) -> SearchMatch:
    """Credit the paragraph to the first version that had it. Whoever saved a later one only left it there."""
    revisions = Revision.objects.filter(pk__in=[version.revision_id for version in versions])
    first = revisions.select_related("user").defer("content").order_by("pk").first()
    saved_at = first.created_at if first else versions[0].saved_at
    where = "in" if any(version.is_current for version in versions) else f"{_EARLIER} of"
    return SearchMatch(
        f"edition:{edition_id}",
        "draft",
        format_timestamp(saved_at) if saved_at else "",
        f"{where} “{versions[0].title}”: {paragraph}",
        author=name_user(first.user if first else None),
    )


def _page_comment_matches(
    names: Collection[str], persons: Collection[int], body: Body | None, period: tuple[date, date]
) -> Iterator[SearchMatch]:
    """Yield the page editor's comments that contain one of the names, or that someone of that name wrote."""
    accounts = set(Person.history.filter(id__in=persons).values_list("user_id", flat=True)) - {None}
    other_pages = _get_other_bodies_pages(body)
    for comment in page_comments.find_comments():
        if comment.page_id in other_pages or not period[0] <= timezone.localdate(comment.at) <= period[1]:
            continue
        says = f"{comment.author}: {comment.text}"
        if comment.author_id in accounts or any(name in searchable_text(says) for name in names):
            yield SearchMatch(
                f"page:{comment.page_id}", "page comment", format_timestamp(comment.at), f"comment by {says}"
            )


def _payload_texts(subject: str, payload: dict[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield (text, label) for the free text in a payload.

    Salts, digests and codes are skipped, because a short name would match many of them by chance.
    """
    kind = subject.partition(":")[0]
    row = payload.get("row", {})
    for column in text_columns(ledger_registry.get_model(kind)):
        if isinstance(text := row.get(column), str):  # long text is stored as a digest
            yield text, _EARLIER
    for column in KINDS[kind].computed:
        for text in iter_strings(row.get(column)):
            yield text, column
    yield payload.get("why", ""), _WHY


def iter_strings(value: Any) -> Iterator[str]:
    """Yield every string in a JSON value."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        for nested in value.values():
            yield from iter_strings(nested)
    elif isinstance(value, list):
        for nested in value:
            yield from iter_strings(nested)


def _rows_for_body(model: type[Model], body: Body | None) -> QuerySet:
    """Return the rows that belong to `body`, and those that belong to no body, which may be about anything."""
    rows = model._base_manager.order_by("pk")
    if body is None:
        return rows
    in_body = Q(pk__in=[])
    in_any_body = Q(pk__in=[])
    kind = KINDS[str(model._meta.model_name)]
    for lookup in kind.searched_by or kind.read_by:
        in_body |= Q(pk__in=model._base_manager.filter(**{lookup: body.pk}).values("pk"))
        in_any_body |= Q(pk__in=model._base_manager.filter(**{f"{lookup}__isnull": False}).values("pk"))
    return rows.filter(in_body | ~in_any_body)


def _rows(model: type[Model], numbers: Collection[int], references: References, body: Body | None) -> QuerySet:
    named = Q(pk__in=numbers)
    for field in model._meta.concrete_fields:
        if isinstance(field, ForeignKey) and field.related_model in references:
            named |= Q(**{f"{field.name}__in": references[field.related_model]})
    return _rows_for_body(model, body).filter(named)


def _build_match(
    row: Model, matching_texts: Mapping[str, str], references: References, since: date | None, until: date | None
) -> SearchMatch | None:
    last = entries(subject=subject_of(row), since=since, until=until).first()
    if last is None and (since or until):
        return None
    names = RelatedNames([(type(row), serialize_unredacted(row))])
    current = [(field, getattr(row, field.attname)) for field in row._meta.concrete_fields]
    columns = [
        f"{field.verbose_name}: {display_value(field, value, names)}"
        for field, value in current
        if value
        in (references.get(field.related_model, ()) if isinstance(field, ForeignKey) else tuple(matching_texts))
    ]
    before = [f"{where}: {text}" for text, where in matching_texts.items() if text not in dict(current).values()]
    return SearchMatch(
        subject_of(row), str(row._meta.verbose_name), last.at if last else "", "; ".join(columns + before)
    )
