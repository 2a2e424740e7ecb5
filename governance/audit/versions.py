"""List the stages that an edition's text went through, and what changed at each."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime

from django.db.models import Q
from django.utils import timezone
from django.utils.text import capfirst

from governance.documents import approval_status, text_diff
from governance.models import Access, Decision, Edition, Passage, Person, Pin, Submission, TextCorrection, Workshop
from governance.models.decisions.decision import CONCERNS_PREFIXES
from governance.states import GRANTING
from signpost.dates import format_date


@dataclass(frozen=True, slots=True)
class Version:
    """The text at one stage. `difference` is from the row before, and is None if the snapshot is the same."""

    stage: str
    on: date
    who: str
    pin: Pin
    recorded_at: datetime
    decision: Decision | None = None
    difference: text_diff.Difference | None = None
    summary: str = ""

    @property
    def label(self) -> str:
        stage = f"{self.decision.body}: {self.stage.lower()}" if self.decision else self.stage
        return f"{stage}, {format_date(self.on)}"

    @property
    def has_changes(self) -> bool:
        return self.difference is not None and not (self.difference.is_none or self.difference.is_withheld)


@dataclass(frozen=True, slots=True)
class Comparison:
    """Two versions, and the rows that they were chosen from, numbered from 1."""

    versions: list[Version]
    first: int
    second: int
    difference: text_diff.Difference

    @property
    def after(self) -> Version:
        return self.versions[self.second - 1]


def list_versions(edition: Edition) -> list[Version]:
    """Return every version with the officers' names, for someone who may read the draft."""
    rows = [
        *_iter_workshop(edition),
        *_iter_submissions(edition, is_public=False),
        *_iter_decisions(edition, is_public=False),
        *_iter_corrections(edition, is_public=False),
    ]
    return _add_changes(rows)


def list_public_versions(edition: Edition) -> list[Version]:
    """Return the versions that are already public, with posts instead of names. Call it inside `as_the_public()`."""
    decided = list(_iter_decisions(edition, is_public=True))
    others = [*_iter_submissions(edition, is_public=True), *_iter_corrections(edition, is_public=True)]
    undecided = {row.pin for row in others} - {row.pin for row in decided}
    private = {pin for pin in undecided if not approval_status.is_readable(pin)}
    rows = [row for row in others if row.pin not in private]
    return _add_changes(rows + decided, first_summary="First public version.")


def compare(versions: list[Version], first: str = "", second: str = "") -> Comparison | None:
    """Compare two rows by their numbers, by default the first and the last. Return None if one does not exist."""
    numbers = {str(number): number for number in range(1, len(versions) + 1)}
    chosen = [first or "1", second or str(len(versions))]
    if not numbers.keys() >= set(chosen):
        return None
    earlier, later = sorted(numbers[key] for key in chosen)
    difference = text_diff.between(versions[earlier - 1].pin, versions[later - 1].pin)
    return Comparison(versions, earlier, later, difference)


def _add_changes(rows: list[Version], first_summary: str = "First version.") -> list[Version]:
    versions: list[Version] = []
    for row in sorted(rows, key=lambda row: (row.recorded_at, row.pin.pk)):
        if not versions:
            versions.append(replace(row, summary=first_summary))
            continue
        previous = versions[-1].pin
        # A condition can be signed off after a later board has changed the text. That does not change it back.
        is_late_sign_off = row.decision is not None and not row.decision.submission_id and row.pin.pk < previous.pk
        if row.pin == previous or is_late_sign_off:
            versions.append(replace(row, pin=previous, summary="Nothing changed."))
        else:
            difference = text_diff.between(previous, row.pin)
            versions.append(replace(row, difference=difference, summary=difference.sentence))
    return versions


def _iter_workshop(edition: Edition) -> Iterator[Version]:
    for workshop in edition.workshops.filter(state=Workshop.State.COMPLETED).select_related("pin__pinned_by"):
        if pin := workshop.pin:
            who = f"Recorded by {pin.pinned_by} on {format_date(timezone.localdate(pin.pinned_at))}"
            yield Version("Workshop", workshop.held_on, who, pin, pin.pinned_at)


def _iter_submissions(edition: Edition, *, is_public: bool) -> Iterator[Version]:
    """Yield each submission of a new text. Later boards receive it without anyone submitting it again."""
    submissions = Submission.objects.filter(passage__edition=edition).exclude(passage__change=Passage.Change.AGAIN)
    rounds = set()
    for submission in submissions.select_related("pin__pinned_by", "body").order_by("pk"):
        is_first = submission.passage_id not in rounds
        rounds.add(submission.passage_id)
        is_hidden = is_public and submission.access != Access.OPEN
        if is_first and submission.pin and not is_hidden:
            who = f"Submitted by {_name(submission.pin.pinned_by, 'the lead officer', is_public)}"
            on = timezone.localdate(submission.submitted_at)
            yield Version(f"Submitted to the {submission.body}", on, who, submission.pin, submission.submitted_at)


def _iter_decisions(edition: Edition, *, is_public: bool) -> Iterator[Version]:
    decisions = Decision.records.open() if is_public else Decision.records.all()
    is_about_edition = Q()
    for prefix in CONCERNS_PREFIXES:
        is_about_edition |= Q(**{f"{prefix}pin__edition": edition})
    current = decisions.filter(is_about_edition).latest_versions().exclude_voided()
    for decision in current.select_related("pin", "body", "confirmation__confirmed_by").order_by("pk"):
        original = decision.original
        if not original.submission_id and decision.outcome not in GRANTING:
            continue  # changes that were refused never became a version
        pin = _get_text(decision)
        on = original.decided_on or timezone.localdate(original.recorded_at)
        who = _describe_decider(decision, is_public)
        yield Version(_describe_stage(decision), on, who, pin, original.recorded_at, decision)


def _get_text(decision: Decision) -> Pin:
    """A sign-off that changes nothing has no snapshot of its own."""
    if decision.pin:
        return decision.pin
    assert decision.concerns is not None
    return _get_text(decision.concerns)


def _describe_stage(decision: Decision) -> str:
    stage = capfirst(decision.resolved)
    if decision.original.kind == Decision.Kind.DISCHARGE:
        stage = "Condition met"
    if not decision.is_settled:
        return f"{stage} (not confirmed yet)"
    if decision.taken_back:
        return f"{stage} ({decision.taken_back})"
    return stage


def _describe_decider(decision: Decision, is_public: bool) -> str:
    if decision.is_text_correction:
        return capfirst(_name(decision.decided_by, "an officer", is_public))
    if is_public:
        return decision.decision_maker
    if decision.decided_by:
        return f"{decision.decision_maker}: {decision.decided_by}"
    if hasattr(decision, "confirmation"):
        return f"{decision.decision_maker}, confirmed by {decision.confirmation.confirmed_by}"
    return decision.decision_maker


def _iter_corrections(edition: Edition, *, is_public: bool) -> Iterator[Version]:
    accepted = TextCorrection.objects.filter(pin__edition=edition, state=TextCorrection.State.ACCEPTED)
    for correction in accepted.select_related("pin__pinned_by", "checked_by"):
        pin = correction.pin
        sender = _name(pin.pinned_by, "the lead officer", is_public)
        checker = _name(correction.checked_by, "a second officer", is_public)
        assert correction.checked_on is not None  # it has been accepted
        yield Version(
            "Corrected", correction.checked_on, f"Sent by {sender}, accepted by {checker}", pin, pin.pinned_at
        )


def _name(person: Person | None, post: str, is_public: bool) -> str:
    return post if is_public or person is None else str(person)
