"""Carry out an approved erasure.

The text is removed from the row, its history, its ledger payloads, every row that repeats it, stored files and logs.
The date, legal basis and hash remain, and the chain still verifies.
"""

import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence

from django.db.models import Model
from wagtail.models import Revision

from governance.core.files import storage
from governance.core.ledger.serializers import subject_of
from governance.documents import attachments
from governance.exceptions import raise_if_errors
from governance.models import Erasure, ErasureRequest, KeptFile, Person, Pin, PinnedFile
from governance.models.hiding.matching import Edit, TextMatcher, normalize_text
from governance.privacy.actions.erase_row import erase_from_row
from governance.privacy.erasure import blockers, governed, leftovers, plan, scope, wagtail_copies
from governance.privacy.erasure.cells import Cell
from governance.privacy.erasure.mentions import Mention
from governance.privacy.erasure.occurrences import Occurrence, find_occurrences, group_edits
from governance.privacy.erasure.scope import ErasureTarget
from governance.signals import files_erased
from signpost.database.erasure import ERASED
from signpost.errors import ErrorDetail


def erase_version(*, request: ErasureRequest, row: Model, by: Person) -> list[Erasure]:
    """Erase one version of the record, and return the receipts. Call inside the approval's transaction."""
    row.refresh_from_db()  # erasing another version may have changed it
    own = scope.target_for(row, request.part)
    files = plan.list_files(request, row)
    repeated = plan.list_repeats(request, row, own)
    raise_if_errors(validate_no_holds(plan.list_other_rows(row, repeated, files)))
    pages = wagtail_copies.list_pages_to_clear(row, is_over=plan.is_disposal(request))
    if scope.is_copy_of_current_draft(row):
        wagtail_copies.delete_uncleaned_drafts(row, scope.get_words_to_erase_elsewhere(own))
    # Find the uploads now, while the drafts still refer to them and their bytes can be compared.
    hashes = {item.sha256 for item in files if isinstance(item, KeptFile | PinnedFile)}
    uploads = attachments.find_documents(hashes)
    if plan.is_disposal(request):
        uploads = [item for item in uploads if not attachments.ordinary_pages_linking_to(item).exists()]
    targets = [own, *(scope.target_for(item) for item in files if subject_of(item) != own.subject)]
    targets += [item for item in repeated if item.subject not in {target.subject for target in targets}]
    receipts = []
    for target in targets:
        sha256 = getattr(target.row, "sha256", "") if target.row in files else ""
        receipts.append(
            erase_from_row(request=request, row=target.row, edits=_list_edits(target), by=by, sha256=sha256)
        )
    for page in pages:
        wagtail_copies.clear_page(type(page)._base_manager.get(pk=page.pk))
    for upload in uploads:
        wagtail_copies.delete_upload(upload)
    files_erased.send(sender=Erasure, hashes=hashes)
    leftovers.queue_deletion(map(storage.path, hashes))
    return receipts


def erase_mentions(*, request: ErasureRequest, mentions: Iterable[Mention], by: Person) -> list[Erasure]:
    """Erase the mentions and their copies, and return the receipts. Call inside the approval's transaction."""
    owners = governed.Owners()
    by_subject: dict[str, list[Occurrence]] = defaultdict(list)
    for mention in mentions:
        for occurrence in mention.occurrences:
            by_subject[owners.get_subject(occurrence.cell)].append(occurrence)
    return [
        erase_from_row(request=request, row=row, edits=group_edits(occurrences), by=by)
        for subject, occurrences in sorted(by_subject.items())
        if (row := scope.row_of(subject))
    ]


def validate_no_holds(rows: Collection[Model]) -> list[str]:
    """Return an error for each legal hold on the other rows that would lose the same text or file."""
    return [
        ErrorDetail(f"{subject_of(row)}, {row}: {reason}", code="related_record_needed")
        for row, reason in blockers.holds_on(rows)
    ]


def _list_edits(target: ErasureTarget) -> dict[Cell, Sequence[Edit]]:
    """A cell that is all erased text becomes the marker. Any other loses each repeat of that text."""
    matchers = [TextMatcher(words) for words in target.words if normalize_text(words).strip()]
    cells = governed.list_cells_of(target.row)
    is_snapshot_gone = any(
        cell.model is Pin and cell.field.name == "content" and cell.text in target.words for cell in cells
    )
    edits: dict[Cell, Sequence[Edit]] = {}
    for cell in cells:
        if is_snapshot_gone and cell.model is Revision and isinstance(target.row, Pin):
            is_content = cell.field.name == "content"
            blank = json.dumps(wagtail_copies.build_blank_content(target.row)) if is_content else ERASED
            edits[cell] = [Edit(0, len(cell.text), blank)]
        elif cell.text in target.words and cell.model is type(target.row):
            edits[cell] = [Edit(0, len(cell.text), ERASED)]
        else:
            found = find_occurrences(cell, matchers)
            edits |= group_edits(governed.give_neutral_slug(occurrence, target.row) for occurrence in found)
    return edits
