"""List the versions, repeats and files that an erasure request covers, for its review and for carrying it out."""

from collections.abc import Iterable, Sequence

from django.db.models import Model

from governance.core.ledger.serializers import subject_of
from governance.models import ErasureRequest, MeetingAction, PendingErasure, Person
from governance.privacy.erasure import governed
from governance.privacy.erasure import repeats as erasure_repeats
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.erasure.mentions import Mention
from governance.privacy.erasure.scope import ErasureTarget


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
    return [repeat for repeat in erasure_repeats.find_repeats(own) if repeat.subject not in request.left]


def list_files(request: ErasureRequest, row: Model) -> list[Model]:
    """Return the files to delete: those that repeat the text and, unless one field is erased, the row's own."""
    if is_disposal(request):
        return [] if request.part else erasure_scope.files([row, *erasure_scope.disposed_with(row)], is_retention=True)
    repeating = erasure_repeats.files_repeating(erasure_scope.target_for(row, request.part))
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
