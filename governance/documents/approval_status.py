"""Work out which version of an edition is approved, public and publishable.

The answers come from decisions and snapshots, never from the page or from the edition's state alone.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any

from django.db.models import Exists, Max, OuterRef, Prefetch, Q, QuerySet, prefetch_related_objects
from django.utils import timezone
from wagtail.models import Page, Revision

from governance.core.ledger import chain
from governance.documents import amendments, snapshot_format
from governance.models import CLOSED, OPEN_STATES, CallIn, Condition, Decision, Edition, Passage, Pin, Submission
from governance.models.hiding.reader import redacted
from governance.rules import approval_routes
from governance.states import HAS_MET, ConditionState, EditionState, SubmissionState
from signpost.errors import ErrorDetail

BEGUN = frozenset({EditionState.ADOPTED, EditionState.IN_FORCE, EditionState.SUPERSEDED, EditionState.LAPSED})
# Approval rounds that carry over the acceptances from the previous round.
CONTINUING = frozenset({Passage.Change.MINOR, Passage.Change.AGAIN})


def is_locked_for_approval(page: Page) -> bool:
    """Return whether the page's edition is awaiting approval and so cannot be edited.

    The page unlocks so that a meeting's amendments, or the changes that a condition requires, can be written in.
    """
    passages = Passage.objects.filter(edition__page_id=page.pk, ended_at__isnull=True)
    return any(not is_awaiting_amendment(passage) for passage in passages)


def is_awaiting_amendment(passage: Passage) -> bool:
    """Return whether the current body has met with no decision recorded yet, or has set a condition that is still
    open. If its conditions say that the text must change, only those count.
    """
    submission = get_current_submission(passage.submissions.all())
    if submission is None:
        return False
    if submission.state in OPEN_STATES:
        met = submission.agenda_items.listed().filter(meeting__state__in=HAS_MET, decisions__isnull=True)
        return met.exists()
    settled = Decision.records.still_valid().filter(submission=submission)
    if settled.filter(conditions__changes_text=True).exists():
        return amendments.find_decision_awaiting_changes(passage.edition) is not None
    return settled.filter(conditions__state=ConditionState.OPEN).exists()


def get_holding_conditions() -> QuerySet[Condition]:
    """Return the suspensive conditions that a correction added or reopened, which recall an edition to their stage."""
    corrections = Decision.records.confirmed_or_imported().filter(kind=Decision.Kind.CORRECTION)
    is_added = Q(decision__in=corrections.values("pk"))
    is_reopened = Q(decision__in=corrections.values("concerns__concerns"))
    return Condition.objects.filter(is_added | is_reopened, suspensive=True, state=ConditionState.OPEN)


def get_current_submission(submissions: QuerySet[Submission]) -> Submission | None:
    """Return the submission at which a round stands: the furthest, unless a correction has recalled the edition."""
    return order_current_last(submissions).last()


def order_current_last(submissions: QuerySet[Submission]) -> QuerySet[Submission]:
    """Leave out withdrawn submissions, and put the one at which a round stands after that round's others."""
    is_held = Exists(get_holding_conditions().filter(decision__submission=OuterRef("pk")))
    standing = submissions.exclude(state=SubmissionState.WITHDRAWN)
    return standing.alias(is_held=is_held).order_by("is_held", "stage")


def get_continuous_passages(passage: Passage) -> QuerySet[Passage]:
    """Return this approval round and the earlier ones that it continues.

    Their decisions are all about the same text, or an agreed substitute for it.
    """
    rounds = Passage.objects.filter(edition=passage.edition_id, number__lte=passage.number)
    first_number = rounds.exclude(change__in=CONTINUING).aggregate(last=Max("number"))["last"]
    return rounds.filter(number__gte=first_number)


def acceptances(passage: Passage) -> dict[int, Decision]:
    """Return the accepting decision for each stage number.

    A decision counts only if it is confirmed (or imported), is still in effect, matches the ledger and has no unmet
    suspensive condition.
    """
    return AcceptanceIndex([passage.edition]).in_passage(passage)


class AcceptanceIndex:
    """The accepting decisions for several editions, loaded in a fixed number of queries."""

    def __init__(self, editions: Iterable[Edition]) -> None:
        by_pk = {edition.pk: edition for edition in editions}
        self._passages: dict[int, list[Passage]] = {pk: [] for pk in by_pk}
        passages = list(Passage.objects.filter(edition__in=by_pk).order_by("-number"))
        prefetch_related_objects([passage for passage in passages if passage.change in CONTINUING], "submissions")
        for passage in passages:
            passage.edition = by_pk[passage.edition_id]
            self._passages[passage.edition_id].append(passage)
        self._resolved: dict[int, list[Decision]] = {}
        for decision in _iter_resolutions(edition for pk, edition in by_pk.items() if self._passages[pk]):
            assert decision.submission is not None  # the query filters on its passage
            self._resolved.setdefault(decision.submission.passage_id, []).append(decision)
        resolved = [decision for decisions in self._resolved.values() for decision in decisions]
        with chain.prefetch_payloads(part for decision in resolved for part in amendments.iter_dependencies(decision)):
            self._resolved = {pk: _filter_matching_ledger(decisions) for pk, decisions in self._resolved.items()}

    def in_passage(self, passage: Passage) -> dict[int, Decision]:
        stages = {stage.number: stage for stage in approval_routes.stages(passage)}
        # Sort a correction at the position of the original, so that later decisions still override it.
        in_order = sorted(self._resolved.get(passage.pk, ()), key=lambda resolved: resolved.original.pk)
        decided = {resolved.submission.stage: resolved for resolved in in_order if resolved.submission}
        return {
            number: decision
            for number, decision in (self._inherited(passage) | decided).items()
            if number in stages
            and approval_routes.can_advance(
                stages[number], outcome=decision.outcome, quorum_met=decision.quorum_of_outcome.get("met")
            )
            and not has_unmet_conditions(decision)
        }

    def text_of(self, edition: Edition) -> Pin | None:
        """Return the snapshot that every body accepted, or its valid substitute. See `adopted_pin`."""
        texts = (accepted_text(passage, self.in_passage(passage)) for passage in self._passages[edition.pk])
        return next((pin for pin in texts if pin), None)

    def _inherited(self, passage: Passage) -> dict[int, Decision]:
        """Return the acceptances carried over from the previous approval round."""
        if passage.change not in CONTINUING:
            return {}
        first = min(passage.submissions.all(), key=lambda item: item.stage, default=None)
        of_edition = self._passages[passage.edition_id]
        before = next((item for item in of_edition if item.number == passage.number - 1), None)
        if first is None or before is None:
            return {}
        if passage.change == Passage.Change.MINOR and passage.change_agreed_by_id is None:
            return {}
        is_minor = passage.change == Passage.Change.MINOR
        return {
            number: decision
            for number, decision in self.in_passage(before).items()
            if (is_minor and number < passage.first_stage)
            or decision.pin_id == first.pin_id
            or covers(decision, first.pin, stage=number)
        }


def covers(accepted: Decision, pin: Pin | None, *, stage: int) -> bool:
    """Return whether the decision accepted `pin`, or a snapshot for which `pin` is a valid substitute."""
    return bool(pin and accepted.pin and amendments.is_valid_substitute(pin, accepted.pin, stage=stage))


def has_unmet_conditions(decision: Decision) -> bool:
    """Return whether any suspensive condition is not met."""
    return any(
        condition.suspensive and condition.state != ConditionState.MET for condition in decision.conditions.all()
    )


def _iter_resolutions(editions: Iterable[Edition]) -> Iterator[Decision]:
    """Yield the effective resolutions and corrections on the editions, oldest first within each edition."""
    ended: list[Edition] = []
    others: list[Edition] = []
    for edition in editions:
        (ended if edition.state in amendments.ENDED and edition.effective_on else others).append(edition)
    for has_ended, group in ((False, others), (True, ended)):
        if not group:
            continue
        resolutions = _get_resolutions(has_ended).filter(submission__passage__edition__in=group)
        # Sorted here, because Django is slow to compile an ordered query with this many columns.
        decisions = sorted(resolutions, key=lambda decision: decision.pk)
        corrections = [decision for decision in decisions if decision.kind == Decision.Kind.CORRECTION]
        prefetch_related_objects(corrections, "concerns__concerns")
        _prefetch_rare_relations(decisions)
        yield from decisions


def _prefetch_rare_relations(decisions: list[Any]) -> None:
    """Prefetch conditions, call-ins and amended texts. A relation that no decision has needs no query.

    Filtering such a relation afterwards also finds nothing, so reload a decision after adding to it.
    """
    conditions = Condition.objects.all()
    if not any(decision.has_conditions for decision in decisions):
        conditions = conditions.none()
    call_ins = CallIn.objects.all()
    if not any(decision.has_call_ins for decision in decisions):
        call_ins = call_ins.none()
    amended = Pin.objects.all()
    if not any(decision.has_amendments for decision in decisions):
        amended = amended.none()
    prefetch_related_objects(
        decisions,
        Prefetch("conditions", conditions),
        Prefetch("call_ins", call_ins),
        Prefetch("pin__amended_by", amended),
    )


@cache
def _get_resolutions(has_ended: bool) -> QuerySet[Any]:
    """Return a queryset to filter. It is built once, because building it takes longer than running it."""
    effective = amendments.get_decisions_effective_at_start() if has_ended else Decision.records.still_valid()
    return (
        effective.filter(kind__in=[Decision.Kind.RESOLUTION, Decision.Kind.CORRECTION])
        .select_related("submission__passage", "pin", "confirmation")
        .annotate(
            has_conditions=Exists(Condition.objects.filter(decision=OuterRef("pk"))),
            has_call_ins=Exists(CallIn.objects.filter(decision=OuterRef("pk"))),
            has_amendments=Exists(Pin.objects.filter(amends=OuterRef("pin"))),
        )
        .order_by()
    )


def _filter_matching_ledger(resolved: list[Decision]) -> list[Decision]:
    """Drop decisions that do not match the ledger, so that a forged row cannot override a real one."""
    if amendments.matches_ledger(*resolved):
        return resolved
    return [decision for decision in resolved if amendments.matches_ledger(decision)]


def adopted_pin(edition: Edition) -> Pin | None:
    """Return the snapshot that every body on the approval route accepted, or its valid substitute.

    Return None if a body has not accepted it, the bodies accepted different versions, or there is no snapshot.
    """
    return AcceptanceIndex([edition]).text_of(edition)


def accepted_text(passage: Passage, accepted: dict[int, Decision]) -> Pin | None:
    """Return the latest version of the snapshot that every stage accepted, or None."""
    numbers = [stage.number for stage in approval_routes.stages(passage)]
    if not numbers or set(numbers) - set(accepted):
        return None
    last = newest_text(accepted)
    if last is None or last.edition_id != passage.edition_id:
        return None
    pins = [(number, accepted[number].pin) for number in numbers]
    agreed = all(pin and amendments.is_valid_substitute(last, pin, stage=number) for number, pin in pins)
    return last if agreed else None


def newest_text(accepted: dict[int, Decision]) -> Pin | None:
    """Return the latest version of the snapshot accepted at the furthest stage."""
    return amendments.get_latest_decided_version(accepted[max(accepted)]) if accepted else None


def has_begun(edition: Edition, on: date | None = None) -> bool:
    """Return whether the edition had come into force by `on` and matches the ledger. It may have ended since."""
    on = on or timezone.localdate()
    if edition.state not in BEGUN or edition.was_overtaken:
        return False
    if edition.state == EditionState.ADOPTED and edition.effective_on is None:
        return False
    return (edition.effective_on is None or edition.effective_on <= on) and chain.matches_ledger(edition)


@dataclass(frozen=True, slots=True)
class PublicAccess:
    """The public's access to an edition on a given date.

    An edition decided elsewhere has no snapshot, so it can be public with `pin` None. `adopted` is the approved
    snapshot, whether or not it is public.
    """

    edition: Edition
    pin: Pin | None
    is_public: bool
    adopted: Pin | None = None


def get_public_access(edition: Edition, on: date | None = None) -> PublicAccess:
    """Return the edition's `PublicAccess`. Its text is public once in force, unless a body took it in private."""
    return get_public_access_by_edition([edition], on)[edition.pk]


def get_public_access_by_edition(editions: Collection[Edition], on: date | None = None) -> dict[int, PublicAccess]:
    """Return the `PublicAccess` for each edition ID, in a fixed number of queries."""
    adopted = [item for item in editions if item.state in BEGUN]
    access = {item.pk: PublicAccess(item, None, is_public=False) for item in editions}
    if not adopted:
        return access
    accepted = AcceptanceIndex(adopted)
    # An edition without a snapshot has no text to keep private.
    pins = Pin.objects.filter(edition__in=adopted).order_by().distinct()
    levels = list(pins.values_list("edition", "edition__passages__submissions__access"))
    pinned = {pk for pk, _ in levels}
    private = {pk for pk, level in levels if level in CLOSED}
    with chain.prefetch_payloads(adopted):
        for edition in adopted:
            text = accepted.text_of(edition)
            begun = has_begun(edition, on)
            pin = text if begun and edition.pk not in private else None
            is_public = begun and (pin is not None or edition.pk not in pinned)
            access[edition.pk] = PublicAccess(edition, redacted(pin) if pin else None, is_public, text)
    return access


def public_pin(edition: Edition, on: date | None = None) -> Pin | None:
    return get_public_access(edition, on).pin


def is_public(edition: Edition, on: date | None = None) -> bool:
    return get_public_access(edition, on).is_public


def is_readable(pin: Pin) -> bool:
    """Return whether a snapshot is public: as an edition's text, through a public decision, or as a published paper."""
    return (
        pin.decisions.open().exclude_replaced().exists() or pin.papers.public().exists() or _is_or_was_public_text(pin)
    )


def _is_or_was_public_text(pin: Pin) -> bool:
    text = public_pin(pin.edition)
    while text and text != pin and hasattr(text, "correction"):
        text = text.amends
    return text == pin


def validate_publish(revision: Revision, on: date | None = None) -> list[str]:
    """Check that a governed page's revision is the adopted version and is in force."""
    edition = Edition.objects.filter(page_id=revision.object_id).first()
    if edition is None:
        return [ErrorDetail("This page is not linked to a strategy or plan.", code="page_has_no_edition")]
    pin = adopted_pin(edition)
    if pin is None:
        message = "This draft has not been approved at every stage of its approval route."
        return [ErrorDetail(message, code="no_adopted_version")]
    reasons: list[str] = []
    if not has_begun(edition, on):
        reasons.append(ErrorDetail("This document has not come into force yet.", code="not_yet_in_force"))
    if not snapshot_format.matches(pin, revision.as_object().as_submitted(pin).pinned_content()):
        reasons.append(ErrorDetail("This is not the version that was adopted.", code="not_adopted_version"))
    return reasons
