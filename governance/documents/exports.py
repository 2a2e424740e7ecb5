"""An edition's snapshot as a printable document."""

import json
from dataclasses import replace
from typing import Any

from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from governance.core.files import snapshot_html
from governance.core.ledger import verification
from governance.core.redaction import permissions as redaction_permissions
from governance.documents import approval_status, corrections, draft_diff
from governance.documents import judgements as sef_snapshot
from governance.documents import selectors as document_selectors
from governance.models import CLOSED, Edition, Pin, Submission
from governance.models.hiding.reader import stored_value
from governance.rules import exempt_information
from governance.states import EditionState
from signpost.dates import format_date
from signpost.exports.outline import CONTROL_ATTRIBUTE, GENERATED, Cover, Outline
from signpost.exports.page_text import prepare_text


def get_marking(page_id: int | None) -> str:
    """Return the warning for an officer's copy, if the text is hidden from other people."""
    is_restricted = page_id in redaction_permissions.restricted_pages()
    return "Not for publication: contains exempt or redacted information" if is_restricted else ""


def for_public(public: document_selectors.PublicEdition) -> Outline | None:
    """Return the approved text, or None if there is none that the public may read."""
    if public.pin is None or public.pin.is_withheld:
        return None
    return replace(_build_outline(public.pin, _describe_public(public)), cover=_build_cover(public.edition, public))


def for_officer(edition: Edition) -> Outline | None:
    """Return the approved text, or else the last that was submitted, or else None."""
    approved = approval_status.adopted_pin(edition) if edition.state in approval_status.BEGUN else None
    pin = approved or draft_diff.compare(edition, is_read=False).pin
    if pin is None:
        return None
    status = edition.standing_on(timezone.localdate())
    public = document_selectors.public_edition(edition) if approved else None
    if approved:
        status = _describe_public(public) if public else f"{_describe_version(approved)} {status}"
    elif edition.state in (EditionState.DRAFTING, *approval_status.BEGUN):
        status = "Submitted version, not approved."
    else:
        status = f"Submitted version. {status}"
    return replace(
        _build_outline(pin, status), marking=get_marking(edition.page_id), cover=_build_cover(edition, public)
    )


def for_submission(submission: Submission) -> Outline:
    """Return the text that was submitted to a board, with the fingerprint that its cover report gives."""
    pin = submission.pin
    assert pin is not None
    outline = _build_outline(pin, f"Draft submitted to the {submission.body}.")
    parts = (*outline.parts, verification.fingerprint(pin))
    marking = exempt_information.NOT_FOR_PUBLICATION if submission.access in CLOSED else ""
    return replace(outline, parts=parts, marking=marking)


def _build_cover(edition: Edition, public: document_selectors.PublicEdition | None) -> Cover:
    return Cover(edition.period_in_full, public.approval if public else "")


def _describe_version(adopted: Pin | None) -> str:
    return corrections.describe_corrections(adopted) or "Approved version."


def _describe_public(public: document_selectors.PublicEdition) -> str:
    # An edition is replaced on its successor's effective date, before the nightly job changes its state.
    return f"{_describe_version(public.pin)} {public.standing if public.is_in_force else 'No longer in force.'}"


def _build_outline(pin: Pin, status: str) -> Outline:
    html = _mark_parts(snapshot_html.with_embedded_images(pin), _read_content(pin))
    edition = pin.edition
    for file in snapshot_html.list_attachments(pin) if approval_status.is_readable(pin) else ():
        if not file.is_withheld:
            url = reverse("governance:edition-file", args=[edition.document.slug, edition.slug, file.sha256, file.name])
            html = html.replace(f'href="#file-{file.sha256}"', format_html('href="{}"', url))
    saved = format_date(timezone.localdate(pin.pinned_at))
    today = format_date(timezone.localdate())
    return Outline(pin.title, "", (prepare_text(html),), f"{status} Text of {saved}, downloaded on {today}.")


def _read_content(pin: Pin) -> dict[str, Any]:
    """Return the unredacted fields, which serve only to find positions in the redacted HTML."""
    try:
        return dict(json.loads(stored_value(pin, "content")))
    except ValueError:  # erased
        return {}


def _mark_parts(html: str, content: dict[str, Any]) -> str:
    """Mark the summary and the plan or judgements, which a snapshot's HTML does not set apart from the body."""
    opening = ""
    if plan := content.get("plan"):
        first = [{"number": priority["number"], "title": priority["title"]} for priority in plan["priorities"][:1]]
        opening = render_to_string("governance/snapshots/plan.html", plan | {"priorities": first}).strip()
    elif content.get("judgements"):
        opening = sef_snapshot.HEADING
    if opening and (start := html.rfind(opening)) >= 0:
        html = f'{html[:start]}<div {CONTROL_ATTRIBUTE}="{GENERATED}">{html[start:]}</div>'
    return snapshot_html.mark_summary(html)
