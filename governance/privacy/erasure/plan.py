"""List the versions, repeats and files that an erasure request covers, for its review and for carrying it out."""

from collections.abc import Iterable, Sequence

from django.db.models import Model

from governance.core.ledger.serializers import subject_of
from governance.models import ErasureRequest, MeetingAction
from governance.privacy.erasure import repeats as erasure_repeats
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.erasure.scope import ErasureTarget
from governance.privacy.hiding.columns import ERASED
from governance.privacy.hiding.matching import TextMatcher, matchers_for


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
    return [
        repeat for repeat in erasure_repeats.find_repeats(own, request.also_in) if repeat.subject not in request.left
    ]


def list_files(request: ErasureRequest, row: Model) -> list[Model]:
    """Return the files to delete: those that repeat the text and, unless one field is erased, the row's own."""
    if is_disposal(request):
        return [] if request.part else erasure_scope.files([row, *erasure_scope.disposed_with(row)], is_retention=True)
    repeating = erasure_repeats.files_repeating(erasure_scope.target_for(row, request.part))
    is_response = isinstance(row, MeetingAction) and request.part == "answer"  # an attachment is part of it
    if request.part and not is_response:
        return erasure_scope.files(repeating, is_retention=False)
    return erasure_scope.files([row, *repeating], is_retention=False)


def list_ambiguous_mentions(request: ErasureRequest, row: Model) -> list[ErasureTarget]:
    return (
        [] if is_disposal(request) else erasure_repeats.ambiguous_mentions(erasure_scope.target_for(row, request.part))
    )


def build_phrase_matchers(words: Iterable[str]) -> list[TextMatcher]:
    """Return matchers that find the text however it is typed, longest first."""
    matchers = {
        matcher.said: matcher for phrase in words for matcher in matchers_for(phrase, notice=ERASED, is_name=True)
    }
    return sorted(matchers.values(), key=lambda matcher: len(matcher.said), reverse=True)
