"""Work out what an erasure covers, and what blocks it.

It covers a row's current and historical text and every other row that repeats it. A legal hold or an ongoing need
for the row blocks it.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any, TypeGuard

from django.apps import apps
from django.db.models import ForeignKey, Model, Q
from django.utils import timezone
from django.utils.text import slugify

from governance.consultations.permissions import NOT_CLEANED
from governance.consultations.removed_content import find_removed_content
from governance.data_protection import page_comments, update_versions
from governance.data_protection.whole_words import has_words
from governance.decisions import selectors as decision_selectors
from governance.ledger import registry as ledger_registry
from governance.ledger.serializers import subject_of
from governance.models import (
    Appendix,
    Appointment,
    BoardReport,
    CallIn,
    ConsultationComment,
    Decision,
    Document,
    Edition,
    Indicator,
    KeptFile,
    LedgerPayload,
    LegalHold,
    Meeting,
    MeetingAction,
    Membership,
    Paper,
    Person,
    Pin,
    PinnedFile,
    PriorApproval,
    ReportParagraph,
    Reviewer,
    Submission,
    SubmittedUpdate,
    TextCorrection,
)
from governance.models.redaction import cleaned_copies, indicators
from governance.models.redaction.columns import ERASED, SLUG_COLUMN, text_columns
from governance.models.redaction.hidden import (
    build_short_matchers,
    scopes,
    shared_labels,
    titles_of_open_texts,
    withheld_parts,
)
from governance.models.redaction.kinds import KINDS
from governance.models.redaction.matching import TextMatcher, has_letters, matchers_for, normalize_text
from governance.models.redaction.reader import neutral_slug, unredacted
from governance.models.redaction.related_rows import related_subjects, repeat_scopes
from governance.models.redaction.versions import versions_of
from governance.redaction import report_files
from governance.rules.effective_dates import UNANSWERED
from governance.states import TO_COME, EditionState
from signpost.errors import ErrorDetail

# States in which an edition's text is no longer needed.
ENDED_STATES = (
    EditionState.SUPERSEDED,
    EditionState.LAPSED,
    EditionState.WITHDRAWN,
    EditionState.REJECTED,
    EditionState.DISCARDED,
)


@dataclass(frozen=True, slots=True)
class ErasureTarget:
    """A row and the strings to erase from it, longest first."""

    subject: str
    row: Model
    words: tuple[str, ...]
    # The one field to erase, or "" for all of them.
    part: str = ""


@unredacted()
def target_for(row: Model, part: str = "") -> ErasureTarget:
    """Return the row's own current and historical text, optionally for one field."""
    model = type(row)
    columns = _columns(model, part)
    lines = [*model._base_manager.filter(pk=row.pk).values_list(*columns)] if columns else []
    history = getattr(model, "history", None)
    if columns and history is not None:
        lines += history.model._base_manager.filter(**{model._meta.pk.attname: row.pk}).values_list(*columns)
    if isinstance(row, BoardReport) and not part:  # its reworded paragraphs are part of its text
        lines += ReportParagraph.history.filter(report=row).values_list("text")
    values = {value for line in lines for value in line if value and value != ERASED}
    if SLUG_COLUMN in columns:
        values = {value for value in values if has_letters(value) and value != neutral_slug(row)}
    return ErasureTarget(subject_of(row), row, tuple(sorted(values, key=len, reverse=True)), part)


def _columns(model: type[Model], part: str) -> tuple[str, ...]:
    """Return the columns to erase. A slug is derived from the title, so it is erased with it."""
    if part == "title" and SLUG_COLUMN in text_columns(model):
        return (part, SLUG_COLUMN)
    if part == "html":  # a snapshot holds its text twice
        return (part, "content")
    return (part,) if part else text_columns(model)


def find_other_versions(row: Model, part: str) -> list[Model]:
    """Return the other versions to erase with the row. Those of a whole edition are its snapshots or uploads."""
    if isinstance(row, Edition) and not part:
        return filter_erasable(map(subject_of, [*row.pins.all(), *row.prior_approvals.all()]), part)
    earlier, later = versions_of(subject_of(row))
    return filter_erasable([*earlier, *later], part)


def filter_erasable(subjects: Iterable[str], part: str) -> list[Model]:
    """Return the rows in which `part` is redacted and still has text."""
    parts = withheld_parts()
    rows = (row_of(subject) for subject in subjects if {part, ""} & parts.get(subject, {}).keys())
    return [row for row in rows if row and target_for(row, part).words]


def find_repeats(taken: ErasureTarget, chosen: Collection[str] | None = None) -> list[ErasureTarget]:
    """Return the other rows that repeat the text, with the spelling used in each.

    Names are searched for everywhere, and other text within the same meeting or edition. Matching is the same as for
    redaction. Namesakes' own rows are skipped. If there are namesakes, only the `chosen` rows are included (all, if
    None).
    """
    matchers = build_matchers(taken)
    matches = _find_earlier_wording(taken.row) | _find_correction_reasons(taken.row) | _find_paper_copies(taken)
    matches |= _find_title_copies(taken)
    for subject, words in _find_short_copies(taken):
        matches.setdefault(subject, set()).add(words)
    if not (matchers or matches):
        return []
    within = _get_scope(taken)
    others = {subject_of(person) for person in namesakes(taken)}
    for subject, words in (*_in_rows(matchers), *_in_payloads(matchers)):
        is_namesake = subject in others or (others and chosen is not None and subject not in chosen)
        if subject != taken.subject and not is_namesake and _is_in_scope(subject, taken, within):
            matches.setdefault(subject, set()).add(words)
    return [
        ErasureTarget(subject, row, tuple(sorted(words, key=len, reverse=True)))
        for subject, words in sorted(matches.items())
        if (row := row_of(subject)) is not None
    ]


def _find_short_copies(taken: ErasureTarget) -> Iterator[tuple[str, str]]:
    """Yield (subject, text as typed) for each copy of a short word, which would otherwise be public again."""
    matchers = _build_short_matchers(taken)
    if not matchers:
        return
    within = matchers[0].within  # the same for all of a row's fields
    for subject, words in {*_in_rows(matchers), *_in_payloads(matchers)}:
        if subject != taken.subject and within & repeat_scopes(subject):
            yield subject, words


def _build_short_matchers(taken: ErasureTarget) -> list[TextMatcher]:
    if isinstance(taken.row, Membership) or is_copy_of_current_draft(taken.row):
        return []
    return build_short_matchers(taken.subject, {taken.part: ERASED})


def _find_earlier_wording(row: Model) -> dict[str, set[str]]:
    """Map each version of a progress update to its text, and to the reason for returning it, which may quote it."""
    wording = {}
    for version in update_versions.find_versions(row):
        words = set(target_for(version, "text").words)
        if isinstance(version, SubmittedUpdate):
            words.update(target_for(version, "return_reason").words)
        if words:
            wording[subject_of(version)] = words
    return wording


def _find_correction_reasons(row: Model) -> dict[str, set[str]]:
    """Map each correction of a snapshot to its reasons, which may quote the text."""
    if not isinstance(row, Pin):
        return {}
    targets = map(target_for, TextCorrection.objects.filter(pin__amends=row))
    return {target.subject: set(target.words) for target in targets if target.words}


def _find_paper_copies(taken: ErasureTarget) -> dict[str, set[str]]:
    """Map each copy of a paper or appendix to its title, which may be too short to match as a repeat."""
    if not (isinstance(taken.row, Paper | Appendix) and taken.row.file_id):
        return {}
    same = {"file": taken.row.file_id, "title__in": taken.words}
    copies = [*Paper.objects.filter(**same), *Appendix.objects.filter(**same)]
    return {subject_of(copy): set(taken.words) for copy in copies if copy != taken.row}


def _find_title_copies(taken: ErasureTarget) -> dict[str, set[str]]:
    """Map the edition and document that took their title from an upload to that title, and to a slug made from it."""
    match taken.row:
        case PriorApproval():
            document = taken.row.document
            uploads = [taken.row]
        case Edition():
            document = taken.row.document
            uploads = list(taken.row.prior_approvals.all())
        case _:
            return {}
    titles = _get_unused_titles(document, uploads).intersection(taken.words)
    rows: list[Model] = [upload.edition for upload in uploads if upload.edition]
    # A document with an edition that was not uploaded still needs its title.
    if not document.editions.filter(prior_approvals=None).exists():
        rows.append(document)
    slug_length = Document._meta.get_field("slug").max_length
    words = titles | {slugify(title)[:slug_length] for title in titles}
    copies = {}
    for row in rows:
        copied = words.intersection(target_for(row, "title").words)
        if copied and row != taken.row:
            copies[subject_of(row)] = copied
    return copies


def _get_unused_titles(document: Document, uploads: Collection[PriorApproval]) -> set[str]:
    """Return the uploads' titles, apart from any that an unredacted version of the document still shows."""
    parts = withheld_parts()
    others = document.prior_approvals.exclude(pk__in=[upload.pk for upload in uploads])
    shown = []
    for other in others:
        if {"", "title"}.isdisjoint(parts.get(subject_of(other), {})):
            shown.append(slugify(other.title))
    titles = {title for upload in uploads for title in target_for(upload, "title").words}
    return {title for title in titles if not any(slugify(title) in shown_slug for shown_slug in shown)}


def is_copy_of_current_draft(row: Model) -> TypeGuard[Pin]:
    """Return whether the row is a snapshot that can be erased while the edition keeps its text.

    It is a working copy, or a cleaned version has replaced it. Other records lose only what has since
    been taken out of the draft.
    """
    if not isinstance(row, Pin):
        return False
    if subject_of(row) in cleaned_copies.find_kept_versions():
        return True
    return row.edition.state not in ENDED_STATES and Pin.objects.filter(Pin.WORKING_COPY, pk=row.pk).exists()


def get_words_to_erase_elsewhere(taken: ErasureTarget) -> tuple[str, ...]:
    """Return the target's text, apart from any that a current draft still needs."""
    if not is_copy_of_current_draft(taken.row):
        return taken.words
    chosen = normalize_text(" ".join(taken.words))
    removed = find_removed_content(taken.row).paragraphs
    return tuple(paragraph for paragraph in removed if normalize_text(paragraph) in chosen)


def ambiguous_mentions(taken: ErasureTarget) -> list[ErasureTarget]:
    """Return every row that repeats a name shared with other people, so that an officer can choose which to erase."""
    return find_repeats(taken) if namesakes(taken) else []


def namesakes(taken: ErasureTarget) -> list[Person]:
    """Return the other people who have or had the name being erased."""
    if not isinstance(taken.row, Person):
        return []
    matchers = build_matchers(taken)
    named = {pk for pk, names in all_names().items() if any(copy.is_in(name) for copy in matchers for name in names)}
    return list(Person.objects.filter(pk__in=named - {taken.row.pk}))


@unredacted()
def all_names() -> dict[int, set[str]]:
    """Map each person's ID to their current and former names."""
    names: dict[int, set[str]] = {}
    for source in (Person, Person.history.model):
        for pk, name in source._base_manager.order_by().values_list("id", "name"):
            names.setdefault(pk, set()).add(name)
    return names


def disposed_with(row: Model) -> list[Model]:
    """Return the rows that have no retention period of their own and are disposed of with this edition."""
    if not isinstance(row, Edition):
        return []
    submissions = Submission.objects.filter(passage__edition=row)
    coproduction: list[Model] = [*row.engagements.all(), *row.feedback_themes.all(), *row.engagement_gaps.all()]
    coproduction += row.consultations.all()
    coproduction += Reviewer.objects.filter(consultation__edition=row)
    coproduction += ConsultationComment.objects.for_officers().filter(reviewer__consultation__edition=row)
    updates = SubmittedUpdate.objects.filter(year__edition=row)
    texts: list[Model] = [*row.pins.all(), *TextCorrection.objects.filter(pin__edition=row)]
    texts += row.prior_approvals.all()
    return [*texts, *row.implications.all(), *row.passages.all(), *submissions, *coproduction, *updates]


def files(rows: Sequence[Model], *, is_retention: bool) -> list[Model]:
    """Return the rows' files and every other file row with the same content.

    A retention disposal keeps content that another record still needs.
    """
    own_files = [file for row in rows for file in _files_of(row)]
    hashes = {entry.sha256 for entry in own_files}
    same: list[KeptFile | PinnedFile] = [
        *KeptFile.objects.filter(sha256__in=hashes),
        *PinnedFile.objects.filter(sha256__in=hashes),
    ]
    needed = set()
    if is_retention:
        needed = {entry.sha256 for entry in same if entry not in own_files} | _needed_by_papers(own_files, rows)
    return [entry for entry in same if entry.sha256 not in needed]


def files_repeating(taken: ErasureTarget) -> list[Model]:
    """Return the attached reports and snapshot charts that show the text. A file cannot be edited, so it is deleted."""
    within = _get_scope(taken)
    # A shared name may mean someone else, and nobody has reviewed the files.
    if within == frozenset() or namesakes(taken):
        return []
    matchers = [replace(matcher, within=within or frozenset()) for matcher in build_matchers(taken)]
    matchers += _build_short_matchers(taken)
    charts = indicators.chart_hashes(taken.words if isinstance(taken.row, Indicator) else ())
    return [*report_files.find_reports_containing(matchers), *PinnedFile.objects.filter(sha256__in=set(charts))]


def find_pages_with_comments_repeating(taken: ErasureTarget) -> set[int]:
    """Return the IDs of pages whose editors' comments repeat the text. A shared name is left for an officer to review."""
    if namesakes(taken):
        return set()
    matchers = build_matchers(taken)
    within = _get_scope(taken)
    comments = page_comments.find_comments()
    pages = {comment.page_id for comment in comments if any(matcher.is_in(comment.text) for matcher in matchers)}
    if within is None:
        return pages
    editions = Edition._base_manager.filter(page__in=pages).values_list("pk", "page")
    return {page for pk, page in editions if _is_in_scope(f"edition:{pk}", taken, within)}


def rows_using_files(files: Sequence[Model]) -> list[Model]:
    """Return the files and the rows that use them, such as snapshots, papers, signed minutes and evidence."""
    file_ids = [file.pk for file in files if isinstance(file, KeptFile)]
    owners = [
        row
        for model in ledger_registry.recorded_models()
        for field in model._meta.concrete_fields
        if isinstance(field, ForeignKey) and field.related_model is KeptFile
        for row in model._base_manager.filter(**{f"{field.name}__in": file_ids})
    ]
    pinned = [file.pin for file in files if isinstance(file, PinnedFile)]
    return [*files, *owners, *pinned]


def _files_of(row: Model) -> list[KeptFile | PinnedFile]:
    match row:
        case KeptFile() | PinnedFile():
            return [row]
        case Paper() | Appendix() | PriorApproval() if row.file is not None:
            return [row.file]
        case MeetingAction():
            return list(KeptFile.objects.filter(responses__meeting_action=row))
        case Pin() if is_copy_of_current_draft(row):
            return list(find_removed_content(row).files)
        case Pin():
            return list(row.files.all())
    return []


def _needed_by_papers(own_files: Sequence[Model], rows: Sequence[Model]) -> set[str]:
    papers = Paper.objects.filter(file__in=[file.pk for file in own_files if isinstance(file, KeptFile)])
    gone = [row.pk for row in rows if isinstance(row, Paper)]
    return set(papers.exclude(pk__in=gone).values_list("file__sha256", flat=True))


def row_of(subject: str) -> Model | None:
    """Return the row for a ledger subject of any model, or None."""
    kind, _, number = subject.partition(":")
    try:
        return apps.get_model("governance", kind)._base_manager.filter(pk=int(number)).first()
    except (LookupError, ValueError):
        return None


# Blockers


def legal_hold_errors(row: Model) -> list[str]:
    """Return an error for each legal hold on the row, its meeting or edition, or rows disposed of with it."""
    return [error for _, error in holds_on([row])]


def holds_on(rows: Collection[Model]) -> Iterator[tuple[Model, str]]:
    """Yield (row, error) for each legal hold that covers one of the rows."""
    holds = list(LegalHold.objects.filter(lifted_at=None))
    if not holds:
        return
    belong = related_subjects([subject_of(row) for row in rows])
    for row in rows:
        named = {*belong[subject_of(row)], *map(subject_of, disposed_with(row))}
        for hold in holds:
            if hold.subject in named:
                yield row, ErrorDetail(f"This record is under a legal hold: {hold.reason}", code="legal_hold")


def still_needed_errors(row: Model) -> list[str]:
    """Return an error for each ongoing need for the row's text."""
    match row:
        case Person():
            return list(_person_blockers(row))
        case Pin() if is_copy_of_current_draft(row):
            return []
        case Pin():
            return _edition_blockers(row.edition)
        case PriorApproval() if row.is_accepted and row.edition:
            return _edition_blockers(row.edition)
        case Edition():
            return _edition_blockers(row)
        case Document():
            return [reason for edition in row.editions.all() for reason in _edition_blockers(edition)]
        case Decision():
            return list(_decision_blockers(row))
        case Meeting():
            return _meeting_blockers(row)
        case ConsultationComment() if row.status == row.Status.HELD:
            return [ErrorDetail("This comment is held for safeguarding.", code="comment_held")]
    meeting = getattr(row, "meeting", None)
    return _meeting_blockers(meeting) if isinstance(meeting, Meeting) else []


def uncleaned_draft_errors(row: Model) -> list[str]:
    """Return an error if erasing a circulated copy would leave all of its text in the draft."""
    if is_copy_of_current_draft(row) and not find_removed_content(row):
        return [NOT_CLEANED]
    return []


def _person_blockers(person: Person) -> Iterator[str]:
    today = timezone.localdate()
    if person.user_id:
        yield ErrorDetail("This person still has an account. Remove it first.", code="has_account")
    for post in Appointment.objects.on(today).filter(person=person):
        yield ErrorDetail(
            f"This person currently holds a post: {post.get_post_display().lower()} of {post.body or 'the council'}.",
            code="holds_post",
        )
    for seat in Membership.objects.on(today).filter(person=person).select_related("body"):
        yield ErrorDetail(f"This person is a current member of the {seat.body}.", code="holds_seat")
    if MeetingAction.objects.filter(owner=person, state=MeetingAction.State.OPEN).exists():
        yield ErrorDetail("This person has an open action from a meeting.", code="has_open_action")
    if decision_selectors.open_conditions().filter(Q(owner=person) | Q(discharger=person)).exists():
        yield ErrorDetail("This person owns, or must check, a condition that is still open.", code="has_open_condition")


def _edition_blockers(edition: Edition) -> list[str]:
    if edition.state in ENDED_STATES:
        return []
    state = edition.get_state_display().lower()
    return [
        ErrorDetail(
            f"“{edition}” is {state}, so its text is still needed. Withhold it until it is replaced or withdrawn, "
            "or have it corrected and redact only the earlier version.",
            code="text_needed",
        )
    ]


def _decision_blockers(decision: Decision) -> Iterator[str]:
    if Decision.objects.unconfirmed().filter(pk=decision.pk).exists():
        yield ErrorDetail(
            "The decision has not been confirmed. Correct it to remove the text instead.", code="decision_unconfirmed"
        )
    if CallIn.objects.filter(decision=decision, state__in=UNANSWERED).exists():
        yield ErrorDetail("The decision has been called in and the call-in is still open.", code="call_in_pending")
    if decision_selectors.open_conditions().filter(decision=decision).exists():
        yield ErrorDetail("A condition of the decision is still open.", code="condition_open")


def _meeting_blockers(meeting: Meeting) -> list[str]:
    if meeting.state not in TO_COME:
        return []
    return [ErrorDetail(f"{meeting} has not taken place yet, and its members need this.", code="meeting_upcoming")]


# Finding repeated text


def build_matchers(taken: ErasureTarget) -> list[TextMatcher]:
    """Return matchers for the text and its slugified form, longest first."""
    names = target_for(taken.row, "name").words if isinstance(taken.row, Person) else None
    titles: frozenset[str] = frozenset()
    shared: set[str] = set()
    if names is None:
        parts = withheld_parts()
        titles = titles_of_open_texts([taken.subject], parts)[taken.subject]
        shared = set() if taken.part else shared_labels(taken.subject, parts)
    kept_text = cleaned_copies.get_kept_texts().get(taken.subject, "")
    matchers = {}
    for words in get_words_to_erase_elsewhere(taken):
        if words in shared or (names is not None and words not in names):
            continue
        is_text = isinstance(taken.row, Pin)
        for matcher in matchers_for(words, notice=ERASED, is_name=names is not None, is_text=is_text, titles=titles):
            if matcher.is_in(kept_text):
                continue
            matchers[matcher.said] = matcher
            if has_letters(matcher.address):
                matchers[matcher.address] = TextMatcher(matcher.address, ERASED, frozenset())
    return sorted(matchers.values(), key=lambda matcher: len(matcher.said), reverse=True)


def _in_rows(matchers: list[TextMatcher]) -> Iterator[tuple[str, str]]:
    """Yield (subject, text as typed) for each match in a row."""
    for subject, row in texts_of_rows():
        for words in _find_spellings(matchers, row):
            yield subject, words


def texts_of_rows() -> Iterator[tuple[str, list[str | None]]]:
    """Yield the subject and text values of every current and historical row, except comments held for safeguarding.

    The database cannot do normalised matching, so a search has to scan all the text.
    """
    sources: list[tuple[type[Model], Any]] = [
        (ConsultationComment, ConsultationComment.objects.exclude(status=ConsultationComment.Status.HELD)),
        (Reviewer, Reviewer.objects.all()),
        (SubmittedUpdate, SubmittedUpdate.objects.all()),
    ]
    for model in ledger_registry.recorded_models():
        history = getattr(model, "history", None)
        sources += [
            (model, table._base_manager.all()) for table in (model, *([history.model] if history is not None else []))
        ]
    for model, rows in sources:
        if columns := text_columns(model):
            with unredacted():
                stored = list(rows.order_by().values_list(model._meta.pk.attname, *columns))
            for pk, *row in stored:
                yield f"{model._meta.model_name}:{pk}", row


def _find_spellings(matchers: list[TextMatcher], row: Iterable[Any]) -> Iterator[str]:
    for text in row:
        for matcher in matchers if text else ():
            yield from matcher.find_in(text)


@unredacted()
def payloads() -> list[tuple[str, str]]:
    """Return each (subject, payload) for the ledger. Entries about accounts hold no personal data."""
    about_rows = LedgerPayload.objects.exclude(entry__subject__startswith="account:")
    return list(about_rows.order_by().values_list("entry__subject", "canonical"))


def _in_payloads(matchers: list[TextMatcher]) -> Iterator[tuple[str, str]]:
    for subject, text in payloads():
        unescaped = unescape_payload(text)
        for matcher in matchers:
            if matcher.is_in(unescaped):
                yield subject, matcher.said


def entries_containing(taken: ErasureTarget, payloads: Iterable[tuple[int, str]]) -> list[int]:
    """Return the sequence numbers of the entries whose payloads contain the text."""
    exactly = [json.dumps(words, ensure_ascii=False)[1:-1] for words in taken.words]
    copies = [TextMatcher(words, ERASED, frozenset()) for words in taken.words if normalize_text(words).strip()]
    return [
        entry
        for entry, text in payloads
        if any(has_words(text, words) for words in exactly)
        or any(matcher.is_in(unescape_payload(text)) for matcher in copies)
    ]


def unescape_payload(payload: str) -> str:
    """Unescape the quotes in a JSON payload."""
    return payload.replace('\\"', '"')


def _get_scope(taken: ErasureTarget) -> frozenset[str] | None:
    """Return the scopes in which to erase copies, or None for everywhere.

    Public text with no scope is redacted everywhere, so its copies would reappear if they were not erased. A file's
    name is the exception, because unrelated files share names.
    """
    within = scopes([taken.subject])[taken.subject]
    is_unscoped = not within and KINDS[str(taken.row._meta.model_name)].public and not isinstance(taken.row, KeptFile)
    return None if is_unscoped or isinstance(taken.row, Person) else within


def _is_in_scope(subject: str, taken: ErasureTarget, within: frozenset[str] | None) -> bool:
    if within is None:
        return True
    if getattr(row_of(subject), "subject", None) == taken.subject:  # the note on its redaction
        return True
    return bool(within & repeat_scopes(subject))
