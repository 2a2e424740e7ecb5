"""One decision as the public reads it: what was decided, by whom, on which text, and what came of it."""

from dataclasses import dataclass
from enum import Enum
from typing import Any

from governance.decisions import follow_up, shortfalls
from governance.decisions.follow_up import FollowUp
from governance.documents import selectors as document_selectors
from governance.documents import text_diff
from governance.documents.actions import snapshots
from governance.documents.approval_status import PublicAccess
from governance.documents.selectors import DocumentOverview
from governance.documents.text_diff import Difference
from governance.ledger import checkpoints, visibility
from governance.ledger.serializers import serialize_entry
from governance.meetings import papers
from governance.models import Basis, Body, Decision, Edition, LegalKind, Paper, Pin, Rectification
from governance.models.decisions import OUTSIDE_A_MEETING, DecisionQuerySet
from governance.public import selectors as public_selectors
from governance.rules import attendance, quorum, voting
from governance.states import GRANTING, Outcome

VERBS = {
    Outcome.APPROVED: "approved",
    Outcome.APPROVED_WITH_CONDITIONS: "approved, with conditions",
    Outcome.ENDORSED: "endorsed",
    Outcome.AGREED_IN_PRINCIPLE: "agreed in principle",
    Outcome.NOTED: "noted",
    Outcome.DEFERRED: "put off",
    Outcome.REFERRED_BACK: "sent back",
    Outcome.REJECTED: "rejected",
    Outcome.WITHDRAWN: "allowed to be withdrawn",
    Outcome.ENTERED_BY_MISTAKE: "did not decide this",
}

# What is agreed, and not only noted.
AGREEING = GRANTING - {Outcome.NOTED}


class Comparison(Enum):
    """The text that was decided, beside the text that is published now."""

    SAME = "no difference"
    DIFFERENT = "it differs"
    TEXT_NOT_HELD = "we do not hold the text of the edition in force"
    NOTHING_PUBLISHED = "nothing is published yet"


@dataclass(frozen=True, slots=True)
class DecisionPage:
    decision: Decision
    edition: Edition | None
    published: Edition | None
    comparison: Comparison | None
    aftermath: FollowUp
    # What anyone may read of the edition.
    reading: PublicAccess | None
    # How many, in what way, and who had an interest: each a sentence for anyone.
    agreed: str
    interests: tuple[str, ...]
    # What changed since the same body last decided on a text of the edition.
    difference: Difference | None
    # The same body's next decision on a later text of it: what came of what was sent back.
    on_a_later_text: Decision | None
    # What else the body had before it, as far as anyone may read it.
    papers: tuple[Paper, ...]
    # What somebody says is not right about them, beside it.
    notes: tuple[Rectification, ...]

    @property
    def heading(self) -> str:
        """The outcome in words, on the edition by its own name where there is one."""
        pinned, edition = self.decision.pin, self.edition
        about = pinned.title if pinned else edition.title if edition else self.decision.title
        return f"{self.decision.body_name} {self._verb}: {about}"

    @property
    def _verb(self) -> str:
        is_granted = self.decision.outcome in GRANTING
        match self.decision.kind, len(self.aftermath.conditions):
            case Decision.Kind.RESCISSION, _:
                return "rescinded" if is_granted else "did not rescind"
            case Decision.Kind.CORRECTION, _:
                return "corrected its minutes"
            case Decision.Kind.DISCHARGE, _:
                return f"found a condition {'' if is_granted else 'not '}met"
            case _, 0:
                return VERBS[Outcome(self.decision.outcome)]
            case _, 1:
                return "approved, with one condition"
        return f"approved, with {len(self.aftermath.conditions)} conditions"

    @property
    def was_decided_outside_a_meeting(self) -> bool:
        return self.decision.basis in OUTSIDE_A_MEETING and not self.decision.is_mistake

    @property
    def is_confirmed(self) -> bool:
        return hasattr(self.decision, "confirmation")

    @property
    def is_imported(self) -> bool:
        return self.decision.basis == Basis.IMPORTED

    @property
    def quorums(self) -> list[tuple[str, str]]:
        return quorum.describe_decision_quorum(self.decision)

    @property
    def shortfall_notice(self) -> list[str]:
        return shortfalls.describe(self.decision)

    @property
    def minutes_are_elsewhere(self) -> bool:
        return self.decision.body.official_record == Body.OfficialRecord.ELSEWHERE

    @property
    def can_be_compared(self) -> bool:
        return self.comparison in (Comparison.SAME, Comparison.DIFFERENT)

    @property
    def assumption(self) -> str:
        return document_selectors.assumption(self.edition) if self.edition else ""

    @property
    def binds_nobody(self) -> bool:
        """A partnership without statutory power agrees; each organisation still has to decide."""
        if self.decision.outcome not in AGREEING or self.decision.kind != Decision.Kind.RESOLUTION:
            return False
        day = self.decision.decided_on
        terms = self.decision.body.terms.on(day).order_by("-valid_from").first() if day else None
        return terms is not None and terms.legal_kind == LegalKind.PARTNERSHIP


def read(decision: Decision) -> DecisionPage:
    edition = decision.submission.passage.edition if decision.submission else None
    on_the_shelf = document_selectors.get_document_overview(edition.document) if edition else None
    return DecisionPage(
        decision=decision,
        edition=edition,
        published=on_the_shelf.in_force if on_the_shelf else None,
        comparison=_compared(decision.pin, on_the_shelf) if decision.pin and on_the_shelf else None,
        aftermath=follow_up.for_decision(decision),
        reading=on_the_shelf.readings.get(edition.pk) if edition and on_the_shelf else None,
        agreed=voting.describe_vote(decision),
        interests=attendance.describe_interests(decision),
        difference=_since_its_last(decision),
        on_a_later_text=_on_a_later_text(decision),
        papers=tuple(papers.for_decision(decision)),
        notes=tuple(decision.rectifications.for_the_public()),
    )


def _since_its_last(decision: Decision) -> Difference | None:
    """None for the first decision of the body on the edition, and where both were on the same text."""
    if decision.pin is None:
        return None
    return text_diff.since_last(_on_other_texts(decision).filter(pk__lt=decision.pk), decision.pin)


def _on_a_later_text(decision: Decision) -> Decision | None:
    if decision.pin is None:
        return None
    of_edition = _on_other_texts(decision).filter(pin__edition=decision.pin.edition_id)
    return of_edition.filter(pk__gt=decision.pk).order_by("pk").first()


def _on_other_texts(decision: Decision) -> DecisionQuerySet:
    return Decision.objects.open().settled().filter(body=decision.body).exclude(pin=decision.pin)


def proven_record(decision: Decision, *, in_part: bool = False, by_checkpoint: int | None = None) -> dict[str, Any]:
    """The public record, or of one taken in private the public part of it, with the entry that it is a reading of, the
    exact text, where anyone may read all of it, and the proof that the entry is in the ledger (interchange 4): by the
    checkpoint over `by_checkpoint` entries for who holds an earlier one. The body has the name it had then, as in the
    entry."""
    entry = public_selectors.entry_of(decision)
    carried = serialize_entry(entry, ground=visibility.PayloadFilter().ground_of(entry))
    # Older entries do not say it.
    name = carried.get("payload", {}).get("reads", {}).get("body")
    told = public_selectors.public_part(decision) if in_part else public_selectors.public_record(decision)
    record = told | ({"body": name} if name else {}) | {"entry": carried}
    if name and decision.pin and snapshots.is_fully_readable(decision.pin):
        record["exact_text"] = snapshots.get_snapshot_data(decision.pin)
    proof = checkpoints.inclusion_proof(entry, size=by_checkpoint)
    return record | ({"proof": proof} if proof else {})


def _compared(decided: Pin, on_the_shelf: DocumentOverview) -> Comparison:
    if on_the_shelf.in_force is None:
        return Comparison.NOTHING_PUBLISHED
    if on_the_shelf.text is None:
        return Comparison.TEXT_NOT_HELD
    return Comparison.SAME if on_the_shelf.text.fingerprint == decided.fingerprint else Comparison.DIFFERENT
