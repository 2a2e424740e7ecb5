"""Pins exact text: our own rows and our own copy of each file, so that what a body saw can be shown
after any edit, migration or deletion."""

import hashlib
import json
from typing import Any

from django.contrib.auth import get_user_model
from django.utils import timezone
from wagtail.models import Page, Revision

from governance.documents.pages import GovernedPage
from governance.documents.serializers import Attachment
from governance.exceptions import raise_if_errors
from governance.files import storage
from governance.ledger import chain
from governance.ledger.actors import Actor, person_of
from governance.ledger.canonical_json import canonical, digest
from governance.ledger.serializers import differences, subject_of, values
from governance.models import Decision, Edition, Erasure, LedgerEntry, Person, Pin, PinAuthor, PinnedFile
from governance.models.redaction import reader
from signpost.errors import ErrorDetail


def pin_edition(
    *,
    edition: Edition,
    by: Actor,
    revision: Revision | None = None,
    amends: Pin | None = None,
    amended_under: Decision | None = None,
) -> Pin:
    """Pins the latest draft of an edition, or the given revision of its page; as an amendment of an earlier
    text if told so, which by itself gives it no leave to stand for that text (`amendments`).

    The revision kept beside the pin is a fresh one that belongs to nobody: Wagtail's autosave writes
    into its author's latest revision."""
    with chain.writing():
        raise_if_errors(refusals(edition=edition, revision=revision))
        source = _source(edition, revision)
        page = source.as_object()
        content, html = canonical(page.pinned_content()).decode(), str(page.readable_html())
        files = page.attachments()
        manifest = [_described(file) for file in files]
        pin = Pin(
            edition=edition,
            revision=_fresh_revision(page, source),
            schema=page.pinned_schema,
            title=page.title,
            content=content,
            html=html,
            manifest=canonical({"files": manifest}).decode(),
            pinned_at=timezone.now(),
            pinned_by=person_of(by),
            amends=amends,
            amended_under=amended_under,
        )
        pin.fingerprint = fingerprint(pin)
        chain.keep(pin, action="pin.made", by=by)
        for author in _authors(edition):
            chain.keep(PinAuthor(pin=pin, person=author), action="pin.author", by=by)
        for described in manifest:
            chain.keep(PinnedFile(pin=pin, **described), action="pin.file", by=by)
        return pin


def refusals(*, edition: Edition, revision: Revision | None = None) -> list[str]:
    """Why the text of an edition cannot be pinned."""
    if edition.page_id is None:
        return [ErrorDetail(f"{edition} has no draft page to submit. Create the draft first.", code="no_page")]
    source = revision or _latest(edition)
    if source is None:
        return [ErrorDetail(f"Save a draft of {edition} first.", code="no_draft")]
    if str(source.object_id) != str(edition.page_id):
        return [ErrorDetail(f"That draft does not belong to {edition}.", code="wrong_draft")]
    strangers = get_user_model().objects.filter(pk__in=_writers(edition), person__isnull=True)
    reasons = [
        ErrorDetail(
            f"{user} edited this draft but is not listed in People. Add them, so that they are recorded as an author.",
            code="author_unknown",
        )
        for user in strangers
    ]
    return reasons + _unfinished(source.as_object())


def _unfinished(page: Page) -> list[str]:
    """Why the text of a draft cannot be put before a body."""
    if not isinstance(page, GovernedPage):
        return [ErrorDetail(f"“{page.title}” is not a type of page that boards approve.", code="not_governed")]
    try:
        page.attachments()
    except FileNotFoundError:
        return [
            ErrorDetail(
                "A file used in the draft is missing. Upload it again or remove it from the draft.", code="file_missing"
            )
        ]
    return page.faults()


def all_of(pin: Pin) -> dict[str, Any]:
    """All that was pinned, as `governance/verify.py` works the fingerprint out from it."""
    return {
        "schema": pin.schema,
        "content": json.loads(pin.content),
        "html": reader.held(pin, "html"),
        "manifest": json.loads(pin.manifest),
    }


def fingerprint(pin: Pin) -> str:
    """The one hash over all that was pinned."""
    pinned = all_of(pin)
    return digest(pinned | {"html": hashlib.sha256(pinned["html"].encode()).hexdigest()})


def is_read_whole(pin: Pin) -> bool:
    """Whether whoever reads now reads every word of it, and the name of every file."""
    rows = [(pin, ("title", "html")), *((file, ("name",)) for file in pin.files.all())]
    whole = all(getattr(row, column) == reader.held(row, column) for row, columns in rows for column in columns)
    return whole and is_whole(pin) and not any(reader.hides(file) for file in pin.files.all())


def is_whole(pin: Pin) -> bool:
    """Whether the pinned text still has the fingerprint that it got."""
    try:
        return fingerprint(pin) == pin.fingerprint
    except ValueError:  # what is no JSON any more
        return False


def faults(pin: Pin) -> list[str]:
    """What no longer holds of a pin: its hash, or the bytes of its files. What was erased by the rules is no fault: the
    body had its text, and what it said of that must still be recorded and confirmed."""
    found: list[str] = (
        []
        if is_whole(pin) or is_as_erased(pin)
        else [ErrorDetail(f"The submitted version of {pin.title} no longer matches its hash.", code="snapshot_changed")]
    )
    found.extend(
        ErrorDetail(
            f"The file {file.name} in {pin.title} is missing or has been changed.", code="snapshot_file_changed"
        )
        for file in pin.files.exclude(sha256__in=Erasure.objects.values("sha256"))
        if not storage.is_intact(file.sha256)
    )
    return found


def is_as_erased(pin: Pin) -> bool:
    """Whether words were erased from the text, and nothing else of it changed: it is what was entered then."""
    erased = LedgerEntry.objects.filter(subject=subject_of(pin), action="pin.erased").order_by("-seq").first()
    if erased is None:
        return False
    return not differences(values(pin), json.loads(erased.payload.canonical)["row"])


def _source(edition: Edition, revision: Revision | None) -> Revision:
    source = revision or _latest(edition)
    if source is None:
        raise LookupError(f"{edition} has no draft")
    return source


def _latest(edition: Edition) -> Revision | None:
    page = Page.objects.get(pk=edition.page_id)
    return page.latest_revision


def _described(file: Attachment) -> dict[str, Any]:
    return {
        "name": file.name,
        "media_type": file.media_type,
        "size": len(file.data),
        "sha256": storage.store(file.data),
    }


def _fresh_revision(page: Any, source: Revision) -> Revision:
    """A copy of `source` without an owner, now the page's latest."""
    fresh = Revision.objects.create(
        content_object=page,
        base_content_type=page.get_base_content_type(),
        object_str=source.object_str,
        content=source.content,
    )
    Page.objects.filter(pk=page.pk).update(latest_revision=fresh, latest_revision_created_at=fresh.created_at)
    return fresh


def _writers(edition: Edition) -> set[int]:
    """The accounts that wrote any revision of the edition's page."""
    page = Page.objects.get(pk=edition.page_id)
    return set(page.revisions.filter(user__isnull=False).values_list("user", flat=True))


def _authors(edition: Edition) -> set[Person]:
    """Everyone who wrote some of the text: of the revisions still there, and of the pins before
    (a revision may have been purged since)."""
    return set(Person.objects.filter(user__in=_writers(edition))) | set(
        Person.objects.filter(pk__in=PinAuthor.objects.filter(pin__edition=edition).values("person"))
    )
