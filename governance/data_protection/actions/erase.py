"""Permanently erase text, a file or a name, at a data subject's request, by court order or after its retention
period.

One officer requests the erasure and another approves it. The text is removed from each version of the row, its history, its ledger
payloads, every row that repeats it, stored files and logs. The date, legal basis and hash remain, and the chain
still verifies.
"""

# ruff: noqa: S608 (statements are made of our own names of tables and columns, nothing from outside)

import json
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from django.core.serializers.json import DjangoJSONEncoder
from django.db import connection, transaction
from django.db.models import Model, Q, QuerySet
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Comment, ModelLogEntry, Page, PageLogEntry, Revision

from governance.data_protection import draft_revisions, erasure_scope, page_comments, retention
from governance.data_protection.erasure_scope import ENDED_STATES, ErasureTarget
from governance.documents import attachments
from governance.exceptions import raise_if_errors
from governance.files import storage
from governance.ledger import chain, erasure_triggers
from governance.ledger import registry as ledger_registry
from governance.ledger.actors import Actor, actor_reference, declare_actor
from governance.ledger.serializers import serialize_row, subject_of
from governance.models import (
    Appointment,
    ConsultationComment,
    Decision,
    Document,
    Edition,
    Erasure,
    ErasureRequest,
    Indicator,
    KeptFile,
    LedgerEntry,
    LedgerPayload,
    MeetingAction,
    Membership,
    Minutes,
    Person,
    Pin,
    PinnedFile,
    Post,
)
from governance.models.bodies import new_salt
from governance.models.redaction.columns import ERASED, text_columns
from governance.models.redaction.hidden import withheld
from governance.models.redaction.kinds import KINDS
from governance.models.redaction.matching import TextMatcher, map_strings, matchers_for, redact_json
from governance.models.redaction.reader import neutral_slug
from governance.models.redaction.versions import versions_of
from governance.signals import files_erased, record_changed
from signpost.errors import ErrorDetail

# Models whose titles and names appear as labels in Wagtail's logs.
_LOGGED = (Document, Edition, Person, Pin)
OFFICERS = (Post.DATA_PROTECTION_OFFICER, Post.MONITORING_OFFICER)
Basis = ErasureRequest.Basis


def request_erasure(
    *, subject: Model, basis: str, reason: str, by: Person, part: str = "", also_in: Collection[str] = ()
) -> ErasureRequest:
    """Request erasure of a row's text, or of one field. Nothing is erased until a second officer approves.

    If other people share the name being erased, `also_in` lists the other rows to erase it from.
    """
    with chain.write_transaction():
        raise_if_errors(validate_erasure_request(subject=subject, basis=basis, reason=reason, part=part, by=by))
        request = ErasureRequest(
            subject=subject_of(subject),
            part=part,
            also_in=list(also_in),
            basis=basis,
            reason=reason,
            asked_by=by,
            asked_at=timezone.now(),
        )
        request.offered = [mention.subject for mention in _ambiguous_mentions(request, subject)]
        raise_if_errors(_validate_other_versions(request, subject))
        raise_if_errors(_related_hold_errors(affected_rows(request)))
        return chain.save_with_entry(request, action="erasure.asked", by=by)


def validate_erasure_request(
    *, subject: Model, by: Person, basis: str | None = None, reason: str | None = None, part: str | None = None
) -> list[str]:
    errors = [*validate_officer(by), *_blocking_errors(subject)]
    name = subject_of(subject)
    if part and part not in text_columns(type(subject)):
        known = ", ".join(text_columns(type(subject))) or "none"
        errors.append(
            ErrorDetail(
                f"There is no field “{part}” to erase. Leave it blank to erase everything, or use one of: {known}.",
                code="unknown_part",
            )
        )
    if basis is not None and basis not in Basis.values:
        errors.append(ErrorDetail("Enter the legal basis.", code="basis_required"))
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter a reason that does not repeat the text to be erased.", code="reason_required"))
    elif reason and any(matcher.is_in(reason) for matcher in _build_matchers(erasure_scope.target_for(subject).words)):
        errors.append(
            ErrorDetail(
                "Your reason repeats the text to be erased. The reason is kept, so rewrite it without that text.",
                code="reason_repeats_text",
            )
        )
    if ErasureRequest.objects.filter(subject=name, part=part or "", state=ErasureRequest.State.ASKED).exists():
        errors.append(
            ErrorDetail(
                "Erasure has already been requested and is awaiting a second officer’s approval.",
                code="erasure_pending",
            )
        )
    if basis is not None:  # any sooner, it would hide the button without saying why
        errors += erasure_scope.uncleaned_draft_errors(subject)
    if basis == Basis.RETENTION:
        errors += retention.validate_disposal(subject)
    elif basis is not None and not _is_withheld(subject, part or ""):
        errors.append(
            ErrorDetail(
                f"{_describe_public_content(subject)} The monitoring officer must redact it first.", code="still_public"
            )
        )
    return errors


def approve_erasure(*, request: ErasureRequest, by: Person, leave: Collection[str] = ()) -> list[Erasure]:
    """Approve the request as the second officer, carry out the erasure and return the receipts.

    `leave` lists the other versions and copies that the officer has found not to hold the information.
    """
    with chain.write_transaction():
        request = ErasureRequest.objects.select_for_update().get(pk=request.pk)
        raise_if_errors(validate_erasure_approval(request=request, by=by))
        row = erasure_scope.row_of(request.subject)
        assert row is not None  # checked by the validation above
        request.state, request.answered_by, request.answered_at = ErasureRequest.State.DONE, by, timezone.now()
        request.left = sorted(leave)
        chain.save_with_entry(request, action="erasure.agreed", by=by)
        receipts = []
        for version in [row, *_other_versions(request, row)]:
            receipts += _erase(request, version, by)
        return receipts


def request_missed_versions(*, by: Actor) -> None:
    """Reopen each erasure that left a record's earlier versions, as releases 1 to 4 did.

    They are already hidden from the public. A second officer checks them, because erasure cannot be undone.
    """
    requests = ErasureRequest.objects.exclude(basis=Basis.RETENTION)
    for done in requests.filter(state=ErasureRequest.State.DONE):
        earlier = [subject for subject in versions_of(done.subject).earlier if subject not in done.left]
        missed = [subject_of(row) for row in erasure_scope.filter_erasable(earlier, done.part)]
        is_reopened = requests.filter(subject__in=earlier, part=done.part, pk__gt=done.pk).exists()
        if not missed or is_reopened or requests.filter(subject=missed[-1], part=done.part).exists():
            continue
        request = ErasureRequest(
            subject=missed[-1],
            part=done.part,
            basis=done.basis,
            reason=f"Signpost reopened erasure request {done.pk}, which missed this earlier version.",
            asked_by=done.asked_by,
            asked_at=timezone.now(),
        )
        with chain.write_transaction():
            chain.save_with_entry(request, action="erasure.asked", by=by)


def _other_versions(request: ErasureRequest, row: Model) -> list[Model]:
    if _is_disposal(request):
        return []
    versions = erasure_scope.find_other_versions(row, request.part)
    return [version for version in versions if subject_of(version) not in request.left]


def _validate_other_versions(request: ErasureRequest, row: Model) -> list[str]:
    versions = _other_versions(request, row)
    errors = _related_hold_errors(versions)
    for version in versions:
        errors += erasure_scope.still_needed_errors(version)
    return list(dict.fromkeys(errors))


def validate_erasure_approval(*, request: ErasureRequest, by: Person) -> list[str]:
    errors = validate_officer(by)
    if request.state != ErasureRequest.State.ASKED:
        errors.append(
            ErrorDetail(f"This request is closed ({request.get_state_display().lower()}).", code="request_closed")
        )
    if request.asked_by_id == by.pk:
        errors.append(ErrorDetail("You made this request, so another officer must approve it.", code="own_request"))
    row = erasure_scope.row_of(request.subject)
    if row is None:
        return [*errors, ErrorDetail("The record no longer exists.", code="record_gone")]
    errors += [*_blocking_errors(row), *(retention.validate_disposal(row) if _is_disposal(request) else ())]
    errors += erasure_scope.uncleaned_draft_errors(row)
    errors += _validate_other_versions(request, row)
    return errors + _validate_namesakes_reviewed(request, row)


def pending_requests_for(officer: Person) -> QuerySet[ErasureRequest]:
    """Return the requests from other officers that await this officer's decision, oldest first."""
    pending = ErasureRequest.objects.filter(state=ErasureRequest.State.ASKED).exclude(asked_by=officer)
    return pending.none() if validate_officer(officer) else pending.order_by("asked_at")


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
    for version in [row, *_other_versions(request, row)]:
        own = erasure_scope.target_for(version, request.part)
        targets += [own, *_repeats_to_erase(request, version, own)]
        files += _files(request, version)
    return targets, list(dict.fromkeys(files))


def refuse_erasure(*, request: ErasureRequest, why: str, by: Person) -> ErasureRequest:
    """Refuse a request. Either the second officer or the requester may do this."""
    with chain.write_transaction():
        request = ErasureRequest.objects.select_for_update().get(pk=request.pk)
        raise_if_errors(validate_erasure_refusal(request=request, why=why, by=by))
        request.state, request.answered_by, request.answered_at = ErasureRequest.State.REFUSED, by, timezone.now()
        request.answer = why
        return chain.save_with_entry(request, action="erasure.refused", by=by, why=why)


def validate_erasure_refusal(*, request: ErasureRequest, by: Person, why: str | None = None) -> list[str]:
    errors = validate_officer(by)
    if request.state != ErasureRequest.State.ASKED:
        errors.append(
            ErrorDetail(f"This request is closed ({request.get_state_display().lower()}).", code="request_closed")
        )
    if why is not None and not why.strip():
        errors.append(
            ErrorDetail("Enter the reason for refusing. The person has a right to know it.", code="reason_required")
        )
    return errors


def validate_officer(by: Person) -> list[str]:
    appointments = Appointment.objects.on(timezone.localdate()).filter(post__in=OFFICERS, person=by)
    return (
        []
        if appointments.exists()
        else [
            ErrorDetail(
                "Only the data protection officer or the monitoring officer can do this.",
                code="not_data_protection_officer",
            )
        ]
    )


def _blocking_errors(row: Model) -> list[str]:
    errors = [*erasure_scope.legal_hold_errors(row), *erasure_scope.still_needed_errors(row)]
    if Erasure.objects.filter(subject=subject_of(row), request__subject=subject_of(row), request__part="").exists():
        errors.append(ErrorDetail("This has already been erased.", code="already_erased"))
    return errors


def _related_hold_errors(rows: Collection[Model]) -> list[str]:
    """Return an error for each legal hold on the other rows that would lose the same text or file."""
    return [
        ErrorDetail(f"{subject_of(row)}, {row}: {reason}", code="related_record_needed")
        for row, reason in erasure_scope.holds_on(rows)
    ]


def _validate_namesakes_reviewed(request: ErasureRequest, row: Model) -> list[str]:
    """Reject the request if a shared name appears in rows that the requester did not review.

    Once the name is erased, any mentions left behind could not be found again.
    """
    unreviewed = [mention for mention in _ambiguous_mentions(request, row) if mention.subject not in request.offered]
    if not unreviewed:
        return []
    named = "; ".join(f"{mention.row} ({mention.subject})" for mention in unreviewed)
    return [
        ErrorDetail(
            f"Other people have the same name, and these mentions have not been reviewed: {named}. "
            "Refuse this request and ask for a new one.",
            code="namesakes_unreviewed",
        )
    ]


def _ambiguous_mentions(request: ErasureRequest, row: Model) -> list[ErasureTarget]:
    return (
        [] if _is_disposal(request) else erasure_scope.ambiguous_mentions(erasure_scope.target_for(row, request.part))
    )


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


def _is_disposal(request: ErasureRequest) -> bool:
    return request.basis == Basis.RETENTION


# Erasing


def _erase(request: ErasureRequest, row: Model, by: Person) -> list[Erasure]:
    row.refresh_from_db()  # erasing another version may have changed it
    own = erasure_scope.target_for(row, request.part)
    files = _files(request, row)
    repeated = _repeats_to_erase(request, row, own)
    raise_if_errors(_related_hold_errors(list_other_rows(row, repeated, files)))
    if not _is_disposal(request):
        _erase_from_comments(own)
    others = erasure_scope.namesakes(own)
    words_elsewhere = erasure_scope.get_words_to_erase_elsewhere(own)
    pages = _pages(row, is_over=_is_disposal(request))
    # Find the uploads now, while the drafts still refer to them and their bytes can be compared.
    hashes = {item.sha256 for item in files if isinstance(item, KeptFile | PinnedFile)}
    uploads = [item for sha256 in hashes for item in attachments.find_documents_by_hash(sha256)]
    if _is_disposal(request):
        uploads = [item for item in uploads if not attachments.ordinary_pages_linking_to(item).exists()]
    targets = [own, *(erasure_scope.target_for(item) for item in files if subject_of(item) != own.subject)]
    targets += [item for item in repeated if item.subject not in {target.subject for target in targets}]
    for item in targets:
        _neutralize_slug(item, by)
    receipts = [_erase_from_row(request, item, by) for item in targets]
    for page in pages:
        _clear(page)
    for upload in uploads:
        _delete_upload(upload)
    if erasure_scope.is_copy_of_current_draft(row):
        _erase_from_current_draft(row, words_elsewhere)
    else:
        _rename_pages(targets)
        if isinstance(row, _LOGGED):
            _clear_logs(own.words, but_of=others)
    files_erased.send(sender=Erasure, hashes=hashes)
    transaction.on_commit(lambda: clean_up_after_commit(hashes))
    for pk in _decisions_to_reindex(targets):
        record_changed.send(sender=Decision, pk=pk)
    return receipts


def _repeats_to_erase(request: ErasureRequest, row: Model, own: ErasureTarget) -> list[ErasureTarget]:
    """Return the text to erase from other rows. A disposal covers only rows with no retention period of their own."""
    if _is_disposal(request):
        return [each for each in map(erasure_scope.target_for, erasure_scope.disposed_with(row)) if each.words]
    return [each for each in erasure_scope.find_repeats(own, request.also_in) if each.subject not in request.left]


def _files(request: ErasureRequest, row: Model) -> list[Model]:
    """Return the files to delete: those that repeat the text and, unless one field is erased, the row's own."""
    if _is_disposal(request):
        return [] if request.part else erasure_scope.files([row, *erasure_scope.disposed_with(row)], is_retention=True)
    repeating = erasure_scope.files_repeating(erasure_scope.target_for(row, request.part))
    is_response = isinstance(row, MeetingAction) and request.part == "answer"  # an attachment is part of it
    if request.part and not is_response:
        return erasure_scope.files(repeating, is_retention=False)
    return erasure_scope.files([row, *repeating], is_retention=False)


def list_other_rows(row: Model | None, repeated: Iterable[ErasureTarget], files: Sequence[Model]) -> list[Model]:
    """Return the other rows that lose text or a file, without duplicates."""
    rows = [*(item.row for item in repeated), *erasure_scope.rows_using_files(files)]
    return list({subject_of(item): item for item in rows if item != row}.values())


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
            _overwrite(target.row, words)
            if isinstance(target.row, Person):
                _rotate_salt(target.row)
    with declare_actor(actor_reference(by)), erasure_triggers.declare_erasure(target.subject):
        _delete_payloads(target, receipt.up_to, everything=is_gone)
        if isinstance(target.row, Pin):
            _erase_from_revision(target.row, target.words)
        if is_gone:
            _delete(target.row)
    payload: dict[str, Any] = {}
    if is_gone:
        payload = {name: getattr(target.row, name) for name in ledger_registry.get_policy(type(target.row)).outlasting}
    elif type(target.row) in ledger_registry.recorded_models():
        payload = {"row": serialize_row(target.row)}
    chain.append(actor=actor_reference(by), action=f"{kind}.erased", subject=target.subject, payload=payload)
    return receipt


def _neutralize_slug(target: ErasureTarget, by: Person) -> None:
    """Give a row a neutral slug if its slug contains the erased text."""
    row = target.row
    if isinstance(row, Document | Edition | Indicator) and any(words in row.slug for words in target.words):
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


def _overwrite(row: Model, words: str) -> None:
    model = type(row)
    position_function = "strpos" if connection.vendor == "postgresql" else "instr"
    for table, key in _tables(model):
        for column in (field.column for field in model._meta.concrete_fields if field.name in text_columns(model)):
            where = f'"{key}" = %s AND {position_function}("{column}", %s) > 0'
            statement = f'UPDATE "{table}" SET "{column}" = replace("{column}", %s, %s) WHERE {where}'
            _run(statement, words, ERASED, row.pk, words)


def _rotate_salt(person: Person) -> None:
    """Replace the person's salt, so that guessed names cannot be tested against the digests in the ledger."""
    salt = new_salt()
    for table, key in _tables(Person):
        _run(f'UPDATE "{table}" SET salt = %s WHERE "{key}" = %s', salt, person.pk)


def _erase_from_revision(pin: Pin, words: Iterable[str]) -> None:
    """Erase the text from the snapshot's Wagtail revision.

    The revision is emptied if the whole snapshot was erased. Otherwise the rest is kept, because the edition may
    still be awaiting approval.
    """
    is_gone = Pin.objects.values_list("content", flat=True).get(pk=pin.pk) == ERASED
    revision = Revision.objects.get(pk=pin.revision_id)
    slug = neutral_slug(pin.edition)  # the page's new slug
    remaining = {} if is_gone else _erase_from_json(revision.content, words) | {"slug": slug, "url_path": f"/{slug}/"}
    if is_gone and erasure_scope.is_copy_of_current_draft(pin):
        remaining = draft_revisions.build_blank_content(pin)
    content = json.dumps(remaining, cls=DjangoJSONEncoder)
    statement = "UPDATE wagtailcore_revision SET content = %s, object_str = %s WHERE id = %s"
    _run(statement, content, ERASED if is_gone else _erase_from_json(revision.object_str, words), pin.revision_id)


def _erase_from_json(value: Any, words: Iterable[str]) -> Any:
    """Replace the text with the erasure marker in a JSON value, including in nested JSON strings such as
    StreamFields.
    """

    def read(text: str) -> str:
        for phrase in words:
            for variant in (phrase, json.dumps(phrase, ensure_ascii=False)[1:-1], json.dumps(phrase)[1:-1]):
                text = text.replace(variant, ERASED)
        return text

    return map_strings(value, read)


def _delete(row: Model) -> None:
    for table, key in reversed(_tables(type(row))):
        _run(f'DELETE FROM "{table}" WHERE "{key}" = %s', row.pk)


def _tables(model: type[Model]) -> list[tuple[str, str]]:
    """Return (table, key column) for a model and its history."""
    key = str(model._meta.pk.column)
    history = getattr(model, "history", None)
    return [(model._meta.db_table, key), *([(history.model._meta.db_table, key)] if history is not None else [])]


def _delete_payloads(target: ErasureTarget, up_to: int, *, everything: bool) -> None:
    payloads = LedgerPayload.objects.filter(entry__subject=target.subject, entry__seq__lte=up_to)
    stored = list(payloads.order_by("entry").values_list("entry", "canonical"))
    for entry in [entry for entry, _ in stored] if everything else erasure_scope.entries_containing(target, stored):
        _run("DELETE FROM governance_ledgerpayload WHERE entry_id = %s", entry)


def _run(statement: str, *parameters: Any) -> None:
    with connection.cursor() as cursor:
        cursor.execute(statement, parameters)


# Copies outside the governance tables


def _erase_from_comments(target: ErasureTarget) -> None:
    """Erase the text from the page editor's comments. Call it while the row still holds the text."""
    page_ids = erasure_scope.find_pages_with_comments_repeating(target)
    raise_if_errors(_related_hold_errors(list(Edition._base_manager.filter(page__in=page_ids))))
    matchers = erasure_scope.build_matchers(target)
    for page_id in page_ids:
        page_comments.rewrite_comments(page_id, lambda text: redact_json(text, matchers))


def _pages(row: Model, *, is_over: bool) -> list[Model]:
    """Return the draft page to clear, if the row is a snapshot or a disposed edition and the edition has ended."""
    if erasure_scope.is_copy_of_current_draft(row):
        return []
    edition = row.edition if isinstance(row, Pin) else row if isinstance(row, Edition) and is_over else None
    return [edition.page.specific] if edition and edition.page and edition.state in ENDED_STATES else []


def _clear(page: Model) -> None:
    """Clear a draft page and delete its revisions and comments. A snapshot's revision is erased with the snapshot."""
    pinned = set(Pin.objects.filter(edition__page=page.pk).values_list("revision", flat=True))
    drafts = Revision.objects.for_instance(page).exclude(pk__in=pinned)
    drafts.delete()
    Comment.objects.filter(page=page.pk).delete()
    for name in page.pinned_fields:  # type: ignore[attr-defined]
        field = page._meta.get_field(name)
        setattr(page, name, ERASED if name == "title" else field.to_python("") if hasattr(field, "to_python") else "")
    page.draft_title = ERASED  # type: ignore[attr-defined]
    page.save()
    # The log holds the titles of earlier drafts.
    PageLogEntry.objects.filter(page=page.pk).update(label=ERASED, data={})


def _delete_upload(upload: Any) -> None:
    """Delete a Wagtail document and remove its name from the log. The file is deleted on commit."""
    ModelLogEntry.objects.for_instance(upload).update(label=ERASED, data={})
    upload.delete()


def _build_matchers(words: Iterable[str]) -> list[TextMatcher]:
    """Return matchers that find the text however it is typed, longest first."""
    matchers = {
        matcher.said: matcher for phrase in words for matcher in matchers_for(phrase, notice=ERASED, is_name=True)
    }
    return sorted(matchers.values(), key=lambda matcher: len(matcher.said), reverse=True)


def _clear_logs(phrases: Iterable[str], *, but_of: Iterable[Person]) -> None:
    """Erase the text from labels and data in Wagtail's logs, except entries about the namesakes in `but_of`."""
    copies = _build_matchers(phrases)
    exempt_entries = {entry for namesake in but_of for entry in ModelLogEntry.objects.for_instance(namesake)}
    for log in (PageLogEntry, ModelLogEntry):
        for entry in log.objects.order_by("pk").iterator():
            label, data = redact_json(entry.label, copies), redact_json(entry.data, copies)
            if entry not in exempt_entries and (label, data) != (entry.label, entry.data):
                log.objects.filter(pk=entry.pk).update(label=label, data=data)


def _editions_named_after(row: Model) -> list[Edition]:
    """Return the editions whose draft pages are named after the row."""
    editions = Edition._base_manager.filter(page__isnull=False).select_related("page")
    match row:
        case Document():
            return list(editions.filter(document=row))
        case Edition():
            return list(editions.filter(pk=row.pk))
        case Pin():
            return list(editions.filter(pk=row.edition_id))
    return []


def _erase_from_current_draft(copy: Pin, removed: Collection[str]) -> None:
    draft_revisions.delete_uncleaned_drafts(copy, removed)
    if copy.title in removed:
        _rename_page(copy.edition, [copy.title])
        _clear_logs([copy.title], but_of=())


def _rename_pages(targets: Iterable[ErasureTarget]) -> None:
    for target in targets:
        for edition in _editions_named_after(target.row):
            _rename_page(edition, target.words)


def _rename_page(edition: Edition, phrases: Iterable[str]) -> None:
    """Remove the text from an edition's page and draft revisions, and delete its redirects."""
    redirects = _redirects_filter(Page.objects.get(pk=edition.page_id))
    copies = _build_matchers(phrases)
    pinned = set(Pin.objects.filter(edition=edition).values_list("revision", flat=True))
    for draft in Revision.objects.for_instance(edition.page).exclude(pk__in=pinned):
        if redact_json(draft.content, copies) != draft.content:
            draft.created_comments.update(revision_created=None)  # or they could be deleted with it
            draft.delete()
    page = Page.objects.get(pk=edition.page_id).specific
    page.title, page.draft_title = redact_json(page.title, copies), redact_json(page.draft_title, copies)
    for field in (page._meta.get_field(name) for name in page.pinned_fields if name != "title"):
        setattr(page, field.name, field.to_python(_erase_from_json(field.value_to_string(page), phrases)))
    page.slug = neutral_slug(edition)
    page.save()
    Redirect.objects.filter(redirects | Q(redirect_page=page.pk)).delete()


def _redirects_filter(page: Page) -> Q:
    """Return a filter for redirects from or to the page's URL or its descendants, on its site or all sites.

    A sibling whose URL merely starts with the same characters does not match.
    """
    url_parts = page.get_url_parts()
    if url_parts is None or not url_parts[2]:
        return Q(pk__in=[])
    site, root, path = url_parts
    path = Redirect.normalise_path(path)
    condition = Q(old_path=path) | Q(old_path__startswith=f"{path}/") | Q(old_path__startswith=f"{path}?")
    for start in (f"{root}{path}", path):
        condition |= Q(redirect_link=start) | Q(redirect_link__startswith=f"{start}/")
    return condition & (Q(site=site) | Q(site=None))


def _decisions_to_reindex(targets: list[ErasureTarget]) -> list[int]:
    pins = [target.row.pk for target in targets if isinstance(target.row, Pin)]
    own = {target.row.pk for target in targets if isinstance(target.row, Decision)}
    return sorted(own | set(Decision.objects.filter(pin__in=pins).values_list("pk", flat=True)))


def clean_up_after_commit(hashes: set[str]) -> None:
    """After the commit, delete the files and truncate SQLite's write-ahead log, which still holds the old pages."""
    for sha256 in hashes:
        storage.path(sha256).unlink(missing_ok=True)
    if connection.vendor == "sqlite" and not connection.in_atomic_block:
        _run("PRAGMA wal_checkpoint(TRUNCATE)")
