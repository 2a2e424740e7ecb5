"""Carry out an approved erasure.

The text is removed from the row, its history, its ledger payloads, every row that repeats it, stored files and logs.
The date, legal basis and hash remain, and the chain still verifies.
"""

from collections.abc import Collection
from typing import Any

from django.db import transaction
from django.db.models import Model
from django.utils import timezone

from governance.core.ledger import chain, erasure_triggers
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.actors import actor_reference, declare_actor
from governance.core.ledger.serializers import serialize_row, subject_of
from governance.documents import attachments
from governance.exceptions import raise_if_errors
from governance.models import (
    Decision,
    Document,
    Edition,
    Erasure,
    ErasureRequest,
    Indicator,
    KeptFile,
    LedgerEntry,
    Person,
    Pin,
    PinnedFile,
    Risk,
)
from governance.privacy import page_comments
from governance.privacy.erasure import blockers as erasure_blockers
from governance.privacy.erasure import plan as erasure_plan
from governance.privacy.erasure import repeats as erasure_repeats
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.erasure import stored_text, wagtail_copies
from governance.privacy.erasure.scope import ErasureTarget
from governance.privacy.hiding.matching import redact_json
from governance.privacy.hiding.reader import neutral_slug
from governance.privacy.whole_words import has_words
from governance.signals import files_erased, record_changed
from signpost.errors import ErrorDetail

# Models whose titles and names appear as labels in Wagtail's logs.
_LOGGED = (Document, Edition, Person, Pin)


def erase_version(*, request: ErasureRequest, row: Model, by: Person) -> list[Erasure]:
    """Erase one version of the record, and return the receipts. Call inside the approval's transaction."""
    row.refresh_from_db()  # erasing another version may have changed it
    own = erasure_scope.target_for(row, request.part)
    files = erasure_plan.list_files(request, row)
    repeated = erasure_plan.list_repeats(request, row, own)
    raise_if_errors(validate_no_holds(erasure_plan.list_other_rows(row, repeated, files)))
    if not erasure_plan.is_disposal(request):
        _erase_from_comments(own)
    others = erasure_repeats.namesakes(own)
    words_elsewhere = erasure_scope.get_words_to_erase_elsewhere(own)
    pages = wagtail_copies.list_pages_to_clear(row, is_over=erasure_plan.is_disposal(request))
    # Find the uploads now, while the drafts still refer to them and their bytes can be compared.
    hashes = {item.sha256 for item in files if isinstance(item, KeptFile | PinnedFile)}
    uploads = attachments.find_documents(hashes)
    if erasure_plan.is_disposal(request):
        uploads = [item for item in uploads if not attachments.ordinary_pages_linking_to(item).exists()]
    targets = [own, *(erasure_scope.target_for(item) for item in files if subject_of(item) != own.subject)]
    targets += [item for item in repeated if item.subject not in {target.subject for target in targets}]
    for item in targets:
        _neutralize_slug(item, by)
    receipts = [_erase_from_row(request, item, by) for item in targets]
    for page in pages:
        wagtail_copies.clear_page(page)
    for upload in uploads:
        wagtail_copies.delete_upload(upload)
    if erasure_scope.is_copy_of_current_draft(row):
        wagtail_copies.erase_from_current_draft(row, words_elsewhere)
    else:
        wagtail_copies.rename_pages(targets)
        if isinstance(row, _LOGGED):
            wagtail_copies.clear_logs(own.words, but_of=others)
    files_erased.send(sender=Erasure, hashes=hashes)
    transaction.on_commit(lambda: stored_text.clean_up_after_commit(hashes))
    for pk in _decisions_to_reindex(targets):
        record_changed.send(sender=Decision, pk=pk)
    return receipts


def validate_no_holds(rows: Collection[Model]) -> list[str]:
    """Return an error for each legal hold on the other rows that would lose the same text or file."""
    return [
        ErrorDetail(f"{subject_of(row)}, {row}: {reason}", code="related_record_needed")
        for row, reason in erasure_blockers.holds_on(rows)
    ]


def _erase_from_row(request: ErasureRequest, target: ErasureTarget, by: Person) -> Erasure:
    """Erase text from one row, its history and its payloads. Write a receipt and a ledger entry for the erased row."""
    kind = str(target.row._meta.model_name)
    is_gone = ledger_registry.get_policy(type(target.row)).erased_whole and target.subject == request.subject
    receipt = Erasure(
        request=request,
        subject=target.subject,
        sha256=_fingerprint(target.row),
        up_to=LedgerEntry.objects.order_by("-seq").values_list("seq", flat=True)[0],
        at=timezone.now(),
    )
    chain.save_with_entry(receipt, action="erasure.made", by=by)
    for words in target.words:
        with declare_actor(actor_reference(by)), erasure_triggers.declare_erasure(target.subject, words):
            stored_text.overwrite(target.row, words)
            if isinstance(target.row, Person | Risk):
                stored_text.rotate_salt(target.row)
    with declare_actor(actor_reference(by)), erasure_triggers.declare_erasure(target.subject):
        stored_text.delete_payloads(target, receipt.up_to, everything=is_gone)
        if isinstance(target.row, Pin):
            stored_text.erase_from_revision(target.row, target.words)
        if is_gone:
            stored_text.delete_row(target.row)
    payload: dict[str, Any] = {}
    if is_gone:
        payload = {name: getattr(target.row, name) for name in ledger_registry.get_policy(type(target.row)).outlasting}
    elif type(target.row) in ledger_registry.recorded_models():
        payload = {"row": serialize_row(target.row)}
    chain.append(actor=actor_reference(by), action=f"{kind}.erased", subject=target.subject, payload=payload)
    return receipt


def _erase_from_comments(target: ErasureTarget) -> None:
    """Erase the text from the page editor's comments. Call it while the row still holds the text."""
    page_ids = erasure_repeats.find_pages_with_comments_repeating(target)
    raise_if_errors(validate_no_holds(list(Edition._base_manager.filter(page__in=page_ids))))
    matchers = erasure_repeats.build_matchers(target)
    for page_id in page_ids:
        page_comments.rewrite_comments(page_id, lambda text: redact_json(text, matchers))


def _neutralize_slug(target: ErasureTarget, by: Person) -> None:
    """Give a row a neutral slug if its slug contains the erased text."""
    row = target.row
    if isinstance(row, Document | Edition | Indicator) and any(has_words(row.slug, words) for words in target.words):
        row.slug = neutral_slug(row)
        chain.save_with_entry(row, action=f"{row._meta.model_name}.readdressed", by=by)


def _fingerprint(row: Model) -> str:
    """Return the hash to keep as evidence: a file's SHA-256, a snapshot's fingerprint or the last payload's digest."""
    if isinstance(row, KeptFile | PinnedFile):
        return row.sha256
    if isinstance(row, Pin):
        return row.fingerprint
    last = LedgerEntry.objects.filter(subject=subject_of(row)).order_by("-seq").first()
    return last.payload_digest if last else ""


def _decisions_to_reindex(targets: list[ErasureTarget]) -> list[int]:
    pins = [target.row.pk for target in targets if isinstance(target.row, Pin)]
    own = {target.row.pk for target in targets if isinstance(target.row, Decision)}
    return sorted(own | set(Decision.objects.filter(pin__in=pins).values_list("pk", flat=True)))
