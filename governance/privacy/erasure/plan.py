"""List the versions, repeats and files that an erasure request covers, for its review and for carrying it out."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from functools import cache, partial

from django.db.models import Model
from django.utils.text import slugify

from governance.core.ledger.serializers import subject_of
from governance.core.redaction import report_files
from governance.models import (
    Appendix,
    Document,
    Edition,
    ErasureRequest,
    Indicator,
    KeptFile,
    MeetingAction,
    Membership,
    Paper,
    PendingErasure,
    Person,
    Pin,
    PinnedFile,
    PriorApproval,
    ProgressUpdate,
    Risk,
    SubmittedUpdate,
    TextCorrection,
)
from governance.models.hiding import cleaned_copies, indicators
from governance.models.hiding.hidden import (
    build_short_matchers,
    scopes,
    shared_labels,
    titles_of_open_texts,
    withheld_parts,
)
from governance.models.hiding.kinds import KINDS
from governance.models.hiding.matching import TextMatcher, matchers_for
from governance.models.hiding.related_rows import repeat_scopes
from governance.privacy.erasure import governed
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.erasure.mentions import Mention
from governance.privacy.erasure.scope import (
    ErasureTarget,
    get_words_to_erase_elsewhere,
    is_copy_of_current_draft,
    row_of,
    target_for,
)
from signpost.database.erasure import ERASED


def affected_rows(request: ErasureRequest) -> list[Model]:
    """Return the other rows that would lose text or a file."""
    row = erasure_scope.row_of(request.subject)
    if row is None:
        return []
    return list_other_rows(row, *preview_erasure(request, row))


def preview_erasure(request: ErasureRequest, row: Model) -> tuple[list[ErasureTarget], list[Model]]:
    """Return the text and the files that would be erased, for the second officer to review."""
    targets = []
    files = []
    for version in [row, *list_other_versions(request, row)]:
        own = erasure_scope.target_for(version, request.part)
        targets += [own, *list_repeats(request, version, own)]
        files += list_files(request, version)
    return targets, list(dict.fromkeys(files))


def list_other_rows(row: Model | None, repeated: Iterable[ErasureTarget], files: Sequence[Model]) -> list[Model]:
    """Return the other rows that lose text or a file, without duplicates."""
    rows = [*(item.row for item in repeated), *erasure_scope.rows_using_files(files)]
    return list({subject_of(item): item for item in rows if item != row}.values())


def is_disposal(request: ErasureRequest) -> bool:
    return request.basis == ErasureRequest.Basis.RETENTION


def list_other_versions(request: ErasureRequest, row: Model) -> list[Model]:
    if is_disposal(request):
        return []
    versions = erasure_scope.find_other_versions(row, request.part)
    return [version for version in versions if subject_of(version) not in request.left]


def list_repeats(request: ErasureRequest, row: Model, own: ErasureTarget) -> list[ErasureTarget]:
    """Return the text to erase from other rows. A disposal covers only rows with no retention period of their own."""
    if is_disposal(request):
        return [target for target in map(erasure_scope.target_for, erasure_scope.disposed_with(row)) if target.words]
    return [repeat for repeat in find_repeats(own) if repeat.subject not in request.left]


def list_files(request: ErasureRequest, row: Model) -> list[Model]:
    """Return the files to delete: those that repeat the text and, unless one field is erased, the row's own."""
    if is_disposal(request):
        return [] if request.part else erasure_scope.files([row, *erasure_scope.disposed_with(row)], is_retention=True)
    repeating = _files_repeating(erasure_scope.target_for(row, request.part))
    is_response = isinstance(row, MeetingAction) and request.part == "answer"  # an attachment is part of it
    if request.part and not is_response:
        return erasure_scope.files(repeating, is_retention=False)
    return erasure_scope.files([row, *repeating], is_retention=False)


def review_mentions(request: ErasureRequest) -> tuple[list[Mention], list[Mention]]:
    """Return the name's mentions as they are now: those that the first officer ticked, and the others."""
    pending = PendingErasure.objects.filter(request=request).first()
    if row := erasure_scope.row_of(request.subject):
        mentions = [] if is_disposal(request) else find_person_mentions(row)
    else:
        mentions = governed.find_mentions(pending.names if pending else ())
    anchors = set(pending.anchors if pending else ())
    ticked = [mention for mention in mentions if mention.anchors & anchors]
    return ticked, [mention for mention in mentions if not mention.anchors & anchors]


def find_person_mentions(row: Model) -> list[Mention]:
    """Return the mentions of a person's present and former names in other records, or none for any other row."""
    if not isinstance(row, Person):
        return []
    mentions = governed.find_mentions(erasure_scope.target_for(row, "name").words)
    return [mention for mention in mentions if mention.record.key != subject_of(row)]


def find_repeats(taken: ErasureTarget) -> list[ErasureTarget]:
    """Return the other rows of the same meeting or edition that repeat the text. Matching is as for redaction."""
    matches = _find_earlier_wording(taken.row) | _find_correction_reasons(taken.row) | _find_paper_copies(taken)
    matches |= _find_title_copies(taken)
    within = _get_scope(taken)
    is_in_scope = cache(partial(_is_in_scope, taken=taken, within=within))
    for subject, occurrence in governed.find_by_subject([*_build_matchers(taken), *_build_short_matchers(taken)]):
        matcher = occurrence.matcher
        # A short word is erased only from its copies, where it would otherwise be public again.
        is_repeat = bool(matcher.within & repeat_scopes(subject)) if matcher.is_short else is_in_scope(subject)
        if is_repeat and subject != taken.subject:
            matches.setdefault(subject, set()).add(matcher.said)
    return [
        ErasureTarget(subject, row, tuple(sorted(words, key=len, reverse=True)))
        for subject, words in sorted(matches.items())
        if (row := row_of(subject)) is not None
    ]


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


def _files_repeating(taken: ErasureTarget) -> list[Model]:
    """Return the attached reports and snapshot charts that show the text. A file cannot be edited, so it is deleted."""
    within = _get_scope(taken)
    if within == frozenset():
        return []
    matchers = [replace(matcher, within=within or frozenset()) for matcher in _build_matchers(taken)]
    matchers += [*_build_short_matchers(taken), *_build_name_matchers(taken)]
    charts = indicators.chart_hashes(taken.words if isinstance(taken.row, Indicator) else ())
    return [*report_files.find_reports_containing(matchers), *PinnedFile.objects.filter(sha256__in=set(charts))]


def _build_name_matchers(taken: ErasureTarget) -> list[TextMatcher]:
    """Return matchers for a person's names, unless someone else has the same one."""
    if not isinstance(taken.row, Person):
        return []
    names = target_for(taken.row, "name").words
    if Person.history.filter(name__in=names).exclude(id=taken.row.pk).exists():
        return []
    return [
        matcher for name in names if name in taken.words for matcher in matchers_for(name, notice=ERASED, is_name=True)
    ]


def _build_matchers(taken: ErasureTarget) -> list[TextMatcher]:
    """Return matchers for the text, longest first."""
    if isinstance(taken.row, Person):
        return []
    parts = withheld_parts()
    titles = titles_of_open_texts([taken.subject], parts)[taken.subject]
    shared = set() if taken.part else shared_labels(taken.subject, parts)
    kept_text = cleaned_copies.get_kept_texts().get(taken.subject, "")
    matchers = {}
    for words in set(get_words_to_erase_elsewhere(taken)) - shared:
        for matcher in matchers_for(words, notice=ERASED, is_text=isinstance(taken.row, Pin), titles=titles):
            if not matcher.is_in(kept_text):
                matchers[matcher.said] = matcher
    return sorted(matchers.values(), key=lambda matcher: (-len(matcher.said), matcher.said))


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
