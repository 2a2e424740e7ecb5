"""Take and verify snapshots (`Pin`) of an edition's text.

A snapshot has its own rows and its own copy of each file, so it survives any later edit, migration or deletion.
"""

import hashlib
import json
from typing import Any

from django.contrib.auth import get_user_model
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.forms import model_to_dict
from django.utils import timezone
from django.utils.html import strip_tags
from wagtail.models import Page, PageLogEntry, Revision

from governance.bodies.actions import registers
from governance.core.files import storage
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, System, person_of
from governance.core.ledger.canonical_json import canonical, digest
from governance.core.ledger.serializers import changed_columns, serialize_row, subject_of
from governance.documents import draft_diff, snapshot_format
from governance.documents.pages import GovernedPage
from governance.documents.serializers import Attachment
from governance.exceptions import ActionError, raise_if_errors
from governance.models import Decision, Edition, Erasure, LedgerEntry, Person, Pin, PinAuthor, PinnedFile
from governance.models.bodies import new_salt
from governance.models.hiding import reader, stored_counts
from signpost.errors import ErrorDetail

_FILE_MISSING = ErrorDetail(
    "A file used in the draft is missing. Upload it again or remove it from the draft.", code="file_missing"
)


def pin_edition(
    *,
    edition: Edition,
    by: Actor,
    amends: Pin | None = None,
    amended_under: Decision | None = None,
    html: str | None = None,
) -> Pin:
    """Take a snapshot of the edition's latest draft.

    `amends` links it to an earlier snapshot, but only a decision can authorise the amendment (see `amendments`). The
    snapshot refers to a new revision with no user, because Wagtail's autosave overwrites a user's latest revision.
    `html` replaces the draft's rendering, for a correction that keeps the figures and charts of `amends`.
    """
    with chain.write_transaction():
        raise_if_errors(validate_snapshot(edition=edition))
        return _save_snapshot(edition, by=by, amends=amends, amended_under=amended_under, html=html)


def pin_unfinished_draft(*, edition: Edition, by: Actor) -> Pin | None:
    """Take a snapshot of a draft that need not be ready to submit. Return None if it has no text."""
    draft = draft_diff.preview_snapshot(edition)
    if draft is None or not strip_tags(draft.html).strip():
        return None
    with chain.write_transaction():
        try:
            return _save_snapshot(edition, by=by)
        except FileNotFoundError as error:
            raise ActionError([_FILE_MISSING]) from error


def _save_snapshot(
    edition: Edition,
    *,
    by: Actor,
    amends: Pin | None = None,
    amended_under: Decision | None = None,
    html: str | None = None,
) -> Pin:
    source = _get_latest_revision(edition)
    assert source is not None  # both callers have read the draft
    page = source.as_object()
    content = canonical(page.pinned_content()).decode()
    rendered = str(page.readable_html())
    html = html or rendered
    files = [file for file in page.attachments() if file.sha256 in html or file.sha256 not in rendered]
    manifest = [_store_file(file) for file in files]
    if amends and html != rendered:
        earlier = [model_to_dict(file, exclude=("id", "pin")) for file in amends.files.all()]
        manifest += [file for file in earlier if file["sha256"] in html and file["sha256"] not in rendered]
    pin = Pin(
        edition=edition,
        revision=_copy_revision(page, source),
        schema=snapshot_format.current_version(page.pinned_schema),
        title=page.title,
        content=content,
        html=html,
        manifest=_serialize_manifest(manifest, content),
        pinned_at=timezone.now(),
        pinned_by=person_of(by),
        amends=amends,
        amended_under=amended_under,
    )
    pin.fingerprint = fingerprint(pin)
    chain.save_with_entry(pin, action="pin.made", by=by)
    for user in _get_unlisted_editors(edition):
        if not _may_be_listed(user):
            registers.get_or_create_person(user=user, by=System("authors"))
    for author in _get_authors(edition):
        chain.save_with_entry(PinAuthor(pin=pin, person=author), action="pin.author", by=by)
    for entry in manifest:
        chain.save_with_entry(PinnedFile(pin=pin, **entry), action="pin.file", by=by)
    return pin


def _serialize_manifest(files: list[dict[str, Any]], content: str) -> str:
    """Add a salt if the content has a small count, which a reader could otherwise guess from the fingerprint."""
    manifest: dict[str, Any] = {"files": files}
    if stored_counts.is_in_snapshot(content):
        manifest["salt"] = new_salt()
    return canonical(manifest).decode()


def validate_snapshot(*, edition: Edition) -> list[str]:
    if edition.page_id is None:
        return [ErrorDetail(f"{edition} has no draft page to submit. Create the draft first.", code="no_page")]
    source = _get_latest_revision(edition)
    if source is None:
        return [ErrorDetail(f"Save a draft of {edition} first.", code="no_draft")]
    reasons = [
        ErrorDetail(
            f"{user} edited this draft and may already be listed in People, without an account. "
            "Ask a clerk to link their account to that person, or to add them if they are someone else.",
            code="author_unknown",
        )
        for user in _get_unlisted_editors(edition)
        if _may_be_listed(user)
    ]
    return reasons + _validate_page(source.as_object())


def _get_unlisted_editors(edition: Edition) -> QuerySet:
    return get_user_model().objects.filter(pk__in=_get_editor_ids(edition), person__isnull=True)


def _may_be_listed(user: Any) -> bool:
    """Return whether a post holder or member with no account has the user's name or email address.

    Listing that person a second time could let a chair confirm the approval of their own text.
    """
    matches = Person.objects.filter(Q(name__iexact=str(user)) | Q(email__iexact=user.email), user=None)
    return matches.filter(Q(appointments__isnull=False) | Q(memberships__isnull=False)).exists()


def _validate_page(page: Page) -> list[str]:
    if not isinstance(page, GovernedPage):
        return [ErrorDetail(f"“{page.title}” is not a type of page that boards approve.", code="not_governed")]
    try:
        page.attachments()
    except FileNotFoundError:
        return [_FILE_MISSING]
    return page.validate_draft()


def get_snapshot_data(pin: Pin) -> dict[str, Any]:
    """Return the data from which `governance/verify.py` computes the fingerprint."""
    return {
        "schema": pin.schema,
        "content": json.loads(pin.content),
        "html": reader.stored_value(pin, "html"),
        "manifest": json.loads(pin.manifest),
    }


def fingerprint(pin: Pin) -> str:
    """Return the hash of the snapshot's schema, content, HTML and manifest."""
    pinned = get_snapshot_data(pin)
    return digest(pinned | {"html": hashlib.sha256(pinned["html"].encode()).hexdigest()})


def is_fully_readable(pin: Pin) -> bool:
    """Return whether the snapshot is intact and none of its text or files are redacted for the current reader."""
    rows = [(pin, ("title", "html")), *((file, ("name",)) for file in pin.files.all())]
    is_unredacted = all(
        getattr(row, column) == reader.stored_value(row, column) for row, columns in rows for column in columns
    )
    return is_unredacted and is_intact(pin) and not any(reader.is_file_withheld(file) for file in pin.files.all())


def has_redactions(pin: Pin) -> bool:
    """Return whether any of the snapshot's text or files is redacted for the public."""
    redactor = reader.Redactor()
    is_redacted = redactor.redact(Pin.objects.get(pk=pin.pk)).html != reader.stored_value(pin, "html")
    return is_redacted or pin.files.filter(sha256__in=redactor.hidden.files).exists()


def is_intact(pin: Pin) -> bool:
    """Return whether the snapshot still matches its fingerprint."""
    try:
        return fingerprint(pin) == pin.fingerprint
    except ValueError:  # no longer valid JSON
        return False


def validate_integrity(pin: Pin) -> list[str]:
    """Check the snapshot's hash and the contents of its files.

    A recorded erasure is not an error: the body saw the text, and its decision must still be recorded and confirmed.
    """
    errors: list[str] = (
        []
        if is_intact(pin) or matches_erasure_entry(pin)
        else [ErrorDetail(f"The submitted version of {pin.title} no longer matches its hash.", code="snapshot_changed")]
    )
    errors.extend(
        ErrorDetail(
            f"The file {file.name} in {pin.title} is missing or has been changed.", code="snapshot_file_changed"
        )
        for file in pin.files.exclude(sha256__in=Erasure.objects.values("sha256"))
        if not storage.is_intact(file.sha256)
    )
    return errors


def matches_erasure_entry(pin: Pin) -> bool:
    """Return whether the snapshot had an erasure and still matches the ledger entry for it."""
    erased = LedgerEntry.objects.filter(subject=subject_of(pin), action="pin.erased").order_by("-seq").first()
    if erased is None:
        return False
    return not changed_columns(serialize_row(pin), json.loads(erased.payload.canonical)["row"])


def _get_latest_revision(edition: Edition) -> Revision | None:
    page = Page.objects.get(pk=edition.page_id)
    return page.latest_revision


def _store_file(file: Attachment) -> dict[str, Any]:
    return {
        "name": file.name,
        "media_type": file.media_type,
        "size": len(file.data),
        "sha256": storage.store(file.data),
    }


def _copy_revision(page: Any, source: Revision) -> Revision:
    """Copy `source` without a user and make the copy the page's latest revision."""
    fresh = Revision.objects.create(
        content_object=page,
        base_content_type=page.get_base_content_type(),
        object_str=source.object_str,
        content=source.content,
    )
    Page.objects.filter(pk=page.pk).update(latest_revision=fresh, latest_revision_created_at=fresh.created_at)
    return fresh


def _get_editor_ids(edition: Edition) -> set[int]:
    """Return the IDs of the users who saved a revision of the edition's page, other than only to comment.

    An author cannot record or confirm the decision, and a comment must not disqualify the clerk or the chair.
    """
    revisions = Page.objects.get(pk=edition.page_id).revisions.filter(user__isnull=False)
    comments = PageLogEntry.objects.filter(
        page=edition.page_id, user=OuterRef("user"), action__startswith="wagtail.comments."
    )
    editors: set[int] = set()
    for pk, user, has_commented in revisions.order_by("pk").values_list("pk", "user", Exists(comments)):
        if user not in editors and (not has_commented or draft_diff.changes_text(edition, revisions.get(pk=pk))):
            editors.add(user)
    return editors


def _get_authors(edition: Edition) -> set[Person]:
    """Return the authors of the page's revisions and of earlier snapshots, whose revisions may have been purged."""
    return set(Person.objects.filter(user__in=_get_editor_ids(edition))) | set(
        Person.objects.filter(pk__in=PinAuthor.objects.filter(pin__edition=edition).values("person"))
    )
