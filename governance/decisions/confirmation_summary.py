"""The summary that is read before confirming a decision, whether by link or signed in."""

import json
from collections.abc import Iterator

from django.utils import timezone

from governance.approvals.actions import adopt
from governance.approvals.actions.effects import corrections, resolutions, rounds
from governance.core.ledger import embargo, visibility
from governance.core.ledger.serializers import subject_of
from governance.decisions import selectors, shortfalls
from governance.decisions.conditions import agenda_items
from governance.documents import approval_status
from governance.models import Basis, Condition, Decision, Passage
from governance.models.decisions.decision import OUTSIDE_A_MEETING
from governance.models.hiding.reader import public_redactor, unredacted
from governance.models.hiding.related_rows import repeat_scopes
from governance.rules import attendance, exempt_information, voting
from governance.rules.dates import format_moment
from governance.states import GRANTING, ConditionState, EditionState, Outcome
from signpost.dates import format_date

NOT_RECORDED = "Not recorded"
_WITHHELD = "Withheld"


def build_summary(decision: Decision) -> list[tuple[str, str]]:
    """Return (label, value) rows. Rows that a chair expects are included even if nothing was recorded."""
    sentences = shortfalls.describe(decision)
    warning = [("Procedural shortfall", " ".join(sentences))] if sentences else []
    is_discharge = decision.kind == Decision.Kind.DISCHARGE
    always = [
        ("Date", format_date(decision.decided_on) if decision.decided_on else NOT_RECORDED),
        (
            "Outcome",
            decision.resolved.capitalize()
            if is_discharge or decision.is_text_correction
            else decision.get_outcome_display(),
        ),
        ("Motion" if decision.is_lost_motion else "Resolution", decision.wording),
        ("Reasons", decision.reasons or NOT_RECORDED),
        ("Attendance", " ".join(decision.quorum.get("sentences", [])) or NOT_RECORDED),
        ("Vote", voting.describe_vote(decision) or NOT_RECORDED),
        ("Interests", " ".join(attendance.describe_interests(decision)) or NOT_RECORDED),
    ]
    queryset = decision.conditions.select_related("owner", "discharger")
    conditions = [(f"Condition {condition.number}", _describe_condition(condition)) for condition in queryset]
    formal = [(name, value) for name, value in _optional_rows(decision) if value]
    return [*warning, *_earlier_decision_rows(decision), *always, *conditions, *formal]


def _earlier_decision_rows(decision: Decision) -> Iterator[tuple[str, str]]:
    earlier = decision.concerns
    if earlier and decision.kind != Decision.Kind.RESOLUTION:
        day = f" on {format_date(earlier.decided_on)}" if earlier.decided_on else ""
        was = f"the decision taken{day}: {earlier.title}, {earlier.get_outcome_display().lower()}"
        yield "Decision type", f"{decision.get_kind_display()}. This relates to {was}."
    if earlier and decision.is_direct_correction and earlier.wording != decision.wording:
        yield "Wording before this correction", earlier.wording
    if reasons := _list_correction_reasons(decision):
        yield "Reason for correction", "\n".join(reasons)
    if condition := Condition.objects.filter(discharge=decision).first():
        yield f"Condition {condition.number}", condition.text
    if decision.unchanged_reason:
        yield (
            "Text unchanged",
            f"The condition asked for a change, but none was made. Reason: {decision.unchanged_reason}",
        )


def _list_correction_reasons(decision: Decision) -> list[str]:
    """Return each reason that the chair has yet to confirm, oldest first."""
    reasons = _list_correction_reasons(decision.replaces) if decision.replaces else []
    reason = _get_correction_reason(decision)
    if reason == _WITHHELD:  # an earlier reason could reveal the same text
        return [reason]
    if reason and reason not in reasons:
        reasons.append(reason)
    return reasons


def _get_correction_reason(decision: Decision) -> str:
    """Return the reason for a correction from the ledger, or "Withheld" if it could reveal redacted text.

    The summary can be opened from an emailed link without signing in, so it is redacted as for the public.
    """
    if not decision.is_direct_correction and decision.replaces_id is None:
        return ""
    if any(selectors.is_redacted(version) for version in (*decision.correction_chain, decision.replaces) if version):
        return _WITHHELD
    subject = subject_of(decision)
    entries = embargo.get_reason_entries(decision)
    with unredacted():
        payload = entries.values_list("payload__canonical", flat=True).first() or "{}"
    reason: str = json.loads(payload).get("why", "")
    if any(copy.is_repeated_in(reason, lambda: repeat_scopes(subject)) for copy in public_redactor().hidden.copies):
        return _WITHHELD
    return reason


def _privacy_reason(decision: Decision) -> str:
    """Return the exemption ground and public interest reason, or "" for a public decision."""
    ground = exempt_information.describe_decision_ground(decision)
    # For a "not for publication" item, the ground already includes the reason.
    return ground if decision.closed_reason in ground else f"{ground} {decision.closed_reason}"


def _describe_condition(condition: Condition) -> str:
    owner = condition.owner_title or str(condition.owner or "not assigned")
    due = f", by {format_date(condition.due_on)}" if condition.due_on else ", with no due date"
    discharger = str(condition.discharger or condition.get_discharging_display())
    if agenda_items.needs_meeting(condition):
        discharger += ", at a later meeting"
    effect = (
        "The document cannot proceed until it is met."
        if condition.suspensive
        else "The document can proceed before it is met."
    )
    change = "It needs a change to the text." if condition.changes_text else "It needs no change to the text."
    about_text = f"{change} {effect}" if condition.decision.pin_id else effect
    label = "To be checked by"
    if condition.state == ConditionState.MET:
        label = "Checked by"
        about_text = "It has been met, and will not be checked again."
    return f"{condition.text.rstrip('.')}. Owner: {owner}{due}. {label}: {discharger}. {about_text}"


def _optional_rows(decision: Decision) -> Iterator[tuple[str, str]]:
    if decision.pin:
        yield "Document", f"“{decision.pin.title}”, version saved {format_moment(decision.pin.pinned_at)}"
    if decision.kind == Decision.Kind.CORRECTION and not decision.is_direct_correction:
        yield "Attendance at the original decision", " ".join(decision.quorum_of_outcome.get("sentences", []))
    yield "Alternative options considered", decision.alternatives
    yield "Minute", decision.minute_number
    if decision.basis in OUTSIDE_A_MEETING:
        power = decision.authority or (f"“{decision.authorised_by.title}”" if decision.authorised_by else "")
        who = f", {decision.decided_by}" if decision.decided_by else ""
        under = f", under {power}" if power else ""
        yield "Decided between meetings", f"{decision.get_basis_display()}{who}{under}"
    if decision.effective_on:
        yield "Effective date", format_date(decision.effective_on)
    if decision.delegates:
        until = f", until {format_date(decision.delegates_until)}" if decision.delegates_until else ", until revoked"
        yield "Delegated authority", f"{Basis(decision.delegates).label}{until}"
    if decision.is_key:
        agreed = f" {decision.urgency_summary}." if decision.urgency else ""
        yield "Key decision", f"Yes.{agreed}"
    yield "Conflicts of interest", decision.conflicts
    yield "Dispensations", decision.dispensations
    yield "Taken in private", _privacy_reason(decision)
    yield "Public title", decision.public_title
    yield "Public summary", decision.public_wording
    if decision.awaits_publication:
        yield "Publication", describe_embargo(decision)
    yield "What happens next", _describe_rescission(decision) or describe_publication(decision)


def _describe_rescission(decision: Decision) -> str:
    """Say what confirming a rescission does to the edition that depends on the earlier decision, if any."""
    earlier = decision.concerns
    if earlier is None or decision.kind != Decision.Kind.RESCISSION or decision.outcome != Outcome.APPROVED:
        return ""
    passage = rounds.find_dependent_round(earlier)
    if passage is None:
        return ""
    edition = passage.edition
    match corrections.get_state_once_rescinded(earlier, edition):
        case EditionState.LAPSED:
            return (
                f"“{edition.title}” will lapse as soon as you confirm this. It will no longer be in force, and no "
                "earlier version will take its place."
            )
        case EditionState.DRAFTING:
            return f"“{edition.title}” will return to draft as soon as you confirm this."
    return ""


def describe_embargo(decision: Decision) -> str:
    if exempt_information.is_private_decision(decision):
        return "Not public yet. Confirming publishes nothing that is exempt."
    return "Not public yet. Confirming publishes this record."


def describe_publication(decision: Decision) -> str:
    """Say when the document will be published, or return "" if confirming the decision does not lead to that."""
    approval = _find_approval(decision)
    if approval is None or approval.submission is None or not resolutions.is_last_approval(approval):
        return ""
    passage = approval.submission.passage
    if visibility.private_editions().filter(pk=passage.edition_id).exists():
        return ""
    when = _describe_timing(decision, approval, passage)
    return f"This is the last approval. Confirming it publishes the document on the website {when}."


def _find_approval(decision: Decision) -> Decision | None:
    """Return the decision itself or, if it signs off a condition that holds up an approval, that approval."""
    if decision.outcome not in GRANTING:
        return None
    if decision.kind in (Decision.Kind.RESOLUTION, Decision.Kind.CORRECTION):
        return decision
    condition = Condition.objects.filter(discharge=decision, suspensive=True).first()
    return condition.decision if condition else None


def _describe_timing(decision: Decision, approval: Decision, passage: Passage) -> str:
    unmet = approval.conditions.filter(suspensive=True).exclude(state=ConditionState.MET)
    if unmet.exclude(discharge=decision).exists():
        return "once its conditions have been met"
    accepted = approval_status.acceptances(passage)
    day = adopt.calculate_effective_date(passage, [*accepted.values(), approval])
    if day is None:
        return "once call-in has ended"
    if day > timezone.localdate():
        return f"on {format_date(day)}"
    return "straight away"
