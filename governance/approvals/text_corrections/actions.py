"""Send, accept, return and withdraw a correction to an approved text.

The emails leave out the reasons, which are not public.
"""

from collections.abc import Iterable
from difflib import SequenceMatcher

from django.urls import reverse
from django.utils import timezone

from governance.approvals.text_corrections import permissions
from governance.core.emails import absolute_url, notify, quote_name
from governance.core.ledger import chain, corrections
from governance.core.permissions import validate_document_lead
from governance.documents import approval_status, draft_diff, priorities, publishing
from governance.documents import corrections as text_corrections
from governance.documents.actions import snapshots
from governance.evidence.actions import restore_judgements
from governance.exceptions import ActionError, raise_if_errors
from governance.models import Decision, Edition, Person, Pin, TextCorrection
from governance.signals import record_changed
from governance.states import CORRECTABLE
from signpost.errors import ErrorDetail

State = TextCorrection.State

_NOT_APPROVED = ErrorDetail(
    "Only an approved text that is in force, or waiting to come into force, can be corrected.", code="not_correctable"
)
_NOT_HELD = ErrorDetail(
    "Signpost does not hold the text of this document. Correct it where it is published.", code="text_not_held"
)
_NOT_EDITED = ErrorDetail("You have not changed anything. Edit the text first.", code="nothing_changed")
_NO_CHECKER = ErrorDetail(
    "No other officer can check this correction. Appoint a clerk or lead officer who can sign in and has not edited it.",
    code="no_checker",
)


def send_correction(*, edition: Edition, reason: str, by: Person) -> TextCorrection:
    """Snapshot the draft for another officer to check. It replaces a correction that is waiting or was returned."""
    with chain.write_transaction():
        edition = Edition.objects.get(pk=edition.pk)
        raise_if_errors(validate_send(edition=edition, by=by) + corrections.validate_reason(reason))
        current = _get_current(edition)
        draft = preview_correction(current)
        if draft is None:
            raise ActionError([_NOT_EDITED])
        if earlier := text_corrections.find_open(edition):
            is_repeat = earlier.reason == reason.strip() and draft_diff.is_same_text(earlier.pin, draft)
            if is_repeat and earlier.state == State.SENT and earlier.pin.amends_id == current.pk:
                return earlier
            withdraw_correction(correction=earlier, by=by)
        pin = snapshots.pin_edition(edition=edition, by=by, amends=current, html=draft.html)
        priorities.copy_to_correction(approved=current, corrected=pin)
        checkers = permissions.list_checkers(pin)
        if not checkers:
            raise ActionError([_NO_CHECKER])
        correction = TextCorrection(pin=pin, reason=reason.strip())
        chain.save_with_entry(correction, action="textcorrection.sent", by=by, why=correction.reason)
        notify_sent(correction, checkers)
        return correction


def validate_send(*, edition: Edition, by: Person) -> list[str]:
    if edition.page_id is None:
        return [_NOT_HELD]
    return validate_document_lead(edition.document, by) or _validate_correctable(find_correctable_text(edition))


def find_correctable_text(edition: Edition) -> Pin | None:
    return approval_status.adopted_pin(edition) if edition.state in CORRECTABLE else None


def _get_current(edition: Edition) -> Pin:
    current = find_correctable_text(edition)
    if current is None:
        raise ActionError([_NOT_APPROVED])
    return current


def _validate_correctable(current: Pin | None) -> list[str]:
    if current is None:
        return [_NOT_APPROVED]
    if snapshots.has_redactions(current):
        message = "This text has a redaction, which a correction could undo. Ask the monitoring officer about it first."
        return [ErrorDetail(message, code="text_redacted")]
    if Decision.records.unconfirmed().filter(pin__amends=current).exists():
        message = "Another change to this text is awaiting confirmation. It must be confirmed first."
        return [ErrorDetail(message, code="change_pending")]
    return []


def accept_correction(*, correction: TextCorrection, is_meaning_unchanged: bool, by: Person) -> TextCorrection:
    """Make the corrected text the edition's text. Its approvals and dates do not change."""
    with chain.write_transaction():
        correction = TextCorrection.objects.get(pk=correction.pk)
        raise_if_errors(validate_check(correction=correction, by=by))
        pin = correction.pin
        current = _get_current(pin.edition)
        errors = _validate_correctable(current) + snapshots.validate_integrity(pin)
        if pin.amends_id != current.pk:
            message = "The text has changed since this correction was sent. Return it to the lead officer."
            errors.append(ErrorDetail(message, code="amendment_out_of_date"))
        if not is_meaning_unchanged:
            message = "Confirm that the meaning is unchanged. If it has changed, return the correction."
            errors.append(ErrorDetail(message, code="meaning_not_confirmed"))
        raise_if_errors(errors)
        _save_check(correction, State.ACCEPTED, action="textcorrection.accepted", by=by)
        edition = pin.edition
        if edition.title == current.title != pin.title:
            edition.title = pin.title
            was_public = approval_status.is_public(edition)
            corrections.save_correction(edition, reason="The text’s title was corrected.", was_public=was_public, by=by)
        publishing.publish_edition(edition)
        record_changed.send(sender=Edition, pk=edition.pk)
        return correction


def return_correction(*, correction: TextCorrection, reason: str, by: Person) -> TextCorrection:
    with chain.write_transaction():
        correction = TextCorrection.objects.get(pk=correction.pk)
        raise_if_errors(validate_check(correction=correction, by=by))
        if not reason.strip():
            raise ActionError([ErrorDetail("Enter why you are returning it.", code="reason_required")])
        correction.return_reason = reason.strip()
        _save_check(correction, State.RETURNED, action="textcorrection.returned", by=by)
        return correction


def validate_check(*, correction: TextCorrection, by: Person) -> list[str]:
    if correction.state != State.SENT:
        return [_describe_closed(correction)]
    return permissions.validate_checker(correction.pin, by)


def _save_check(correction: TextCorrection, state: State, *, action: str, by: Person) -> None:
    correction.state = state
    correction.checked_by = by
    correction.checked_on = timezone.localdate()
    chain.save_with_entry(correction, action=action, by=by)
    notify_checked(correction)


def withdraw_correction(*, correction: TextCorrection, by: Person) -> TextCorrection:
    """Withdraw a correction. Its edits stay in the draft, to be sent again or discarded."""
    with chain.write_transaction():
        correction = TextCorrection.objects.get(pk=correction.pk)
        raise_if_errors(validate_withdrawal(correction=correction, by=by))
        correction.state = State.WITHDRAWN
        return chain.save_with_entry(correction, action="textcorrection.withdrawn", by=by)


def validate_withdrawal(*, correction: TextCorrection, by: Person) -> list[str]:
    if correction.state not in TextCorrection.OPEN:
        return [_describe_closed(correction)]
    return validate_document_lead(correction.pin.edition.document, by)


def _describe_closed(correction: TextCorrection) -> str:
    message = f"This correction has already been {correction.get_state_display().lower()}."
    return ErrorDetail(message, code="correction_closed")


def discard_edits(*, edition: Edition, by: Person) -> None:
    """Reset the draft to the edition's text. The edits stay in the page's history."""
    with chain.write_transaction():
        raise_if_errors(validate_send(edition=edition, by=by))
        current = _get_current(edition)
        restore_judgements(pin=current, by=by)
        if revision := current.revision:
            revision.as_object().save_revision(user=by.user, log_action=True, previous_revision=revision, clean=False)


def notify_sent(correction: TextCorrection, checkers: Iterable[Person]) -> None:
    name = quote_name(correction.pin.edition, "an approved document")
    message = (
        f"A lead officer has corrected {name}. Read what changed. Accept it if the meaning is unchanged, or return it:"
    )
    notify(checkers, f"Check a correction to {name}", f"{message}\n\n{_get_url(correction)}")


def notify_checked(correction: TextCorrection) -> None:
    name = quote_name(correction.pin.edition, "an approved document")
    if correction.state == TextCorrection.State.ACCEPTED:
        subject = f"Your correction to {name} was accepted"
        message = "The document now has the corrected text. You do not need to do anything else."
    else:
        subject = f"Your correction to {name} was returned"
        message = "The document has not changed. Read the reason, then send the correction again or withdraw it:"
    if sender := correction.pin.pinned_by:
        notify([sender], subject, f"{message}\n\n{_get_url(correction)}")


def _get_url(correction: TextCorrection) -> str:
    return absolute_url(reverse("governance_admin:correction", args=[correction.pk]))


def preview_correction(current: Pin) -> Pin | None:
    """Return the draft as an unsaved snapshot with the figures of `current`, or None if it has not been edited."""
    draft = draft_diff.preview_snapshot(current.edition)
    if draft is None or draft_diff.is_same_text(current, draft):
        return None
    if current.revision:
        unedited = str(current.revision.as_object().as_submitted(current).readable_html())
        draft.html = _restore_figures(approved=current.html, unedited=unedited, edited=draft.html)
    if draft_diff.is_same_text(current, draft):
        return None
    return draft


def _restore_figures(*, approved: str, unedited: str, edited: str) -> str:
    """Undo the changes that come only from rendering live blocks today, so that a correction refreshes no figure.

    Lines that the officer edited, and links to replaced files, stay as they are in the draft.
    """
    approved_lines = approved.split("\n")
    unedited_lines = unedited.split("\n")
    lines = edited.split("\n")
    untouched = SequenceMatcher(a=unedited_lines, b=lines, autojunk=False).get_matching_blocks()
    refreshed = SequenceMatcher(a=unedited_lines, b=approved_lines, autojunk=False).get_opcodes()
    for tag, start, end, approved_start, approved_end in reversed(refreshed):
        original = approved_lines[approved_start:approved_end]
        if tag == "equal" or any('href="#file-' in line for line in original):
            continue
        for block in untouched:
            if block.a <= start and end <= block.a + block.size:
                offset = block.b - block.a
                lines[start + offset : end + offset] = original
                break
    return "\n".join(lines)
