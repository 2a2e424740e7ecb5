"""A decision's public page and JSON record."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from enum import Enum
from functools import cache
from typing import Any

from django.db.models import CharField, OuterRef, Subquery, Value
from django.db.models.functions import Cast, Concat
from django.utils import timezone

from governance.approvals import public as route_steps
from governance.approvals.public import IN_FORCE, RouteOutline, Step
from governance.core.ledger import checkpoints, visibility
from governance.core.ledger.serializers import serialize_entry
from governance.decisions import correction_notes, follow_up, shortfalls
from governance.decisions.conditions import text_changes
from governance.decisions.follow_up import FollowUp
from governance.decisions.public import decision_records
from governance.documents import corrections as text_corrections
from governance.documents import selectors as document_selectors
from governance.documents import snapshot_format, text_diff
from governance.documents.actions import snapshots
from governance.documents.approval_status import PublicAccess
from governance.documents.text_diff import Difference
from governance.meetings import papers
from governance.models import (
    AgendaItem,
    DateCorrection,
    Decision,
    Edition,
    LedgerEntry,
    LegalKind,
    Paper,
    Pin,
    Rectification,
    Terms,
)
from governance.models.decisions.decision import OUTSIDE_A_MEETING, RECORDING_ACTIONS, DecisionQuerySet
from governance.rules import attendance, effective_dates, quorum, terms_of_reference, voting
from governance.states import GRANTING, ConditionState, Outcome
from governance.ui.public.cache import cache_as_public
from signpost.dates import format_date

VERBS = {
    Outcome.APPROVED: "approved",
    Outcome.APPROVED_WITH_CONDITIONS: "approved with conditions",
    Outcome.ENDORSED: "endorsed",
    Outcome.AGREED_IN_PRINCIPLE: "agreed in principle",
    Outcome.NOTED: "noted",
    Outcome.DEFERRED: "deferred",
    Outcome.REFERRED_BACK: "referred back",
    Outcome.REJECTED: "rejected",
    Outcome.WITHDRAWN: "withdrawn",
    Outcome.ENTERED_BY_MISTAKE: "not decided",
}

# Outcomes that agree to something, as opposed to noting it.
AGREEING = GRANTING - {Outcome.NOTED}


class Comparison(Enum):
    """How the decided text compares with the text that is published now."""

    SAME = "This is the version that is published now."
    CORRECTED = "This version is published now, with corrections that do not change its meaning."
    DIFFERENT = "A different version is published now."
    TEXT_NOT_HELD = "We do not have a copy of the current version to compare it with."
    NOTHING_PUBLISHED = "No approved version has been published yet."


@dataclass(frozen=True, slots=True)
class DecisionPage:
    decision: Decision
    edition: Edition | None
    published: Edition | None
    comparison: Comparison | None
    aftermath: FollowUp
    # Public sentences on the voting and the declared interests.
    agreed: str
    interests: tuple[str, ...]
    # The changes since the same body last decided on this edition.
    difference: Difference | None
    # The same body's next decision on a later version, for example after a referral back.
    on_a_later_text: Decision | None
    # The public papers that the body considered.
    papers: tuple[Paper, ...]
    # Rectification notes, shown alongside the decision.
    notes: tuple[Rectification, ...]
    # The note on any part of the approval route that is assumed.
    assumption: str
    # Whether a non-statutory partnership agreed this, so that each organisation must still decide for itself.
    binds_nobody: bool
    # Pairs of a heading and its sentences.
    quorums: list[tuple[str, str]]
    # Notices that the text was signed off unchanged: by this decision, and for each of its conditions by number.
    unchanged_notice: str = ""
    unchanged_conditions: Mapping[int, str] = field(default_factory=dict)
    corrections: tuple[str, ...] = ()

    @property
    def taken(self) -> Decision:
        """The version with the reasons, votes and procedure of the original meeting."""
        return self.decision.get_version_at(self.decision.original.agenda_item_id)

    @property
    def heading(self) -> str:
        return format_heading(self.decision, len(self.aftermath.conditions))

    @property
    def audit_notes(self) -> list[str]:
        return [*follow_up.describe_recording(self.aftermath), *decision_records.describe_source(self.decision)]

    @property
    def status_notices(self) -> list[str]:
        """The sentences on whether and when the decision applies."""
        recording = follow_up.describe_recording(self.aftermath)
        return [notice for notice in describe_status(self.aftermath) if notice not in recording]

    def describe_next_step(self, route: Sequence[Step]) -> str:
        """Return a sentence on what happens next, or "" if the status notices already say."""
        if self.aftermath.is_draft:
            return "This record must be confirmed as accurate before it takes effect."
        if sentence := _describe_route_progress(route):
            return sentence
        if self.aftermath.is_struck_through:
            return "This decision no longer applies."
        return "" if self.status_notices else "No further steps are recorded for this decision."

    @property
    def was_decided_outside_a_meeting(self) -> bool:
        return self.decision.basis in OUTSIDE_A_MEETING and not self.decision.is_mistake

    @property
    def was_later_text_decided_outside_a_meeting(self) -> bool:
        return self.on_a_later_text is not None and self.on_a_later_text.basis in OUTSIDE_A_MEETING

    @property
    def shortfall_notice(self) -> list[str]:
        return shortfalls.describe(self.taken)

    @property
    def external_source(self) -> str:
        if not self.decision.original.is_external:
            return ""
        return decision_records.describe_external_source(self.decision)

    @property
    def can_be_compared(self) -> bool:
        return self.comparison in (Comparison.SAME, Comparison.CORRECTED, Comparison.DIFFERENT)


def find_public_decision(pk: int) -> Decision | None:
    """Return the wholly public decision, with the related rows that its page needs."""
    decision = _get_page_queryset().filter(pk=pk).first()
    if decision:
        if decision.agenda_item:
            decision.agenda_item.meeting.body = decision.body
        decision.body.loaded_terms = _load_terms(decision.body_id)
    return decision


@cache
def _get_page_queryset() -> DecisionQuerySet:
    """Return the public decisions, to filter. It is built once, because building it takes longer than running it."""
    subject = Concat(Value("decision:"), Cast(OuterRef("pk"), CharField()))
    entries = LedgerEntry.objects.filter(subject=subject, action__in=RECORDING_ACTIONS).order_by("-seq")
    date_corrections = DateCorrection.objects.filter(decision=OuterRef("pk"), was_public=True).order_by("-pk")
    related = ("body", "pin", "submission__passage__edition__document", "confirmation", "agenda_item__meeting")
    return (
        Decision.records.open()
        .exclude_replaced()
        .select_related(*related)
        .annotate(
            record_hash=Subquery(entries.values("hash")[:1]),
            redated_at=Subquery(date_corrections.values("corrected_at")[:1]),
        )
    )


def format_heading(decision: Decision, condition_count: int) -> str:
    """Return the subject, then the outcome and who decided it."""
    if decision.pin:
        title = decision.pin.title
    elif decision.submission:
        title = decision.submission.passage.edition.title
    else:
        title = decision.title
    return f"{title}: {_describe_outcome(decision, condition_count)} by {_describe_maker(decision)}"


def _describe_maker(decision: Decision) -> str:
    """Name the decision maker in the middle of a sentence."""
    name = decision.decision_maker
    if decision.signer:
        return name[0].lower() + name[1:]
    return f"the {name}"


def _describe_outcome(decision: Decision, condition_count: int) -> str:
    is_granted = decision.outcome in GRANTING
    match decision.original.kind, condition_count:
        case Decision.Kind.RESCISSION, _:
            return "rescinded" if is_granted else "not rescinded"
        case Decision.Kind.DISCHARGE, _:
            return "condition met" if is_granted else "condition not met"
        case _, 0:
            return VERBS[Outcome(decision.outcome)]
    verb = "agreed in principle" if decision.outcome == Outcome.AGREED_IN_PRINCIPLE else "approved"
    conditions = "one condition" if condition_count == 1 else f"{condition_count} conditions"
    return f"{verb} with {conditions}"


def build_page(decision: Decision) -> DecisionPage:
    """Build the page with the fewest queries if the decision is from `find_public_decision()`."""
    today = timezone.localdate()
    item_id = decision.original.agenda_item_id
    edition = decision.submission.passage.edition if decision.submission else None
    in_force = document_selectors.get_in_force(_load_adopted_editions(edition.document_id), today) if edition else None
    outline = _load_route_outline(edition.pk) if edition else None
    # Compare versions, not decisions: a correction is a newer row about an older version.
    version_id = decision.pin_id or 0
    others = _list_other_version_ids(decision) if outline is None or outline.snapshot_count > 1 else []
    interests, considered = _load_item_details(item_id, today) if item_id else ((), ())
    rows = _load_related_rows(effective_dates.granted_by(decision).pk, decision.agenda_item_id)
    aftermath = follow_up.for_decision(decision, rows=rows)
    changed = [
        condition
        for condition in aftermath.conditions
        if condition.changes_text and condition.state == ConditionState.MET
    ]
    return DecisionPage(
        decision=decision,
        edition=edition,
        published=in_force.edition if in_force else None,
        comparison=_compare_with_published(decision.pin, in_force) if decision.pin and edition else None,
        aftermath=aftermath,
        agreed=voting.describe_vote(decision.get_version_at(item_id)),
        interests=interests,
        difference=_changes_since_previous(decision) if any(pk < version_id for pk in others) else None,
        on_a_later_text=_next_on_later_version(decision) if any(pk > version_id for pk in others) else None,
        papers=considered,
        notes=tuple(note for version in decision.correction_chain for note in _load_notes(version.pk)),
        assumption=outline.passage.assumption if outline and outline.passage else "",
        binds_nobody=_binds_nobody(decision),
        quorums=quorum.describe_decision_quorum(decision),
        unchanged_notice=text_changes.describe_unchanged(decision) if decision.submission_id is None else "",
        unchanged_conditions={
            condition.number: text_changes.describe_unchanged(condition.discharge) for condition in changed
        },
        corrections=list_corrections(decision),
    )


def list_corrections(decision: Decision) -> tuple[str, ...]:
    return (*correction_notes.describe_decision(decision), *correction_notes.describe_redating(decision))


def build_route(edition: Edition) -> tuple[Step, ...]:
    return route_steps.get_route_steps(edition, outline=_load_route_outline(edition.pk))


# These lookups read tables that change much less often than the decisions and the ledger.
_load_adopted_editions = cache_as_public(document_selectors.list_adopted_editions)
_load_related_rows = cache_as_public(follow_up.load_related_rows)


@cache_as_public
def _load_terms(body_id: int) -> list[Terms]:
    return list(Terms.objects.filter(body=body_id))


@cache_as_public
def _load_route_outline(edition_id: int) -> RouteOutline:
    return route_steps.load_route_outline(Edition.objects.get(pk=edition_id))


@cache_as_public
def _load_item_details(item_id: int, today: date) -> tuple[tuple[str, ...], tuple[Paper, ...]]:
    """Return the item's declared interests and papers. `today` is part of the cache key."""
    item = AgendaItem.objects.select_related("meeting").get(pk=item_id)
    return attendance.describe_item_interests(item), tuple(papers.for_decided_item(item))


@cache_as_public
def _load_notes(decision_id: int) -> tuple[Rectification, ...]:
    return tuple(Rectification.objects.filter(decision=decision_id))


def _binds_nobody(decision: Decision) -> bool:
    if (
        decision.outcome not in AGREEING
        or decision.original.kind != Decision.Kind.RESOLUTION
        or decision.decided_on is None
    ):
        return False
    terms = terms_of_reference.in_force(decision.body, decision.decided_on)
    return terms is not None and terms.legal_kind == LegalKind.PARTNERSHIP


def describe_status(status: FollowUp) -> list[str]:
    """Return the notices of the JSON record, with an effective date that has passed in the past tense."""
    notices = follow_up.describe(status)
    day = status.effective_on
    if day is None or day >= timezone.localdate():
        return notices
    future = follow_up.describe_effective_date(day)
    return [f"This decision took effect on {format_date(day)}." if notice == future else notice for notice in notices]


def _describe_route_progress(route: Sequence[Step]) -> str:
    """Return a sentence on where the document has reached, or "" if its route does not show that."""
    step = next((step for step in route if step.state in ("here", "ahead")), route[-1] if route else None)
    if step is None:
        return ""
    day = step.date if isinstance(step.date, date) else None
    on_day = f" on {format_date(day)}" if day else ""
    if step.state == "stopped":
        return "This version of the document did not come into force."
    if step.title == IN_FORCE and step.state == "done":
        return f"The document came into force{on_day}. It needs no further approval."
    if step.title == IN_FORCE:
        return f"The document will come into force{on_day}." if day else "The document is not in force yet."
    if step.state == "done":
        return ""
    if step.state == "ahead":
        return f"The document has not gone to the {step.title} yet."
    if day and day >= timezone.localdate() and not step.href:
        return f"The {step.title} will consider the document{on_day}."
    return f"The document is now with the {step.title}."


def _list_other_version_ids(decision: Decision) -> list[int]:
    """Return the edition's other versions that the body decided on, in public or not. Usually there are none."""
    if decision.pin is None:
        return []
    of_edition = Decision.records.filter(body=decision.body_id, pin__edition=decision.pin.edition_id)
    return list(of_edition.exclude(pin=decision.pin).values_list("pin", flat=True))


def _changes_since_previous(decision: Decision) -> Difference | None:
    """Return None for the body's first decision on the edition, or if the text has not changed."""
    if decision.pin is None:
        return None
    return text_diff.since_last(_decisions_on_other_versions(decision).filter(pin__lt=decision.pin.pk), decision.pin)


def _next_on_later_version(decision: Decision) -> Decision | None:
    if decision.pin is None:
        return None
    of_edition = _decisions_on_other_versions(decision).filter(pin__edition=decision.pin.edition_id)
    return of_edition.exclude_text_corrections().filter(pin__gt=decision.pin.pk).order_by("pk").first()


def _decisions_on_other_versions(decision: Decision) -> DecisionQuerySet:
    return Decision.records.open().confirmed_or_imported().filter(body=decision.body).exclude(pin=decision.pin)


def build_verifiable_record(
    decision: Decision, *, in_part: bool = False, by_checkpoint: int | None = None
) -> dict[str, Any]:
    """Return the public record with its ledger entry, its exact text (if wholly public) and an inclusion proof.

    With `in_part`, return only the public part of a private decision. `by_checkpoint` selects an earlier checkpoint
    by its size, for a reader who holds that one. The body has the name that it had in the entry.
    """
    entry = decision_records.get_entry(decision)
    exported_entry = serialize_entry(entry, ground=visibility.PayloadFilter().ground_of(entry))
    # Older entries do not include the body's name.
    name = exported_entry.get("payload", {}).get("reads", {}).get("body")
    public_data = decision_records.public_part(decision) if in_part else decision_records.public_record(decision)
    record = public_data | ({"body": name} if name else {}) | {"entry": exported_entry}
    if decision.pin and not in_part:
        if decision.pin.has_small_count or not snapshots.is_fully_readable(decision.pin):
            record["text"] = "withheld"
        elif name:
            record["exact_text"] = snapshots.get_snapshot_data(decision.pin)
    proof = checkpoints.inclusion_proof(entry, size=by_checkpoint)
    return record | ({"proof": proof} if proof else {})


def _compare_with_published(decided: Pin, in_force: PublicAccess | None) -> Comparison:
    if in_force is None:
        return Comparison.NOTHING_PUBLISHED
    if in_force.pin is None:
        return Comparison.TEXT_NOT_HELD
    if snapshot_format.is_same_snapshot(in_force.pin, decided):
        return Comparison.SAME
    if snapshot_format.is_same_snapshot(text_corrections.get_approved_version(in_force.pin), decided):
        return Comparison.CORRECTED
    return Comparison.DIFFERENT
