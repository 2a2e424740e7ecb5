"""Request, approve or refuse the permanent erasure of text, a file or a name, and carry it out.

The basis is a data subject's request, a court order or the end of a retention period. One officer requests the
erasure, and another approves it.

The text is removed from the row, its history, its ledger payloads, every row that repeats it, stored files and logs.
The date, legal basis and hash remain, and the chain still verifies.
"""

import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence

from django.db.models import Model, QuerySet
from django.utils import timezone
from wagtail import hooks
from wagtail.models import Revision

from governance.core.files import storage
from governance.core.ledger import chain
from governance.core.ledger.serializers import subject_of
from governance.core.permissions import validate_officer
from governance.documents import attachments
from governance.exceptions import raise_if_errors
from governance.models import (
    ConsultationComment,
    Erasure,
    ErasureRequest,
    KeptFile,
    Membership,
    Minutes,
    PendingErasure,
    Person,
    Pin,
    PinnedFile,
)
from governance.models.data_protection import NAME_PREFIX
from governance.models.hiding.columns import text_columns
from governance.models.hiding.hidden import withheld
from governance.models.hiding.kinds import KINDS
from governance.models.hiding.matching import Edit, TextMatcher, matchers_for, normalize_text
from governance.models.hiding.reader import unredacted
from governance.privacy import retention
from governance.privacy.actions.erase_row import erase_from_row
from governance.privacy.erasure import blockers, governed, leftovers, plan, scope
from governance.privacy.erasure import blockers as erasure_blockers
from governance.privacy.erasure import plan as erasure_plan
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.erasure.cells import Cell
from governance.privacy.erasure.mentions import Mention
from governance.privacy.erasure.occurrences import Occurrence, find_occurrences, group_edits
from governance.privacy.erasure.scope import ErasureTarget
from governance.signals import files_erased
from signpost.database.erasure import ERASED
from signpost.errors import ErrorDetail

Basis = ErasureRequest.Basis
# Run in the transaction, so that the site can clear the name from its search indexes' word lists.
AFTER_NAME_ERASURE_HOOK = "after_name_erasure"
MENTIONS_CHANGED = ErrorDetail(
    "Some of the text changed after you opened this page, so nothing was erased. Check the list again.",
    code="mentions_changed",
)


def request_erasure(
    *, subject: Model, basis: str, reason: str, by: Person, part: str = "", mentions: Collection[str] = ()
) -> ErasureRequest:
    """Request erasure of a row's text, or of one field. Nothing is erased until a second officer approves.

    For a person, `mentions` has the keys of the mentions of their name to erase from other records.
    """
    with chain.write_transaction():
        raise_if_errors(validate_erasure_request(subject=subject, basis=basis, reason=reason, part=part, by=by))
        request = ErasureRequest(
            subject=subject_of(subject), part=part, basis=basis, reason=reason, asked_by=by, asked_at=timezone.now()
        )
        raise_if_errors(_validate_other_versions(request, subject))
        raise_if_errors(_validate_no_holds(erasure_plan.affected_rows(request)))
        chain.save_with_entry(request, action="erasure.asked", by=by)
        if mentions:
            names = erasure_scope.target_for(subject, "name").words
            PendingErasure.objects.create(request=request, names=list(names), anchors=_find_anchors(names, mentions))
        return request


def request_name_erasure(
    *, names: Sequence[str], mentions: Collection[str], basis: str, reason: str, by: Person
) -> ErasureRequest:
    """Request erasure of the governed mentions that have these keys."""
    with chain.write_transaction():
        raise_if_errors(validate_officer(by))
        anchors = _find_anchors(names, mentions)
        raise_if_errors(_validate_grounds(basis, reason, names))
        number = ErasureRequest.objects.filter(subject__startswith=NAME_PREFIX).count() + 1
        request = ErasureRequest(
            subject=f"{NAME_PREFIX}{number}", basis=basis, reason=reason, asked_by=by, asked_at=timezone.now()
        )
        chain.save_with_entry(request, action="erasure.asked", by=by)
        PendingErasure.objects.create(request=request, names=list(names), anchors=anchors)
        return request


def _find_anchors(names: Sequence[str], keys: Collection[str]) -> list[str]:
    """Raises ActionError if a mention has changed, or cannot be erased."""
    ticked = [mention for mention in governed.find_mentions(names) if mention.key in keys]
    raise_if_errors(_validate_mentions(ticked, keys))
    return sorted(anchor for mention in ticked for anchor in mention.anchors)


def _validate_mentions(mentions: Collection[Mention], keys: Collection[str]) -> list[str]:
    if set(keys) - {mention.key for mention in mentions}:
        return [MENTIONS_CHANGED]
    return [
        ErrorDetail(f"{mention.record.title} ({mention.record.key}): {mention.advice}", code="related_record_needed")
        for mention in mentions
        if mention.advice
    ]


def _validate_grounds(basis: str | None, reason: str | None, words: Iterable[str]) -> list[str]:
    errors: list[str] = []
    if basis is not None and basis not in Basis.values:
        errors.append(ErrorDetail("Enter the legal basis.", code="basis_required"))
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter a reason that does not repeat the text to be erased.", code="reason_required"))
    elif reason and any(
        matcher.is_in(reason) for text in words for matcher in matchers_for(text, notice=ERASED, is_name=True)
    ):
        message = "Your reason repeats the text to be erased. The reason is kept, so rewrite it without that text."
        errors.append(ErrorDetail(message, code="reason_repeats_text"))
    return errors


def validate_erasure_request(
    *, subject: Model, by: Person, basis: str | None = None, reason: str | None = None, part: str | None = None
) -> list[str]:
    errors = [*validate_officer(by), *_blocking_errors(subject)]
    name = subject_of(subject)
    if part and part not in text_columns(type(subject)):
        known = ", ".join(text_columns(type(subject))) or "none"
        message = f"There is no field “{part}” to erase. Leave it blank to erase everything, or use one of: {known}."
        errors.append(ErrorDetail(message, code="unknown_part"))
    errors += _validate_grounds(basis, reason, erasure_scope.target_for(subject).words if reason else ())
    if ErasureRequest.objects.filter(subject=name, part=part or "", state=ErasureRequest.State.ASKED).exists():
        message = "Erasure has already been requested and is awaiting a second officer’s approval."
        errors.append(ErrorDetail(message, code="erasure_pending"))
    if basis is not None:  # any sooner, it would hide the button without saying why
        errors += erasure_blockers.uncleaned_draft_errors(subject)
    if basis == Basis.RETENTION:
        errors += retention.validate_disposal(subject)
    elif basis is not None and not _is_withheld(subject, part or ""):
        message = f"{_describe_public_content(subject)} The monitoring officer must redact it first."
        errors.append(ErrorDetail(message, code="still_public"))
    return errors


def approve_erasure(
    *, request: ErasureRequest, by: Person, leave: Collection[str] = (), mentions: Collection[str] | None = None
) -> list[Erasure]:
    """Approve the request as the second officer, carry out the erasure and return the receipts.

    `leave` lists the other versions and copies that the officer has found not to hold the information. `mentions` has
    the keys of the requested mentions that they agree to, if not all.
    """
    with chain.write_transaction(), unredacted():
        request = ErasureRequest.objects.select_for_update().get(pk=request.pk)
        raise_if_errors(validate_erasure_approval(request=request, by=by))
        agreed, _ = erasure_plan.review_mentions(request)
        if mentions is not None:
            agreed = [mention for mention in agreed if mention.key in mentions]
        raise_if_errors(_validate_mentions(agreed, mentions or ()))
        if request.is_for_name and not agreed:
            raise_if_errors([ErrorDetail("Tick what to erase, or refuse the request.", code="nothing_selected")])
        request.state = ErasureRequest.State.DONE
        request.answered_by = by
        request.answered_at = timezone.now()
        request.left = sorted(leave)
        chain.save_with_entry(request, action="erasure.agreed", by=by)
        PendingErasure.objects.filter(request=request).delete()
        receipts = _erase_mentions(request=request, mentions=agreed, by=by)
        if row := erasure_scope.row_of(request.subject):
            for version in [row, *erasure_plan.list_other_versions(request, row)]:
                receipts += _erase_version(request=request, row=version, by=by)
        if agreed:
            for clear_indexes in hooks.get_hooks(AFTER_NAME_ERASURE_HOOK):
                clear_indexes()
        leftovers.finish_erasure()
        return receipts


def _validate_other_versions(request: ErasureRequest, row: Model) -> list[str]:
    versions = erasure_plan.list_other_versions(request, row)
    errors = _validate_no_holds(versions)
    for version in versions:
        errors += erasure_blockers.still_needed_errors(version)
    return list(dict.fromkeys(errors))


def validate_erasure_approval(*, request: ErasureRequest, by: Person) -> list[str]:
    errors = validate_officer(by) + _validate_open(request)
    if request.asked_by_id == by.pk:
        errors.append(ErrorDetail("You made this request, so another officer must approve it.", code="own_request"))
    if request.is_for_name:
        return errors
    row = erasure_scope.row_of(request.subject)
    if row is None:
        return [*errors, ErrorDetail("The record no longer exists.", code="record_gone")]
    errors += [*_blocking_errors(row), *(retention.validate_disposal(row) if erasure_plan.is_disposal(request) else ())]
    errors += erasure_blockers.uncleaned_draft_errors(row)
    return errors + _validate_other_versions(request, row)


def pending_requests_for(officer: Person) -> QuerySet[ErasureRequest]:
    """Return the requests from other officers that await this officer's decision, oldest first."""
    pending = ErasureRequest.objects.filter(state=ErasureRequest.State.ASKED).exclude(asked_by=officer)
    return pending.none() if validate_officer(officer) else pending.order_by("asked_at")


def refuse_erasure(*, request: ErasureRequest, reason: str, by: Person) -> ErasureRequest:
    """Refuse a request. Either the second officer or the requester may do this."""
    with chain.write_transaction():
        request = ErasureRequest.objects.select_for_update().get(pk=request.pk)
        raise_if_errors(validate_erasure_refusal(request=request, reason=reason, by=by))
        request.state = ErasureRequest.State.REFUSED
        request.answered_by = by
        request.answered_at = timezone.now()
        request.answer = reason
        PendingErasure.objects.filter(request=request).delete()
        return chain.save_with_entry(request, action="erasure.refused", by=by, why=reason)


def validate_erasure_refusal(*, request: ErasureRequest, by: Person, reason: str | None = None) -> list[str]:
    errors = validate_officer(by) + _validate_open(request)
    if reason is not None and not reason.strip():
        errors.append(
            ErrorDetail("Enter the reason for refusing. The person has a right to know it.", code="reason_required")
        )
    return errors


def _validate_open(request: ErasureRequest) -> list[str]:
    if request.state == ErasureRequest.State.ASKED:
        return []
    return [ErrorDetail(f"This request is closed ({request.get_state_display().lower()}).", code="request_closed")]


def _blocking_errors(row: Model) -> list[str]:
    errors = [*erasure_blockers.legal_hold_errors(row), *erasure_blockers.still_needed_errors(row)]
    if Erasure.objects.filter(subject=subject_of(row), request__subject=subject_of(row), request__part="").exists():
        errors.append(ErrorDetail("This has already been erased.", code="already_erased"))
    return errors


def _is_withheld(row: Model, part: str) -> bool:
    """Return whether the text is hidden from the public: never public, or withheld. A name must be hidden in every
    seat.
    """
    kind = str(row._meta.model_name)
    if isinstance(row, Person):
        return not _public_seats(row).exists()
    if isinstance(row, Minutes) and row.is_unpublished:
        return True
    if isinstance(row, ConsultationComment) and row.reviewer_id:
        return True
    if erasure_scope.is_copy_of_current_draft(row) and hasattr(row, "workshop"):
        return True
    if not KINDS[kind].is_redactable:
        return True
    return not {part, ""}.isdisjoint(withheld().parts.get(subject_of(row), {}))


def _public_seats(person: Person) -> QuerySet[Membership]:
    """Return the memberships that show the person's name or job title in public."""
    return person.memberships.exclude(public_form=Membership.PublicForm.SEAT).select_related("body").order_by("pk")


def _describe_public_content(row: Model) -> str:
    """Describe what is still public. A name is withheld per seat, so list the seats."""
    if not isinstance(row, Person):
        return "This is still public."
    seats = "; ".join(f"{seat.body} ({subject_of(seat)})" for seat in _public_seats(row))
    return f"This member’s name is still public: {seats}."


def _erase_version(*, request: ErasureRequest, row: Model, by: Person) -> list[Erasure]:
    """Erase one version of the record, and return the receipts. Call inside the approval's transaction."""
    row.refresh_from_db()  # erasing another version may have changed it
    own = scope.target_for(row, request.part)
    files = plan.list_files(request, row)
    repeated = plan.list_repeats(request, row, own)
    raise_if_errors(_validate_no_holds(plan.list_other_rows(row, repeated, files)))
    pages = leftovers.list_pages_to_clear(row, is_over=plan.is_disposal(request))
    if scope.is_copy_of_current_draft(row):
        leftovers.delete_uncleaned_drafts(row, scope.get_words_to_erase_elsewhere(own))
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
        leftovers.clear_page(type(page)._base_manager.get(pk=page.pk))
    for upload in uploads:
        leftovers.delete_upload(upload)
    files_erased.send(sender=Erasure, hashes=hashes)
    leftovers.queue_deletion(map(storage.path, hashes))
    return receipts


def _erase_mentions(*, request: ErasureRequest, mentions: Iterable[Mention], by: Person) -> list[Erasure]:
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


def _validate_no_holds(rows: Collection[Model]) -> list[str]:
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
            blank = json.dumps(leftovers.build_blank_content(target.row)) if is_content else ERASED
            edits[cell] = [Edit(0, len(cell.text), blank)]
        elif cell.text in target.words and cell.model is type(target.row):
            edits[cell] = [Edit(0, len(cell.text), ERASED)]
        else:
            found = find_occurrences(cell, matchers)
            edits |= group_edits(governed.give_neutral_slug(occurrence, target.row) for occurrence in found)
    return edits
