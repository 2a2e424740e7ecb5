"""Find the other rows, files, comments and ledger entries that repeat the text being erased."""

import json
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from typing import Any

from django.db.models import Model
from django.utils.text import slugify

from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.serializers import subject_of
from governance.models import (
    Appendix,
    ConsultationComment,
    Document,
    Edition,
    Indicator,
    KeptFile,
    LedgerPayload,
    Membership,
    Paper,
    Person,
    Pin,
    PinnedFile,
    PriorApproval,
    ProgressUpdate,
    Reviewer,
    Risk,
    SubmittedUpdate,
    TextCorrection,
)
from governance.privacy import page_comments
from governance.privacy.erasure.scope import (
    ErasureTarget,
    get_words_to_erase_elsewhere,
    is_copy_of_current_draft,
    row_of,
    target_for,
)
from governance.privacy.hiding import cleaned_copies, indicators
from governance.privacy.hiding.columns import ERASED, text_columns
from governance.privacy.hiding.hidden import (
    build_short_matchers,
    scopes,
    shared_labels,
    titles_of_open_texts,
    withheld_parts,
)
from governance.privacy.hiding.kinds import KINDS
from governance.privacy.hiding.matching import TextMatcher, has_letters, matchers_for, normalize_text
from governance.privacy.hiding.reader import unredacted
from governance.privacy.hiding.related_rows import repeat_scopes
from governance.privacy.redaction import report_files
from governance.privacy.whole_words import has_words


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
    for version in _find_update_versions(row):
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


def _find_update_versions(row: Model) -> list[ProgressUpdate | SubmittedUpdate]:
    """Return the update as it was sent, and the versions that it replaced. Later corrections are left out.

    Once reworded, they cannot be found by matching its text. For a risk, return all its updates.
    """
    if isinstance(row, Risk):
        return list(SubmittedUpdate.objects.filter(risk=row))
    if not isinstance(row, ProgressUpdate):
        return []
    sent = SubmittedUpdate.objects.filter(published_as=row).first()
    if sent is None:
        return []
    versions: list[ProgressUpdate | SubmittedUpdate] = [sent]
    for earlier in SubmittedUpdate.objects.filter(action=sent.action_id, pk__lt=sent.pk).order_by("-pk"):
        is_same_round = sent.round_id is not None and earlier.round_id == sent.round_id
        if not is_same_round and earlier.state != SubmittedUpdate.State.REPLACED:
            break
        versions.append(earlier)
        if earlier.published_as and earlier.published_as.is_removed:
            versions.append(earlier.published_as)
    return versions
