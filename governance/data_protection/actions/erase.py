"""Erasing words, a file or a name for good: when the person has the right to it, a court orders it, or the time of a
record is over. One officer asks, another agrees. The words go from the row, its history, what the ledger has beside its
entries, every row that repeats them, the kept files and the logs; day, basis and fingerprint stay, and the chain still
verifies."""

# ruff: noqa: S608 (statements are made of our own names of tables and columns, nothing from outside)

import json
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from django.core.serializers.json import DjangoJSONEncoder
from django.db import connection, transaction
from django.db.models import Model, Q, QuerySet
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import ModelLogEntry, Page, PageLogEntry, Revision

from governance.data_protection import erasure_scope, retention
from governance.data_protection.erasure_scope import OVER, Words
from governance.documents import attachments
from governance.exceptions import raise_if_errors
from governance.files import storage
from governance.ledger import chain, erasure_triggers
from governance.ledger import registry as ledger_registry
from governance.ledger.actors import declare_actor, actor_reference
from governance.ledger.serializers import subject_of, serialize_row
from governance.models import (
    Appointment,
    Decision,
    Document,
    Edition,
    Erasure,
    ErasureRequest,
    KeptFile,
    LedgerEntry,
    LedgerPayload,
    Membership,
    Minutes,
    Person,
    Pin,
    PinnedFile,
    Post,
)
from governance.models.bodies import new_salt
from governance.models.redaction.columns import ERASED, NAMES, WORDS, texts
from governance.models.redaction.hidden import withheld
from governance.models.redaction.matching import Copy, copies_of, with_texts, without
from governance.models.redaction.reader import neutral_address
from governance.signals import record_changed
from signpost.errors import ErrorDetail

# Whose titles and names stand as labels in Wagtail's logs.
_LOGGED = (Document, Edition, Person, Pin)
OFFICERS = (Post.DATA_PROTECTION_OFFICER, Post.MONITORING_OFFICER)
Basis = ErasureRequest.Basis


def ask_erasure(
    *, subject: Model, basis: str, reason: str, by: Person, part: str = "", also_in: Collection[str] = ()
) -> ErasureRequest:
    """Asks that the words of a row, or of one part of it, be erased; of a name that others have too, `also_in` says from
    which other rows it goes. Nothing goes before a second officer agrees."""
    with chain.write_transaction():
        raise_if_errors(refusals(subject=subject, basis=basis, reason=reason, part=part, by=by))
        request = ErasureRequest(
            subject=subject_of(subject),
            part=part,
            also_in=list(also_in),
            basis=basis,
            reason=reason,
            asked_by=by,
            asked_at=timezone.now(),
        )
        request.offered = [each.subject for each in _may_mean_others(request, subject)]
        raise_if_errors(_kept_among(loses_words_too(request)))
        return chain.save_with_entry(request, action="erasure.asked", by=by)


def refusals(
    *, subject: Model, by: Person, basis: str | None = None, reason: str | None = None, part: str | None = None
) -> list[str]:
    """Why an erasure cannot be asked for."""
    reasons = [*lacks(by), *_in_the_way(subject)]
    name = subject_of(subject)
    if part and part not in texts(type(subject)):
        known = ", ".join(texts(type(subject))) or "none"
        reasons.append(
            ErrorDetail(
                f"There is no field “{part}” to erase. Leave it blank to erase everything, or use one of: {known}.",
                code="unknown_part",
            )
        )
    if basis is not None and basis not in Basis.values:
        reasons.append(ErrorDetail("Enter the legal basis.", code="basis_required"))
    if reason is not None and not reason.strip():
        reasons.append(
            ErrorDetail("Enter a reason that does not repeat the text to be erased.", code="reason_required")
        )
    elif reason and any(each.is_in(reason) for each in _said(erasure_scope.own(subject).words)):
        reasons.append(
            ErrorDetail(
                "Your reason repeats the text to be erased. The reason is kept, so rewrite it without that text.",
                code="reason_repeats_text",
            )
        )
    if ErasureRequest.objects.filter(subject=name, part=part or "", state=ErasureRequest.State.ASKED).exists():
        reasons.append(
            ErrorDetail(
                "Erasure has already been requested and is awaiting a second officer’s approval.",
                code="erasure_pending",
            )
        )
    if basis == Basis.RETENTION:
        reasons += retention.refusals_to_dispose(subject)
    elif basis is not None and not _is_withheld(subject, part or ""):
        reasons.append(ErrorDetail(f"{_still_read(subject)} Withhold it before you erase it.", code="still_public"))
    return reasons


def agree_erasure(*, request: ErasureRequest, by: Person) -> list[Erasure]:
    """The second officer agrees: the words go now, from everywhere. Returns the receipts."""
    with chain.write_transaction():
        request = ErasureRequest.objects.select_for_update().get(pk=request.pk)
        raise_if_errors(refusals_to_agree(request=request, by=by))
        row = erasure_scope.row_of(request.subject)
        assert row is not None  # or it was refused
        request.state, request.answered_by, request.answered_at = ErasureRequest.State.DONE, by, timezone.now()
        chain.save_with_entry(request, action="erasure.agreed", by=by)
        return _erase(request, row, by)


def refusals_to_agree(*, request: ErasureRequest, by: Person) -> list[str]:
    """Why it is not erased."""
    reasons = lacks(by)
    if request.state != ErasureRequest.State.ASKED:
        reasons.append(
            ErrorDetail(f"This request is closed ({request.get_state_display().lower()}).", code="request_closed")
        )
    if request.asked_by_id == by.pk:
        reasons.append(ErrorDetail("You made this request, so another officer must approve it.", code="own_request"))
    row = erasure_scope.row_of(request.subject)
    if row is None:
        return [*reasons, ErrorDetail("The record no longer exists.", code="record_gone")]
    reasons += [*_in_the_way(row), *(retention.refusals_to_dispose(row) if _is_disposal(request) else ())]
    return reasons + _not_offered(request, row)


def waiting_for(officer: Person) -> QuerySet[ErasureRequest]:
    """What another officer asked for and this one is to answer, the first asked first."""
    asked = ErasureRequest.objects.filter(state=ErasureRequest.State.ASKED).exclude(asked_by=officer)
    return asked.none() if lacks(officer) else asked.order_by("asked_at")


def loses_words_too(request: ErasureRequest) -> list[Model]:
    """The other rows from which the same words go, or the same file, for the second officer to look at first."""
    row = erasure_scope.row_of(request.subject)
    if row is None:
        return []
    return _losing_too(row, _repeated(request, row, erasure_scope.own(row, request.part)), _files(request, row))


def refuse_erasure(*, request: ErasureRequest, why: str, by: Person) -> ErasureRequest:
    """The second officer, or who asked, says that it stays."""
    with chain.write_transaction():
        request = ErasureRequest.objects.select_for_update().get(pk=request.pk)
        raise_if_errors(refusals_to_refuse(request=request, why=why, by=by))
        request.state, request.answered_by, request.answered_at = ErasureRequest.State.REFUSED, by, timezone.now()
        request.answer = why
        return chain.save_with_entry(request, action="erasure.refused", by=by, why=why)


def refusals_to_refuse(*, request: ErasureRequest, by: Person, why: str | None = None) -> list[str]:
    """Why it cannot be refused."""
    reasons = lacks(by)
    if request.state != ErasureRequest.State.ASKED:
        reasons.append(
            ErrorDetail(f"This request is closed ({request.get_state_display().lower()}).", code="request_closed")
        )
    if why is not None and not why.strip():
        reasons.append(
            ErrorDetail("Enter the reason for refusing. The person has a right to know it.", code="reason_required")
        )
    return reasons


def lacks(by: Person) -> list[str]:
    held = Appointment.objects.on(timezone.localdate()).filter(post__in=OFFICERS, person=by)
    return (
        []
        if held.exists()
        else [
            ErrorDetail(
                "Only the data protection officer or the monitoring officer can do this.",
                code="not_data_protection_officer",
            )
        ]
    )


def _in_the_way(row: Model) -> list[str]:
    reasons = [*erasure_scope.held_back(row), *erasure_scope.duties(row)]
    if Erasure.objects.filter(subject=subject_of(row), request__subject=subject_of(row), request__part="").exists():
        reasons.append(ErrorDetail("This has already been erased.", code="already_erased"))
    return reasons


def _kept_among(rows: Collection[Model]) -> list[str]:
    """The holds on any of the other rows that would lose the same words, or the same file."""
    return [
        ErrorDetail(f"{subject_of(row)}, {row}: {reason}", code="related_record_needed")
        for row, reason in erasure_scope.holds_on(rows)
    ]


def _not_offered(request: ErasureRequest, row: Model) -> list[str]:
    """What says a name that others have too, and whoever asked did not say whom it means there. A name that stays in it
    could not be looked for again."""
    new = [each for each in _may_mean_others(request, row) if each.subject not in request.offered]
    if not new:
        return []
    named = "; ".join(f"{each.row} ({each.subject})" for each in new)
    return [
        ErrorDetail(
            f"Other people have the same name, and these mentions have not been reviewed: {named}. "
            "Refuse this request and ask for a new one.",
            code="namesakes_unreviewed",
        )
    ]


def _may_mean_others(request: ErasureRequest, row: Model) -> list[Words]:
    return [] if _is_disposal(request) else erasure_scope.may_mean_others(erasure_scope.own(row, request.part))


def _is_withheld(row: Model, part: str) -> bool:
    """What the public never reads need not be withheld first; a person's name is, in each of their seats."""
    kind = str(row._meta.model_name)
    if isinstance(row, Person):
        return not _named_in(row).exists()
    if isinstance(row, Minutes) and row.is_unpublished:
        return True
    if kind not in WORDS and kind != NAMES:
        return True
    return not {part, ""}.isdisjoint(withheld().parts.get(subject_of(row), {}))


def _named_in(person: Person) -> QuerySet[Membership]:
    """The seats with which the public reads the name."""
    return person.memberships.exclude(public_form=Membership.PublicForm.SEAT).select_related("body").order_by("pk")


def _still_read(row: Model) -> str:
    """What of it the public reads. A name is withheld with each seat that it stands beside, so these are named."""
    if not isinstance(row, Person):
        return "This is still public."
    seats = "; ".join(f"{each.body} ({subject_of(each)})" for each in _named_in(row))
    return f"This member’s name is still public: {seats}."


def _is_disposal(request: ErasureRequest) -> bool:
    return request.basis == Basis.RETENTION


# Erasing


def _erase(request: ErasureRequest, row: Model, by: Person) -> list[Erasure]:
    own = erasure_scope.own(row, request.part)
    files = _files(request, row)
    repeated = _repeated(request, row, own)
    raise_if_errors(_kept_among(_losing_too(row, repeated, files)))
    others = erasure_scope.namesakes(own)
    pages = _pages(row, is_over=_is_disposal(request))
    # Found while the drafts still name them, and the bytes are still there to compare.
    hashes = {each.sha256 for each in files if isinstance(each, KeptFile | PinnedFile)}
    uploads = [each for sha256 in hashes for each in attachments.find_documents_by_hash(sha256)]
    if _is_disposal(request):
        uploads = [each for each in uploads if not attachments.ordinary_pages_linking_to(each).exists()]
    taken = [own, *(erasure_scope.own(each) for each in files if subject_of(each) != own.subject)]
    taken += [each for each in repeated if each.subject not in {one.subject for one in taken}]
    for each in taken:
        _take_another_address(each, by)
    receipts = [_erase_words(request, each, by) for each in taken]
    for page in pages:
        _clear(page)
    for upload in uploads:
        _delete_upload(upload)
    for each in taken:
        for edition in _drafted(each.row):
            _rename_page(edition, each.words)
    if isinstance(row, _LOGGED):
        _clear_logs(own.words, but_of=others)
    transaction.on_commit(lambda: _finish(hashes))
    for pk in _decisions_to_tell(taken):
        record_changed.send(sender=Decision, pk=pk)
    return receipts


def _repeated(request: ErasureRequest, row: Model, own: Words) -> list[Words]:
    """When only its time is over, what others say of the same matter is kept for a time of its own, if it has one."""
    if _is_disposal(request):
        return [each for each in map(erasure_scope.own, erasure_scope.disposed_with(row)) if each.words]
    return erasure_scope.repeated(own, request.also_in)


def _files(request: ErasureRequest, row: Model) -> list[Model]:
    """The files whose bytes go: none with one part of a row."""
    if request.part:
        return []
    with_it = erasure_scope.disposed_with(row) if _is_disposal(request) else []
    return erasure_scope.files([row, *with_it], is_retention=_is_disposal(request))


def _losing_too(row: Model, repeated: Iterable[Words], files: Sequence[Model]) -> list[Model]:
    """Whatever else loses words or a file with the row, each once."""
    found = [*(each.row for each in repeated), *erasure_scope.losing(files)]
    return list({subject_of(each): each for each in found if each != row}.values())


def _erase_words(request: ErasureRequest, taken: Words, by: Person) -> Erasure:
    """From one row, its history and what the ledger has beside its entries; with a receipt and a new entry of the row
    as it is now."""
    kind = str(taken.row._meta.model_name)
    is_gone = ledger_registry.get_policy(type(taken.row)).erased_whole and taken.subject == request.subject
    receipt = Erasure(
        request=request,
        subject=taken.subject,
        sha256=_fingerprint(taken.row),
        up_to=LedgerEntry.objects.order_by("-seq").values_list("seq", flat=True)[0],
        at=timezone.now(),
    )
    chain.save_with_entry(receipt, action="erasure.made", by=by)
    for words in taken.words:
        with declare_actor(actor_reference(by)), erasure_triggers.declare_erasure(taken.subject, words):
            _overwrite(taken.row, words)
            if isinstance(taken.row, Person):
                _take_another_salt(taken.row)
    with declare_actor(actor_reference(by)), erasure_triggers.declare_erasure(taken.subject):
        _delete_payloads(taken, receipt.up_to, everything=is_gone)
        if isinstance(taken.row, Pin):
            _erase_from_revision(taken.row, taken.words)
        if is_gone:
            _delete(taken.row)
    payload: dict[str, Any] = {}
    if is_gone:
        payload = {name: getattr(taken.row, name) for name in ledger_registry.get_policy(type(taken.row)).outlasting}
    elif type(taken.row) in ledger_registry.recorded_models():
        payload = {"row": serialize_row(taken.row)}
    chain.append(actor=actor_reference(by), action=f"{kind}.erased", subject=taken.subject, payload=payload)
    return receipt


def _take_another_address(taken: Words, by: Person) -> None:
    """A document or edition whose address is made of the words is found at one that is made of none."""
    row = taken.row
    if isinstance(row, Document | Edition) and any(words in row.slug for words in taken.words):
        row.slug = neutral_address(row)
        chain.save_with_entry(row, action=f"{row._meta.model_name}.readdressed", by=by)


def _fingerprint(row: Model) -> str:
    """What the chain has for what was there: of a file, its bytes; of a text, what it was pinned under; or the salted
    digest of its last entry."""
    if isinstance(row, KeptFile | PinnedFile):
        return row.sha256
    if isinstance(row, Pin):
        return row.fingerprint
    last = LedgerEntry.objects.filter(subject=subject_of(row)).order_by("-seq").first()
    return last.payload_digest if last else ""


def _overwrite(row: Model, words: str) -> None:
    model = type(row)
    found = "strpos" if connection.vendor == "postgresql" else "instr"
    for table, key in _tables(model):
        for column in (field.column for field in model._meta.concrete_fields if field.name in texts(model)):
            where = f'"{key}" = %s AND {found}("{column}", %s) > 0'
            put = f'UPDATE "{table}" SET "{column}" = replace("{column}", %s, %s) WHERE {where}'
            _run(put, words, ERASED, row.pk, words)


def _take_another_salt(person: Person) -> None:
    """Without the salt of before, nobody can try names on the digests that the chain has of them."""
    salt = new_salt()
    for table, key in _tables(Person):
        _run(f'UPDATE "{table}" SET salt = %s WHERE "{key}" = %s', salt, person.pk)


def _erase_from_revision(pin: Pin, words: Iterable[str]) -> None:
    """What Wagtail kept of the text: nothing, once the text itself is gone. Where it only repeated the words it says the
    rest as before, as the pin does: the edition may still be on its way."""
    is_gone = Pin.objects.values_list("content", flat=True).get(pk=pin.pk) == ERASED
    revision = Revision.objects.get(pk=pin.revision_id)
    address = neutral_address(pin.edition)  # that of the page, from now on
    kept = {} if is_gone else _without_words(revision.content, words) | {"slug": address, "url_path": f"/{address}/"}
    content = json.dumps(kept, cls=DjangoJSONEncoder)
    put = "UPDATE wagtailcore_revision SET content = %s, object_str = %s WHERE id = %s"
    _run(put, content, ERASED if is_gone else _without_words(revision.object_str, words), pin.revision_id)


def _without_words(value: Any, words: Iterable[str]) -> Any:
    """Something that JSON can hold, with the notice in the place of the words as they are typed; also in a text that is
    JSON itself, as the blocks of a page are."""

    def read(text: str) -> str:
        for each in words:
            for typed in (each, json.dumps(each, ensure_ascii=False)[1:-1], json.dumps(each)[1:-1]):
                text = text.replace(typed, ERASED)
        return text

    return with_texts(value, read)


def _delete(row: Model) -> None:
    for table, key in reversed(_tables(type(row))):
        _run(f'DELETE FROM "{table}" WHERE "{key}" = %s', row.pk)


def _tables(model: type[Model]) -> list[tuple[str, str]]:
    """The table of a model and that of its history, each with the column that holds the number of the row."""
    key = str(model._meta.pk.column)
    history = getattr(model, "history", None)
    return [(model._meta.db_table, key), *([(history.model._meta.db_table, key)] if history is not None else [])]


def _delete_payloads(taken: Words, up_to: int, *, everything: bool) -> None:
    beside = LedgerPayload.objects.filter(entry__subject=taken.subject, entry__seq__lte=up_to)
    held = list(beside.order_by("entry").values_list("entry", "canonical"))
    for entry in [entry for entry, _ in held] if everything else erasure_scope.saying(taken, held):
        _run("DELETE FROM governance_ledgerpayload WHERE entry_id = %s", entry)


def _run(statement: str, *parameters: Any) -> None:
    with connection.cursor() as cursor:
        cursor.execute(statement, parameters)


# Copies that are no part of the record


def _pages(row: Model, *, is_over: bool) -> list[Model]:
    """The page on which an erased text was drafted, once its edition is over; and that of an edition whose time is."""
    edition = row.edition if isinstance(row, Pin) else row if isinstance(row, Edition) and is_over else None
    return [edition.page.specific] if edition and edition.page and edition.state in OVER else []


def _clear(page: Model) -> None:
    """The draft and its revisions, but for those that are pinned: these have lost their text with their pin."""
    pinned = set(Pin.objects.filter(edition__page=page.pk).values_list("revision", flat=True))
    drafts = Revision.objects.for_instance(page).exclude(pk__in=pinned)
    drafts.delete()
    for name in page.pinned_fields:  # type: ignore[attr-defined]
        field = page._meta.get_field(name)
        setattr(page, name, ERASED if name == "title" else field.to_python("") if hasattr(field, "to_python") else "")
    page.draft_title = ERASED  # type: ignore[attr-defined]
    page.save()
    # What it was called in earlier drafts.
    PageLogEntry.objects.filter(page=page.pk).update(label=ERASED, data={})


def _delete_upload(upload: Any) -> None:
    """The document of Wagtail's that a file was pinned from, with its bytes once this is committed; its name in the log."""
    ModelLogEntry.objects.for_instance(upload).update(label=ERASED, data={})
    upload.delete()


def _said(words: Iterable[str]) -> list[Copy]:
    """To know the words again however they are typed, the longest first."""
    found = {each.said: each for one in words for each in copies_of(one, notice=ERASED, is_name=True)}
    return sorted(found.values(), key=lambda each: len(each.said), reverse=True)


def _clear_logs(said: Iterable[str], *, but_of: Iterable[Person]) -> None:
    """Labels and details in Wagtail's logs repeat titles, names and addresses. Others of the same name keep theirs."""
    copies = _said(said)
    theirs = {entry for each in but_of for entry in ModelLogEntry.objects.for_instance(each)}
    for log in (PageLogEntry, ModelLogEntry):
        for entry in log.objects.order_by("pk").iterator():
            label, data = without(entry.label, copies), without(entry.data, copies)
            if entry not in theirs and (label, data) != (entry.label, entry.data):
                log.objects.filter(pk=entry.pk).update(label=label, data=data)


def _drafted(row: Model) -> list[Edition]:
    """The editions whose pages are called after the row."""
    editions = Edition.objects.filter(page__isnull=False).select_related("page")
    match row:
        case Document():
            return list(editions.filter(document=row))
        case Edition():
            return list(editions.filter(pk=row.pk))
        case Pin():
            return list(editions.filter(pk=row.edition_id))
    return []


def _rename_page(edition: Edition, said: Iterable[str]) -> None:
    """The page on which an edition was drafted, its drafts and whatever leads to it say the words no more."""
    addresses = _addresses(Page.objects.get(pk=edition.page_id))
    copies = _said(said)
    pinned = set(Pin.objects.filter(edition=edition).values_list("revision", flat=True))
    for draft in Revision.objects.for_instance(edition.page).exclude(pk__in=pinned):
        if without(draft.content, copies) != draft.content:
            draft.delete()
    page = Page.objects.get(pk=edition.page_id).specific
    page.title, page.draft_title = without(page.title, copies), without(page.draft_title, copies)
    for field in (page._meta.get_field(name) for name in page.pinned_fields if name != "title"):
        setattr(page, field.name, field.to_python(_without_words(field.value_to_string(page), said)))
    page.slug = neutral_address(edition)
    page.save()
    Redirect.objects.filter(addresses | Q(redirect_page=page.pk)).delete()


def _addresses(page: Page) -> Q:
    """Redirects from where a page stands in the tree of pages and from below it, or to there by its address: on its
    site, or on any. One from an address that only begins with the same letters is its neighbour's."""
    found = page.get_url_parts()
    if found is None or not found[2]:
        return Q(pk__in=[])
    site, root, path = found
    path = Redirect.normalise_path(path)
    led = Q(old_path=path) | Q(old_path__startswith=f"{path}/") | Q(old_path__startswith=f"{path}?")
    for start in (f"{root}{path}", path):
        led |= Q(redirect_link=start) | Q(redirect_link__startswith=f"{start}/")
    return led & (Q(site=site) | Q(site=None))


def _decisions_to_tell(taken: list[Words]) -> list[int]:
    pins = [each.row.pk for each in taken if isinstance(each.row, Pin)]
    own = {each.row.pk for each in taken if isinstance(each.row, Decision)}
    return sorted(own | set(Decision.objects.filter(pin__in=pins).values_list("pk", flat=True)))


def _finish(hashes: set[str]) -> None:
    """After the commit: the bytes of the files, and what SQLite keeps of overwritten pages in its journal."""
    for sha256 in hashes:
        storage.path(sha256).unlink(missing_ok=True)
    if connection.vendor == "sqlite" and not connection.in_atomic_block:
        _run("PRAGMA wal_checkpoint(TRUNCATE)")
