"""Search by name, body and period, for subject access and freedom of information requests.

See article 15 of the UK GDPR and the Freedom of Information Act 2000. The officer must review the results, because
the same text may name other people.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any, TypeAlias

from django.db.models import ForeignKey, Model, Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from wagtail import hooks
from wagtail.models import Comment, CommentReply, Page, PageLogEntry, Revision

from governance.audit.field_changes import RelatedNames, display_value, name_user
from governance.audit.timeline import entries
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.serializers import format_timestamp, serialize_unredacted, subject_of
from governance.models import (
    Body,
    ConsultationComment,
    Edition,
    KeptFile,
    LedgerPayload,
    Membership,
    Person,
    Pin,
    PinnedFile,
    Reviewer,
    SubmittedUpdate,
)
from governance.models.hiding.kinds import KINDS
from governance.models.hiding.matching import TextMatcher
from governance.models.hiding.reader import unredacted
from governance.models.hiding.related_rows import by_kind
from governance.privacy.erasure import governed
from governance.privacy.erasure.mentions import build_name_matchers, is_searchable
from governance.privacy.erasure.occurrences import Occurrence
from signpost.database.erasure import ERASED

# Other apps add their matches. Each hook takes the matchers and the (first, last) days of the period.
SEARCH_HOOK = "find_subject_access_matches"

_EARLIER = "in an earlier version"
_ERASE_RECORD = "To erase all its text, open it, redact it if it is public, and select “Request erasure”."

Period: TypeAlias = tuple[date, date]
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
    def is_governed(self) -> bool:
        return self.removal == _ERASE_RECORD

    @property
    def pk(self) -> int:
        return int(self.subject.partition(":")[2])


def search_by_name(
    name: str, *, body: Body | None = None, since: date | None = None, until: date | None = None
) -> list[SearchMatch]:
    """Return every record whose current or past text has the name, or that refers to a person of that name.

    Anyone who has or had the name is also searched for under their other names.
    """
    if not is_searchable(name):
        return []
    persons, names = find_people(name)
    matchers = build_name_matchers({name, *names})
    references: References = {
        Person: persons,
        Membership: set(Membership.objects.filter(person__in=persons).values_list("pk", flat=True)),
    }
    period = (since or date.min, until or date.max)
    in_rows: dict[str, list[Occurrence]] = defaultdict(list)
    in_drafts: dict[str, list[Occurrence]] = defaultdict(list)
    for subject, occurrence in governed.find_by_subject(matchers):
        is_draft = subject.startswith("edition:") and occurrence.cell.model not in (Edition, LedgerPayload)
        (in_drafts if is_draft else in_rows)[subject].append(occurrence)
    numbers = by_kind(in_rows)

    rows: list[Model] = []
    for model in ledger_registry.recorded_models():
        rows += _rows(model, numbers.get(str(model._meta.model_name), []), references, body)
    last_entered = dict(entries(since=since, until=until).reverse().values_list("subject", "at"))
    if since or until:
        rows = [row for row in rows if subject_of(row) in last_entered]
    related_names = RelatedNames((type(row), serialize_unredacted(row)) for row in rows)

    matches = []
    for row in rows:
        subject = subject_of(row)
        entered = last_entered.get(subject, "")
        matches.append(_build_match(row, entered, in_rows.get(subject, []), references, related_names))
    matches += _find_consultations(numbers, body, period)
    matches += _find_submitted_updates(numbers.get("submittedupdate", ()), persons, body, period)
    for edition in _rows_for_body(Edition, body).filter(pk__in=by_kind(in_drafts).get("edition", ())):
        matches += _quote_draft(edition, in_drafts[subject_of(edition)], period)
    matches += _find_page_comments_by(persons, matchers, body, period)
    for find_matches in hooks.get_hooks(SEARCH_HOOK):
        matches += find_matches(matchers, period)
    return matches


@unredacted()
def find_people(name: str) -> tuple[set[int], set[str]]:
    """Return the IDs of the people in governance who have or had the name, and their other names."""
    (matcher,) = build_name_matchers([name])
    known = {*Person._base_manager.values_list("id", "name"), *Person.history.values_list("id", "name")}
    persons = {pk for pk, known_name in known if matcher.is_in(known_name)}
    names = {known_name for pk, known_name in known if pk in persons and not matcher.is_in(known_name)}
    return persons, names - {ERASED}


def files(
    *, body: Body | None = None, since: date | None = None, until: date | None = None
) -> list[KeptFile | PinnedFile]:
    """Return the stored files, without duplicates. They must be reviewed by hand, because not all text can be read."""
    entered = set(entries(since=since, until=until).values_list("subject", flat=True))
    stored = [*_rows_for_body(KeptFile, body), *_rows_for_body(PinnedFile, body)]
    return list({file.sha256: file for file in stored if subject_of(file) in entered and file.name != ERASED}.values())


def _to_match(row: Model, kind: str, entered: str, says: str, author: str = "") -> SearchMatch:
    url = reverse("governance_admin:record", args=[row._meta.model_name, row.pk])
    return SearchMatch(subject_of(row), kind, entered, says, url, _ERASE_RECORD, author)


def _build_match(
    row: Model, entered: str, occurrences: Sequence[Occurrence], references: References, names: RelatedNames
) -> SearchMatch:
    kind = str(row._meta.verbose_name)
    if isinstance(row, Pin) and occurrences:
        paragraphs = dict.fromkeys(occurrence.paragraph for occurrence in occurrences)
        author = ", ".join(map(str, row.authors.all())) or str(row.pinned_by or "")
        return _to_match(row, kind, entered, f"in “{row}”: {' … '.join(paragraphs)}", author)

    parts = []
    for field in row._meta.concrete_fields:
        value = getattr(row, field.attname)
        if isinstance(field, ForeignKey) and value in references.get(field.related_model, ()):
            parts.append(f"{field.verbose_name}: {display_value(field, value, names)}")
    labels: dict[str, str] = {}
    for occurrence in occurrences:
        labels.setdefault(occurrence.paragraph, _label(occurrence, row))
    parts += [f"{label}: {paragraph}" for paragraph, label in labels.items()]
    return _to_match(row, kind, entered, "; ".join(parts))


def _label(occurrence: Occurrence, row: Model) -> str:
    if type(occurrence.cell.row) is type(row):
        return str(occurrence.cell.field.verbose_name)
    return "why it was changed" if occurrence.key == "why" else _EARLIER


def _find_consultations(
    numbers: Mapping[str, Collection[int]], body: Body | None, period: Period
) -> Iterator[SearchMatch]:
    """Yield the matching reviewers and comments, and all that they wrote and were answered. The ledger dates none of them."""
    reviewers = numbers.get("reviewer", ())
    for row in _rows_for_body(Reviewer, body).filter(pk__in=reviewers, invited_on__range=period):
        says = f"name: {row.name}; email: {row.email or 'none'}; asked to comment on: {row.consultation}"
        yield _to_match(row, "reviewer", row.invited_on.isoformat(), says)
    comments = _rows_for_body(ConsultationComment, body).filter(
        Q(pk__in=numbers.get("consultationcomment", ())) | Q(reviewer__in=reviewers), received_on__range=period
    )
    for row in comments.exclude(status=ConsultationComment.Status.HELD).exclude(text="").prefetch_related("themes"):
        says = f"text: {row.text}" + (f"; published as: {row.public_text}" if row.public_text else "")
        for theme in row.themes.all():
            if theme.response_type:
                says += f"; answer: {theme.get_response_type_display()}: {theme.response}"
        yield _to_match(row, "consultation comment", row.received_on.isoformat(), says)


def _find_submitted_updates(
    pks: Collection[int], persons: Collection[int], body: Body | None, period: Period
) -> Iterator[SearchMatch]:
    """Yield the updates that mention the name or that the person sent. A private note is searched but not quoted."""
    updates = _rows_for_body(SubmittedUpdate, body).filter(Q(pk__in=pks) | Q(author__in=persons), dated__range=period)
    for row in updates.select_related("author"):
        note = row.private_note and "ask the plan’s lead officer for it"
        parts = {"sent by": row.author, "progress": row.text, "returned": row.return_reason, "private note": note}
        says = "; ".join(f"{label}: {text}" for label, text in parts.items() if text)
        yield _to_match(row, "submitted update", row.dated.isoformat(), says)


def _quote_draft(edition: Edition, occurrences: Iterable[Occurrence], period: Period) -> Iterator[SearchMatch]:
    """Yield each paragraph once, credited to the first version that had it. Later ones only left it there."""
    page: Any = edition.page
    by_paragraph: dict[str, list[Any]] = defaultdict(list)
    for occurrence in occurrences:
        by_paragraph[occurrence.paragraph].append(occurrence.cell.row)
    for paragraph, rows in by_paragraph.items():
        revisions = sorted((row for row in rows if isinstance(row, Revision)), key=lambda revision: revision.pk)
        moments = [revision.created_at for revision in revisions] or [page.latest_revision_created_at or timezone.now()]
        if not any(period[0] <= timezone.localdate(moment) <= period[1] for moment in moments):
            continue
        is_current = any(revision.pk in (page.latest_revision_id, page.live_revision_id) for revision in revisions)
        is_current = is_current or (page.live and any(isinstance(row, Page) for row in rows))
        where = "in" if is_current or not revisions else f"{_EARLIER} of"
        author = name_user(revisions[0].user if revisions else None)
        says = f"{where} “{page.draft_title}”: {paragraph}"
        yield _to_match(edition, "draft", format_timestamp(moments[0]), says, author)


def _find_page_comments_by(
    persons: Collection[int], matchers: Sequence[TextMatcher], body: Body | None, period: Period
) -> Iterator[SearchMatch]:
    """Yield the page editor's comments that someone of that name wrote."""
    accounts = set(Person.history.filter(id__in=persons).values_list("user_id", flat=True)) - {None}
    editions = Edition._base_manager.exclude(pk__in=_rows_for_body(Edition, body))
    other_pages = set(editions.values_list("page", flat=True))
    for comment in _find_comments():
        is_theirs = comment.author_id in accounts or any(matcher.is_in(comment.author) for matcher in matchers)
        is_in_period = period[0] <= timezone.localdate(comment.at) <= period[1]
        if is_theirs and is_in_period and comment.page_id not in other_pages:
            says = f"comment by {comment.author}: {comment.text}"
            removal = "Search for the words to erase. The author’s name comes from their account."
            yield SearchMatch(
                f"page:{comment.page_id}", "page comment", format_timestamp(comment.at), says, removal=removal
            )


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


@dataclass(frozen=True, slots=True)
class PageComment:
    """One version of a comment or reply."""

    page_id: int
    author_id: int | None
    author: str
    text: str
    at: datetime


def _find_comments() -> list[PageComment]:
    """Return the current, earlier and deleted comments on every page, oldest first.

    Wagtail also keeps a comment's text in the page's log and revisions, even after it is edited or deleted.
    """
    found: dict[tuple[int, int | None, str], PageComment] = {}
    for comment in sorted(_iter_versions(), key=lambda comment: comment.at):
        if comment.text != ERASED:
            found.setdefault((comment.page_id, comment.author_id, comment.text), comment)
    return list(found.values())


def _iter_versions() -> Iterator[PageComment]:
    log = PageLogEntry.objects.filter(action__startswith="wagtail.comments.", data__has_key="comment")
    sources = (
        (Comment.objects.all(), "page_id", "text", "created_at"),
        (CommentReply.objects.all(), "comment__page_id", "text", "created_at"),
        # Other entries quote the same text, but name whoever resolved or deleted it.
        (log.filter(action__regex=r"\.(create|edit)"), "page_id", "data", "timestamp"),
    )
    for rows, page, content, at in sources:
        columns = (page, "user_id", content, at, "user__first_name", "user__last_name", "user__email")
        for page_id, user_id, value, moment, first_name, last_name, email in rows.values_list(*columns):
            text = value if isinstance(value, str) else value.get("reply", value["comment"])["text"]
            author = f"{first_name} {last_name} ({email})".strip() if email else "a deleted account"
            yield PageComment(page_id, user_id, author, text, moment)
