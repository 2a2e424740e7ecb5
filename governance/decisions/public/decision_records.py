"""A decision's public summary and record, for pages and API clients."""

from collections.abc import Collection
from typing import Any

from django.utils import timezone

from governance.decisions import follow_up
from governance.documents import approval_status, corrections, snapshot_format
from governance.documents.approval_status import PublicAccess
from governance.meetings import papers
from governance.models import (
    Access,
    Basis,
    Confirmation,
    Decision,
    Edition,
    LedgerEntry,
    Terms,
)
from governance.models.decisions.decision import NOT_STATED, RECORDING_ACTIONS
from governance.rules import attendance, exempt_information
from governance.states import (
    ConditionState,
    EditionState,
    Outcome,
)
from signpost.dates import format_date, format_date_time


def public_summaries(decisions: Collection[Decision]) -> list[dict[str, Any]]:
    """Serialize decisions for `/decisions.json`, loading entries and editions in bulk.

    Raises LookupError if a decision is not in the ledger.
    """
    subjects = [f"decision:{decision.pk}" for decision in decisions]
    entries = LedgerEntry.objects.filter(subject__in=subjects, action__in=RECORDING_ACTIONS).order_by("seq")
    records = dict(entries.values_list("subject", "hash"))
    editions = {edition for decision in decisions if (edition := _edition(decision))}
    readings = approval_status.get_public_access_by_edition(editions)
    return [
        _summary(
            decision,
            readings[edition.pk] if (edition := _edition(decision)) else None,
            record=records[f"decision:{decision.pk}"],
        )
        for decision in decisions
    ]


def _summary(decision: Decision, reading: PublicAccess | None, *, record: str) -> dict[str, Any]:
    summary: dict[str, Any] = {
        "id": decision.pk,
        "title": decision.title,
        "body": decision.body_name,
        "meeting_date": _date_of(decision.original),
        "outcome": decision.outcome,
        "adopted": reading is not None and _is_adopted(reading, decision),
        "page_url": _page_url(decision, reading),
        "record": record,
    }
    if decision.pin is None:
        summary["text"] = "not held"
    elif fingerprint := decision.pin.public_fingerprint:
        summary["fingerprint"] = fingerprint
    notices = [] if decision.is_settled else [follow_up.DRAFT]
    notices += follow_up.describe_correction(decision)
    if decision.taken_back:
        notices.append(_sentence(decision.taken_back))
    return summary | ({"notice": notices} if notices else {})


def public_record(decision: Decision) -> dict[str, Any]:
    """Serialize a decision for `/decisions/<id>.json`."""
    reading = _reading(decision)
    record = _summary(decision, reading, record=get_entry_hash(decision)) | {
        # The verifier compares this with the entry, which for a correction may be from a later meeting.
        "meeting_date": _date_of(decision),
        "wording": decision.wording or NOT_STATED,
        "basis": decision.basis,
        "quorum": decision.quorum,
        "since": _later_events(decision, reading),
        "notice": [
            *follow_up.describe(follow_up.for_decision(decision)),
            *follow_up.describe_correction(decision),
            *describe_source(decision),
        ],
    }
    optional = {
        "reasons": decision.reasons,
        "alternatives": decision.alternatives,
        "shortfalls": decision.shortfalls,
        "shortfall_reason": decision.shortfall_reason if decision.shortfalls else "",
        "unchanged_reason": decision.unchanged_reason,
        "decided_by": attendance.decision_maker_name(decision),
        "minute_number": decision.minute_number,
        "source": decision.source,
    }
    record |= {name: text for name, text in optional.items() if text}
    if considered := papers.for_decision(decision):
        record["papers"] = [
            {"number": paper.number, "title": paper.title, "sha256": paper.file.sha256}
            for paper in considered
            if paper.file
        ]
    notes = [rectification.sentence for rectification in decision.rectifications.for_the_public()]
    return record | ({"rectifications": notes} if notes else {})


def public_part(decision: Decision) -> dict[str, Any]:
    """Serialize the public part of a private decision, for both its page and the API.

    See the Local Government Act 1972, sections 100B and 100C, and SI 2012/2089, regulations 13 and 20.
    """
    item = decision.agenda_item
    part: dict[str, Any] = {
        "id": decision.pk,
        "title": exempt_information.safe_title(decision),
        "body": decision.body_name,
        "meeting_date": _date_of(decision),
        "outcome": decision.outcome,
        "page_url": decision.get_absolute_url(),
        "record": get_entry_hash(decision),
        "ground": exempt_information.describe_decision_ground(decision),
        "wording": decision.public_wording,
        "basis": decision.basis,
        "notice": [*follow_up.describe(follow_up.for_decision(decision)), *follow_up.describe_correction(decision)],
    }
    if decision.shortfalls:
        part["shortfalls"] = decision.shortfalls
    at_meeting = (
        {"item": item.number, "summary": item.public_summary, "exclusion_resolution": item.exclusion_resolution}
        if item
        else {}
    )
    return part | {name: value for name, value in at_meeting.items() if value}


def get_entry_hash(decision: Decision) -> str:
    """Return the hash of the decision's ledger entry. Raise LookupError if it has none."""
    return get_entry(decision).hash


def get_entry(decision: Decision) -> LedgerEntry:
    """Return the latest ledger entry that records the decision. Raise LookupError if it has none."""
    entry = (
        LedgerEntry.objects.filter(subject=f"decision:{decision.pk}", action__in=RECORDING_ACTIONS)
        .order_by("seq")
        .last()
    )
    if entry is None:
        raise LookupError(f"Decision {decision.pk} has no ledger entry.")
    return entry


def _edition(decision: Decision) -> Edition | None:
    return decision.submission.passage.edition if decision.submission else None


def _reading(decision: Decision) -> PublicAccess | None:
    edition = _edition(decision)
    return approval_status.get_public_access(edition) if edition else None


def _page_url(decision: Decision, reading: PublicAccess | None) -> str:
    """Return the edition's URL, or its document's URL until the edition is public."""
    if reading is None:
        return decision.get_absolute_url()
    return (reading.edition if reading.is_public else reading.edition.document).get_absolute_url()


def _is_adopted(reading: PublicAccess, decision: Decision) -> bool:
    """Return whether the edition was adopted with exactly the text of this decision, whatever was corrected later."""
    if reading.edition.state not in approval_status.BEGUN or decision.outcome == Outcome.ENTERED_BY_MISTAKE:
        return False
    if decision.pin is None:
        return True
    if reading.adopted is None:
        return False
    return snapshot_format.is_same_snapshot(corrections.get_approved_version(reading.adopted), decision.pin)


def _sentence(text: str) -> str:
    return f"{text[0].upper()}{text[1:]}."


def _date_of(decision: Decision) -> str:
    return decision.decided_on.isoformat() if decision.decided_on else decision.date_stated or NOT_STATED


def is_open(decision: Decision) -> bool:
    return decision.agenda_item is None or decision.agenda_item.access == Access.OPEN


def _describe_confirmation(confirmation: Confirmation) -> str:
    """Return who confirmed a decision, by role, and when."""
    day = format_date(timezone.localdate(confirmation.confirmed_at))
    if confirmation.manner == Terms.Confirming.SHEET:
        return f"A second officer compared it with the signed sheet on {day}."
    decided_it = confirmation.decision.decided_by_id == confirmation.confirmed_by_id
    return f"{'The decision-maker' if decided_it else 'The chair'} confirmed it on {day}."


def _later_events(decision: Decision, reading: PublicAccess | None) -> list[str]:
    """Return a sentence for each event since the decision was recorded."""
    events = []
    if hasattr(decision, "confirmation"):
        events.append(_describe_confirmation(decision.confirmation))
    met = decision.conditions.filter(state=ConditionState.MET).select_related("discharge__current")
    events.extend(f"Condition {condition.number} was met{_on_date(condition.discharge)}." for condition in met)
    if decision.submission is None or reading is None or not decision.is_settled:
        return events
    later = (
        Decision.records.open()
        .latest_versions()
        .exclude_voided()
        .filter(submission__passage=decision.submission.passage_id, submission__stage__gt=decision.submission.stage)
    )
    events.extend(
        f"{later_decision.body_name}: {', '.join(filter(None, (later_decision.get_outcome_display().lower(), later_decision.date_text)))}."
        for later_decision in later.select_related("body").order_by("submission__stage")
    )
    edition = reading.edition
    if edition.state in approval_status.BEGUN and edition.effective_on and _is_adopted(reading, decision):
        verb = "came" if edition.effective_on <= timezone.localdate() else "comes"
        events.append(f"It {verb} into force on {format_date(edition.effective_on)}.")
    if edition.state == EditionState.SUPERSEDED:
        events.append("A later version has taken its place.")
    return events


def describe_source(decision: Decision) -> list[str]:
    """Return the caveats about where a decision's record came from."""
    if decision.is_text_correction:
        return ["This is a clerical correction to an approved text. It was not a decision of a board."]
    notices = []
    if decision.basis == Basis.IMPORTED:
        notices.append(f"This comes from an earlier record: {decision.source}")
    if decision.pin and attendance.is_after(decision.pin.pinned_at, decision):
        notices.append(
            f"The text was entered here on {format_date_time(decision.pin.pinned_at)}, after it was decided on."
        )
    if decision.original.is_external:
        notices.append(describe_external_source(decision))
    elif decision.body.has_minutes_elsewhere:
        notices.append("The signed minutes are the official record.")
    return notices


def describe_external_source(decision: Decision) -> str:
    if decision.original.kind == Decision.Kind.DISCHARGE:
        return f"This condition was set by the {decision.body_name}, which keeps its own record."
    return f"This decision is taken from the official record of the {decision.body_name}."


def _on_date(decision: Decision | None) -> str:
    return f" on {format_date(decision.decided_on)}" if decision and decision.decided_on else ""
