"""The word that a recorded decision is what was resolved. A body's terms say how it is given: its chair signs in, or
uses a link that works once, or a second officer compares it with the signed sheet. What follows from the
decision happens at once. Who recorded it does not confirm it."""

import hashlib
import secrets
from datetime import timedelta
from typing import Any

from django.conf import settings
from django.core.mail import send_mail
from django.db import transaction
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone

from governance import emails, permissions
from governance.approvals.actions import advance
from governance.decisions.actions import base as decision_base
from governance.decisions.actions import delegated
from governance.documents.actions import snapshots
from governance.exceptions import raise_if_errors
from governance.files import validators
from governance.ledger import chain
from governance.lib.dates import when
from governance.models import (
    Body,
    Confirmation,
    ConfirmationLink,
    Decision,
    KeptFile,
    Membership,
    Override,
    Person,
    Post,
    Terms,
)
from governance.rules import (
    attendance,
    effective_dates,
    exempt_information,
    quorum,
    separation_of_duties,
    terms_of_reference,
)
from governance.rules.resolutions import refusals_to_put_off, refusals_to_rescind, refusals_without_quorum
from governance.signals import record_changed
from signpost.errors import ErrorDetail, error_codes

LINK_HOLDS = timedelta(days=7)
# These errors say "you" to the chair, so they are reworded for the clerk who sends the link.
CONFLICTS = {
    "author_conflict": "{person} helped to write this document, so someone else must confirm the decision.",
    "interest_conflict": "{person} declared an interest in this item, so someone else must confirm the decision.",
}
# Without those that are taken for one another: 32 in all, five bits each.
_LETTERS = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ"
# Who may compare a record with the signed sheet.
OFFICERS = (Post.CLERK, Post.LEAD_OFFICER, Post.SCRUTINY_OFFICER, Post.MONITORING_OFFICER)


def confirm_decision(*, decision: Decision, by: Person) -> Confirmation:
    """The chair, signed in, or who decided between meetings, says that this is what was resolved."""
    with chain.writing():
        decision = Decision.objects.select_for_update().get(pk=decision.pk)
        raise_if_errors(refusals_to_confirm(decision=decision, by=by))
        return _confirm(decision, Terms.Confirming.CHAIR, by=by)


def refusals_to_confirm(*, decision: Decision, by: Person) -> list[str]:
    """Why `by` may not confirm this decision, signed in."""
    return _not_the_manner(decision, Terms.Confirming.CHAIR) + _refusals_of_chair(decision, by)


def _refusals_of_chair(decision: Decision, by: Person) -> list[str]:
    """Why it is not for `by` to confirm, in whichever manner a chair does."""
    return _not_the_chair(decision, by) + _not_to_be_confirmed(decision, by)


def confirm_against_sheet(*, decision: Decision, sheet: KeptFile, by: Person) -> Confirmation:
    """A second officer has compared the record with the signed sheet, which is kept with it."""
    with chain.writing():
        decision = Decision.objects.select_for_update().get(pk=decision.pk)
        raise_if_errors(refusals_to_confirm_against_sheet(decision=decision, by=by, sheet=sheet))
        return _confirm(decision, Terms.Confirming.SHEET, by=by, sheet=sheet)


def refusals_to_confirm_against_sheet(*, decision: Decision, by: Person, sheet: KeptFile | None = None) -> list[str]:
    """Why `by` may not confirm the decision from a signed sheet."""
    found = _not_the_manner(decision, Terms.Confirming.SHEET)
    today = timezone.localdate()
    if not any(permissions.holds(by, post=post, body=decision.body, on=today) for post in OFFICERS):
        found.append(
            ErrorDetail(
                f"Only an officer of the {decision.body} can check the decision against the signed sheet.",
                code="not_an_officer",
            )
        )
    return (
        found
        + (validators.refusals(decision=decision, sheet=sheet) if sheet else [])
        + _not_to_be_confirmed(decision, by)
    )


def send_link(*, decision: Decision, person: Person, by: Person) -> ConfirmationLink:
    """Mails `person` a link that confirms the decision once, with the code that the page behind it asks for. The code
    stands in the mail and nowhere else: what an address holds, logs and mail scanners read."""
    with chain.writing():
        decision = Decision.objects.select_for_update().get(pk=decision.pk)
        raise_if_errors(refusals_to_send_link(decision=decision, by=by, person=person))
        code, now = _new_code(), timezone.now()
        for earlier in _unused(decision):
            earlier.expires_at = now
            chain.keep(earlier, action="link.ended", by=by)
        link = ConfirmationLink(
            decision=decision,
            person=person,
            secret_sha256=_digest(code),
            sent_at=now,
            expires_at=now + LINK_HOLDS,
        )
        chain.keep(link, action="link.sent", by=by)
        transaction.on_commit(lambda: _mail(link, code))
        return link


def refusals_to_send_link(*, decision: Decision, by: Person, person: Person | None = None) -> list[str]:
    """Why no link can be sent: the clerk sends it, to a chair whose address is that of an account here."""
    found = permissions.lacks(by, post=Post.CLERK, body=decision.body, on=timezone.localdate())
    found += _not_the_manner(decision, Terms.Confirming.LINK)
    if person is None:
        return found
    if person.user is None or not person.user.email:
        found.append(
            ErrorDetail(
                f"{person} does not have an account with an email address, so the link cannot be sent. Create an "
                "account for them first.",
                code="no_email_address",
            )
        )
    errors = _refusals_of_chair(decision, person)
    return found + [
        ErrorDetail(CONFLICTS[code].format(person=person), code=code) if code in CONFLICTS else error
        for error, code in zip(errors, error_codes(errors), strict=True)
    ]


def link_for(number: int, code: str) -> ConfirmationLink | None:
    """The link with that number, used or not, as long as it holds and the code is its own."""
    found = ConfirmationLink.objects.filter(pk=number, secret_sha256=_digest(code), expires_at__gt=timezone.now())
    return found.select_related("decision__body", "person").first()


def confirm_by_link(*, link: ConfirmationLink, by: Person) -> Confirmation:
    """Who the link was sent to confirms the decision; the link is used up."""
    with chain.writing():
        link = ConfirmationLink.objects.select_for_update().get(pk=link.pk)
        decision = Decision.objects.select_for_update().get(pk=link.decision_id)
        raise_if_errors(refusals_to_confirm_by_link(link=link, by=by))
        link.used_at = timezone.now()
        chain.keep(link, action="link.used", by=by)
        return _confirm(decision, Terms.Confirming.LINK, by=by)


def refusals_to_confirm_by_link(*, link: ConfirmationLink, by: Person) -> list[str]:
    """Why the link confirms nothing: it works once, for a time, for one person."""
    found: list[str] = []
    if link.used_at is not None:
        found.append(ErrorDetail(f"This link was used {when(link.used_at)}.", code="link_used"))
    elif link.expires_at <= timezone.now():
        found.append(ErrorDetail("This link has expired. Ask the clerk for a new one.", code="link_expired"))
    if link.person_id != by.pk:
        found.append(ErrorDetail("This link was sent to someone else.", code="link_for_someone_else"))
    found += _not_the_manner(link.decision, Terms.Confirming.LINK)
    return found + _refusals_of_chair(link.decision, by)


def _confirm(
    decision: Decision, manner: Terms.Confirming, *, by: Person, sheet: KeptFile | None = None
) -> Confirmation:
    confirmation = Confirmation(
        decision=decision,
        confirmed_at=timezone.now(),
        confirmed_by=by,
        manner=manner,
        sheet=sheet,
        sheet_sha256=sheet.sha256 if sheet else "",
    )
    chain.keep(confirmation, action="decision.confirmed", by=by)
    advance.apply_decision(decision=decision, by=by)
    for each in filter(None, (decision, decision.concerns)):
        record_changed.send(sender=Decision, pk=each.pk)
    emails.is_confirmed(decision)
    return confirmation


def without_a_chair(body: Body) -> list[str]:
    """Why no chair can sign in to confirm what the body decided, whoever asks; empty when one can."""
    chairs = delegated.chairs(body, timezone.localdate())
    if not chairs:
        return [
            ErrorDetail(
                f"The {body} does not currently have a chair, so this decision cannot be confirmed. Appoint one on "
                "its page.",
                code="no_chair",
            )
        ]
    shut_out = [permissions.shut_out(chair) for chair in chairs]
    return (
        [ErrorDetail(f"This decision cannot be confirmed yet. {' '.join(shut_out)}", code="chair_cannot_sign_in")]
        if all(shut_out)
        else []
    )


def _not_the_chair(decision: Decision, by: Person) -> list[str]:
    if delegated.is_chair(by, decision.body, timezone.localdate()):
        return []
    if decision.decided_by_id is None:
        who = ErrorDetail(f"Only the chair of the {decision.body} can confirm this decision.", code="not_chair")
        return [who, *without_a_chair(decision.body)]
    if decision.decided_by_id != by.pk:
        return [
            ErrorDetail(
                f"Only {decision.decided_by}, who took this decision, or the chair of the {decision.body} can "
                "confirm it.",
                code="not_decision_maker_or_chair",
            )
        ]
    return []


def _not_the_manner(decision: Decision, manner: Terms.Confirming) -> list[str]:
    given = terms_of_reference.manner_of_confirming(decision.body, effective_dates.day_of(decision))
    if given == manner:
        return []
    usual = given.label[0].lower() + given.label[1:]
    return [
        ErrorDetail(
            f"The terms of reference of the {decision.body} set a different way of confirming decisions: {usual}.",
            code="wrong_confirmation_method",
        )
    ]


def _not_to_be_confirmed(decision: Decision, by: Person) -> list[str]:
    found: list[str] = []
    if Confirmation.objects.filter(decision=decision).exists():
        found.append(
            ErrorDetail(
                f"The chair already confirmed this decision {when(decision.confirmation.confirmed_at)}.",
                code="already_confirmed",
            )
        )
    elif decision.is_settled:
        found.append(
            ErrorDetail(
                "This decision was imported from an earlier record and does not need to be confirmed.",
                code="imported_decision",
            )
        )
    if Decision.objects.filter(replaces=decision).exists():
        found.append(
            ErrorDetail("This decision has been re-recorded. Confirm the new record.", code="decision_re_recorded")
        )
    is_rescission = decision.kind == Decision.Kind.RESCISSION
    if is_rescission and Decision.objects.rescinding_what_was_corrected().filter(pk=decision.pk).exists():
        found.append(
            ErrorDetail(
                "The minutes of the earlier decision have since been corrected. The clerk must re-record this "
                "decision against the correction.",
                code="rescinded_decision_corrected",
            )
        )
    elif _lost_its_ground(decision):
        found.append(
            ErrorDetail(
                "The earlier decision has since been rescinded, corrected or referred back, so there is nothing to "
                "confirm.",
                code="earlier_decision_not_in_effect",
            )
        )
    item = decision.agenda_item
    if item and exempt_information.is_private(item) and not decision.public_wording.strip():
        found.append(
            ErrorDetail(
                "This decision was taken in private and has no public summary. The clerk must re-record it with one.",
                code="public_wording_required",
            )
        )
    if decision.recorded_by_id == by.pk and not separation_of_duties.is_overridden(
        by, duty=Override.Duty.CONFIRM, item=item
    ):
        found.append(
            ErrorDetail(
                "This decision must be confirmed by someone other than the person who recorded it.",
                code="confirmer_is_recorder",
            )
        )
    found += separation_of_duties.refusals_to_confirm_own(by, decision)
    if decision.pin:
        found += snapshots.faults(decision.pin)
    # Who wrote a text does not confirm either that nobody decided on it.
    text = decision.pin or decision_base.snapshot_decided_on(decision.submission, None)
    return (
        found
        + _no_longer_possible(decision)
        + _counted_otherwise(decision)
        + separation_of_duties.refusals(by, duty=Override.Duty.CONFIRM, pin=text, item=item)
    )


def _lost_its_ground(decision: Decision) -> bool:
    if decision.concerns_id is None or decision.is_settled:
        return False
    return Decision.objects.without_ground().filter(pk=decision.pk).exists()


def _no_longer_possible(decision: Decision) -> list[str]:
    """What was recorded before these were rules, or before the edition was in force."""
    found = refusals_to_rescind(decision.kind, decision.outcome)
    if decision.agenda_item:
        found += refusals_without_quorum(decision.kind, decision.quorum.get("met"))
    if decision.kind == Decision.Kind.CORRECTION and decision.concerns:
        found += refusals_to_put_off(decision.concerns, decision.effective_on)
    return [
        ErrorDetail(f"{error} The clerk must re-record the decision.", code=code)
        for error, code in zip(found, error_codes(found), strict=True)
    ]


def _counted_otherwise(decision: Decision) -> list[str]:
    """What is confirmed is what the record says of who was there: the persons, not only how many."""
    item = decision.agenda_item
    if item is None:
        return []
    counted = [each.pk for each in attendance.entitled(item)]
    # Of a decision recorded before the persons were, only the figures can be compared.
    differing = _others(decision.counted, counted) if decision.counted is not None else ""
    differing = differing or _other_figures(decision.quorum, quorum.for_item(item).as_json())
    if not differing:
        return []
    return [
        ErrorDetail(
            f"Attendance has changed since this decision was recorded. {differing} The clerk must re-record the "
            "decision.",
            code="attendance_changed",
        )
    ]


def _others(then: list[int], now: list[int]) -> str:
    """Who counted then and does not now, and who does now, in words."""
    names = {
        each.pk: each.person.name for each in Membership.objects.filter(pk__in=[*then, *now]).select_related("person")
    }
    gone = sorted(names[pk] for pk in set(then) - set(now) if pk in names)
    come = sorted(names[pk] for pk in set(now) - set(then) if pk in names)
    told = [f"No longer counted as present: {', '.join(gone)}."] if gone else []
    return " ".join([*told, *([f"Now counted as present: {', '.join(come)}."] if come else [])])


def _other_figures(then: dict[str, Any], now: dict[str, Any]) -> str:
    said = {
        "present": "Members present",
        "members": "Voting members",
        "required": "Quorum",
        "met": "Quorate",
    }
    differing = [
        f"{words}: was {_figure(then.get(name))}, now {_figure(now[name])}"
        for name, words in said.items()
        if now[name] != then.get(name)
    ]
    return f"{'; '.join(differing)}." if differing else ""


def _figure(value: int | bool | None) -> str:
    if value is None:
        return "not known"
    return ("yes" if value else "no") if isinstance(value, bool) else str(value)


def _unused(decision: Decision) -> list[ConfirmationLink]:
    return list(ConfirmationLink.objects.filter(decision=decision, used_at=None, expires_at__gt=timezone.now()))


def _new_code() -> str:
    """Eighty bits in four groups that can be read out and typed on a phone."""
    drawn = "".join(secrets.choice(_LETTERS) for _ in range(16))
    return "-".join(drawn[at : at + 4] for at in range(0, 16, 4))


def _digest(code: str) -> str:
    """Of the code as it is meant, however it was typed."""
    typed = "".join(each for each in code.upper() if each.isalnum())
    return hashlib.sha256(typed.encode()).hexdigest()


def _mail(link: ConfirmationLink, code: str) -> None:
    """Nothing of the decision stands in the mail: what is exempt must not travel by it."""
    address = f"{settings.WAGTAILADMIN_BASE_URL}{reverse('governance:decision-confirm', args=[link.pk])}"
    context = {"link": link, "body": link.decision.body_name, "address": address, "code": code}
    send_mail(
        subject=f"Please confirm a decision of the {link.decision.body_name}",
        message=render_to_string("governance/mail/confirmation_link.txt", context),
        from_email=None,
        recipient_list=[link.person.user.email] if link.person.user else [],
    )
