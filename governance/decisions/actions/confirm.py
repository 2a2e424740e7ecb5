"""Confirm that a decision was recorded correctly.

The terms of reference set the method: the chair signs in, the chair uses a one-time link, or a second officer checks
the signed sheet. Confirming applies the decision at once. The recorder cannot confirm their own entry.
"""

from collections.abc import Sequence

from django.db.models import Q
from django.utils import timezone

from governance.approvals.actions import advance
from governance.core import emails, permissions
from governance.core.files import validators
from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.decisions import attendance_changes, mandates, sign_off
from governance.decisions.actions import ask_chair, meeting_dates
from governance.decisions.actions import base as decision_base
from governance.decisions.conditions import text_changes
from governance.decisions.conditions.actions import send_changes
from governance.decisions.selectors import get_outdated_rescissions
from governance.documents import amendments
from governance.documents.actions import snapshots
from governance.exceptions import raise_if_errors
from governance.models import (
    Body,
    Confirmation,
    ConfirmationLink,
    Decision,
    KeptFile,
    Override,
    Person,
    Terms,
)
from governance.models.decisions.decision import Status
from governance.rules import (
    separation_of_duties,
)
from governance.rules.dates import format_moment
from governance.rules.resolutions import validate_kind_quorum, validate_postponement, validate_rescission_outcome
from governance.signals import record_changed
from governance.states import GRANTING
from signpost.errors import ErrorDetail, error_codes
from signpost.mail import combine_notifications

# These errors say "you" to the chair, so they are reworded for the clerk who sends the link.
CONFLICTS = {
    "author_conflict": "{person} helped to write this document, so someone else must confirm the decision.",
    "interest_conflict": "{person} declared an interest in this item, so someone else must confirm the decision.",
}


def confirm_decision(*, decision: Decision, by: Person) -> Confirmation:
    """Confirm a decision as the signed-in chair, or as the person who took it between meetings."""
    with chain.write_transaction():
        decision = Decision.records.select_for_update().get(pk=decision.pk)
        raise_if_errors(validate_confirmation(decision=decision, by=by))
        return save_confirmation(decision=decision, manner=Terms.Confirming.CHAIR, by=by)


def validate_confirmation(*, decision: Decision, by: Person) -> list[str]:
    return _validate_method(decision, Terms.Confirming.CHAIR) + _validate_chair_confirmation(decision, by)


def _validate_chair_confirmation(decision: Decision, by: Person) -> list[str]:
    return _validate_confirmer(decision, by) + _validate_confirmable(decision, by)


def confirm_against_sheet(*, decision: Decision, sheet: KeptFile, by: Person) -> Confirmation:
    """Confirm a decision as a second officer who has checked the signed sheet, which is stored with it."""
    with chain.write_transaction():
        decision = Decision.records.select_for_update().get(pk=decision.pk)
        raise_if_errors(validate_sheet_confirmation(decision=decision, by=by, sheet=sheet))
        return save_confirmation(decision=decision, manner=Terms.Confirming.SHEET, by=by, sheet=sheet)


def validate_sheet_confirmation(*, decision: Decision, by: Person, sheet: KeptFile | None = None) -> list[str]:
    if errors := _validate_method(decision, Terms.Confirming.SHEET):
        return errors
    today = timezone.localdate()
    if not any(permissions.holds(by, post=post, body=decision.body, on=today) for post in permissions.CHECKING_POSTS):
        errors.append(
            ErrorDetail(
                f"Only an officer of the {decision.body} can check the decision against the signed sheet.",
                code="not_an_officer",
            )
        )
    if sheet:
        errors += validators.validate_signed_sheet(decision=decision, sheet=sheet)
    return errors + _validate_confirmable(decision, by)


def send_link(*, decision: Decision, person: Person, by: Person) -> ConfirmationLink:
    """Email `person` a link and code for the decision and the others of its meeting.

    The code appears only in the email body, because logs and mail scanners read URLs.
    """
    with chain.write_transaction():
        decision = Decision.records.select_for_update().get(pk=decision.pk)
        raise_if_errors(validate_send_link(decision=decision, by=by, person=person))
        ask_chair.end_links(
            links=sign_off.get_live_links(decision).filter(Q(person=person) | Q(decision=decision)), by=by
        )
        return ask_chair.issue_link(decision=decision, person=person, by=by)


def validate_send_link(*, decision: Decision, by: Person, person: Person | None = None) -> list[str]:
    """Check that a clerk is sending the link to a chair whose account has an email address."""
    errors = validate_clerk(body=decision.body, by=by)
    errors += _validate_method(decision, Terms.Confirming.LINK)
    if person is None:
        return errors
    return errors + validate_recipient(decision=decision, person=person)


def validate_recipient(*, decision: Decision, person: Person) -> list[str]:
    errors = ask_chair.validate_link_recipient(person)
    chair_errors = _validate_chair_confirmation(decision, person)
    return errors + [
        ErrorDetail(CONFLICTS[code].format(person=person), code=code) if code in CONFLICTS else error
        for error, code in zip(chair_errors, error_codes(chair_errors), strict=True)
    ]


def find_link(number: int, code: str) -> ConfirmationLink | None:
    """Return the unexpired link with this ID and code, whether or not it has been used, or None."""
    links = ConfirmationLink.objects.filter(
        pk=number, secret_sha256=ask_chair.hash_code(code), expires_at__gt=timezone.now()
    )
    return links.select_related("decision__body", "person").first()


def confirm_by_link(*, link: ConfirmationLink, by: Person, decision: Decision | None = None) -> Confirmation:
    """Confirm `decision` through an emailed link. It defaults to the decision that the link was sent for.

    One link covers every decision of a meeting, and is marked as used once its holder has none left to confirm.
    """
    with chain.write_transaction():
        link = ConfirmationLink.objects.select_for_update().get(pk=link.pk)
        decision = Decision.records.select_for_update().get(pk=decision.pk if decision else link.decision_id)
        raise_if_errors(validate_link_confirmation(link=link, by=by, decision=decision))
        others = Decision.records.unconfirmed().filter(pk__in=sign_off.get_entries(decision)).exclude(pk=decision.pk)
        is_last = all(sign_off.has_conflict(by, other) for other in others)
        if is_last and not sign_off.count_unrecorded(decision.agenda_item):
            for finished in sign_off.get_live_links(decision).filter(person=by):
                finished.used_at = timezone.now()
                chain.save_with_entry(finished, action="link.used", by=by)
        return save_confirmation(decision=decision, manner=Terms.Confirming.LINK, by=by)


def validate_link_confirmation(*, link: ConfirmationLink, by: Person, decision: Decision | None = None) -> list[str]:
    decision = decision or link.decision
    errors = _validate_link_is_live(link)
    if link.person_id != by.pk:
        errors.append(ErrorDetail("This link was sent to someone else.", code="link_for_someone_else"))
    if not sign_off.get_entries(link.decision).contains(decision):
        errors.append(ErrorDetail("This link is for another meeting.", code="link_for_other_meeting"))
    errors += _validate_method(decision, Terms.Confirming.LINK)
    return errors + _validate_chair_confirmation(decision, by)


def validate_link(*, link: ConfirmationLink) -> list[str]:
    """Check that the link still works, and that its holder is still the chair or the decision-maker."""
    return _validate_link_is_live(link) or _validate_confirmer(sign_off.list_current(link.decision)[0], link.person)


def _validate_link_is_live(link: ConfirmationLink) -> list[str]:
    if link.used_at is not None:
        message = f"This link was used {format_moment(link.used_at)}, when you finished confirming."
        return [ErrorDetail(message, code="link_used")]
    if link.expires_at <= timezone.now():
        return [ErrorDetail("This link has expired. Ask the clerk for a new one.", code="link_expired")]
    if link.person.user is None or link.person.is_deactivated:
        message = "This link no longer works, because your account has been closed. Contact the clerk."
        return [ErrorDetail(message, code="account_inactive")]
    return []


@combine_notifications()
def confirm_decisions(*, decisions: Sequence[Decision], by: Person, link: ConfirmationLink | None = None) -> None:
    """Confirm all the decisions or none, signed in or through `link`."""
    with chain.write_transaction():
        for decision in decisions:
            if link:
                confirm_by_link(link=link, by=by, decision=decision)
            else:
                confirm_decision(decision=decision, by=by)


def validate_chair_response(*, decision: Decision, by: Person, link: ConfirmationLink | None = None) -> list[str]:
    """Check that `by` can confirm or query the decision, signed in or through `link`."""
    if link:
        return validate_link_confirmation(link=link, by=by, decision=decision)
    return validate_confirmation(decision=decision, by=by)


@combine_notifications()
def save_confirmation(
    *, decision: Decision, manner: Terms.Confirming, by: Person, sheet: KeptFile | None = None
) -> Confirmation:
    """Save a validated confirmation and apply the decision. Call inside a transaction."""
    confirmation = Confirmation(
        decision=decision,
        confirmed_at=timezone.now(),
        confirmed_by=by,
        manner=manner,
        sheet=sheet,
        sheet_sha256=sheet.sha256 if sheet else "",
    )
    chain.save_with_entry(confirmation, action="decision.confirmed", by=by)
    state_before = emails.get_edition_state(decision)
    advance.apply_decision(decision=decision, by=by)
    meeting_dates.apply_corrected_date(decision=decision, by=by)
    for changed in filter(None, (decision, decision.concerns)):
        record_changed.send(sender=Decision, pk=changed.pk)
    emails.notify_decision_confirmed(decision, state_before=state_before)
    return confirmation


def validate_chair_available(body: Body) -> list[str]:
    """Return errors if the body has no chair who can sign in to confirm its decisions."""
    chairs = mandates.chairs(body, timezone.localdate())
    if not chairs:
        return [
            ErrorDetail(
                f"The {body} does not currently have a chair, so this decision cannot be confirmed. Appoint one on "
                "its page.",
                code="no_chair",
            )
        ]
    shut_out = [permissions.get_access_error(chair) for chair in chairs]
    if not all(shut_out):
        return []
    return [ErrorDetail(f"This decision cannot be confirmed yet. {' '.join(shut_out)}", code="chair_cannot_sign_in")]


def _validate_confirmer(decision: Decision, by: Person) -> list[str]:
    if mandates.is_chair(by, decision.body, timezone.localdate()):
        return []
    if decision.decided_by_id is None:
        error = ErrorDetail(f"Only the chair of the {decision.body} can confirm this decision.", code="not_chair")
        return [error, *validate_chair_available(decision.body)]
    if decision.decided_by_id != by.pk:
        return [
            ErrorDetail(
                f"Only {decision.decided_by}, who took this decision, or the chair of the {decision.body} can "
                "confirm it.",
                code="not_decision_maker_or_chair",
            )
        ]
    return []


def _validate_method(decision: Decision, manner: Terms.Confirming) -> list[str]:
    given = sign_off.get_method(decision)
    if given == manner:
        return []
    label = given.label[0].lower() + given.label[1:]
    return [
        ErrorDetail(
            f"The terms of reference of the {decision.body} set a different way of confirming decisions: {label}.",
            code="wrong_confirmation_method",
        )
    ]


def _validate_confirmable(decision: Decision, by: Person) -> list[str]:
    if confirmation := Confirmation.objects.filter(decision=decision).first():
        message = f"The chair already confirmed this decision {format_moment(confirmation.confirmed_at)}."
        return [ErrorDetail(message, code="already_confirmed")]
    if decision.is_settled:
        message = "This decision was imported from an earlier record and does not need to be confirmed."
        return [ErrorDetail(message, code="imported_decision")]
    errors: list[str] = []
    if Decision.records.filter(replaces=decision).exists():
        errors.append(
            ErrorDetail("This decision has been corrected. Confirm the new record.", code="decision_re_recorded")
        )
    is_rescission = decision.kind == Decision.Kind.RESCISSION
    if is_rescission and get_outdated_rescissions().contains(decision):
        errors.append(
            ErrorDetail(
                "The minutes of the earlier decision have since been corrected. The clerk must correct this "
                "decision to refer to the new record.",
                code="rescinded_decision_corrected",
            )
        )
    elif Decision.records.filter(pk=decision.pk, current__status=Status.MOOT).exists():
        errors.append(
            ErrorDetail(
                "The earlier decision has since been rescinded, corrected or referred back, so there is nothing to "
                "confirm.",
                code="earlier_decision_not_in_effect",
            )
        )
    item = decision.agenda_item
    if sign_off.lacks_public_summary(decision):
        errors.append(
            ErrorDetail(
                "This decision was taken in private. It can be confirmed once the clerk has written its public summary.",
                code="public_wording_required",
            )
        )
    if decision.recorded_by_id == by.pk and not separation_of_duties.is_overridden(
        by, duty=Override.Duty.CONFIRM, item=item
    ):
        errors.append(
            ErrorDetail(
                "This decision must be confirmed by someone other than the person who recorded it.",
                code="confirmer_is_recorder",
            )
        )
    errors += separation_of_duties.validate_discharge_confirmer(by, decision)
    if decision.pin:
        errors += snapshots.validate_integrity(decision.pin)
    # An author of the text cannot confirm a voided record of it either.
    text = decision.pin or decision_base.snapshot_decided_on(decision.submission, None)
    return (
        errors
        + _revalidate_decision(decision)
        + _validate_corrected_plan(decision)
        + _validate_attendance_unchanged(decision)
        + separation_of_duties.validate_duty(by, duty=Override.Duty.CONFIRM, pin=text, item=item)
    )


def _revalidate_decision(decision: Decision) -> list[str]:
    """Repeat checks that may have passed, or not existed, when the decision was recorded."""
    errors = validate_rescission_outcome(decision.kind, decision.outcome)
    if decision.agenda_item and not decision.is_direct_correction:
        errors += validate_kind_quorum(decision.kind, decision.quorum.get("met"))
    if decision.kind == Decision.Kind.CORRECTION and decision.concerns:
        errors += validate_postponement(decision.concerns, decision.effective_on)
    return [
        ErrorDetail(f"{error} The clerk must correct the decision.", code=code)
        for error, code in zip(errors, error_codes(errors), strict=True)
    ]


def _validate_corrected_plan(decision: Decision) -> list[str]:
    """Stop a correction from releasing an action plan that was edited for a condition which it removes."""
    corrected = decision.concerns if decision.kind == Decision.Kind.CORRECTION else None
    if corrected is None or decision.outcome not in GRANTING:
        return []
    if decision.conditions.filter(changes_text=True).exists():
        return []
    return validate_plan_can_be_released(corrected)


def validate_plan_can_be_released(corrected: Decision) -> list[str]:
    """Check that an action plan has not been edited for one of the decision's open conditions."""
    if not text_changes.list_open(corrected):
        return []
    return send_changes.validate_plan_unchanged(amendments.get_latest_decided_version(corrected))


def _validate_attendance_unchanged(decision: Decision) -> list[str]:
    if change := attendance_changes.describe(decision):
        return [ErrorDetail(f"{change} The clerk must correct the decision.", code="attendance_changed")]
    return []
