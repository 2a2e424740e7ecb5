"""Queries for outstanding conditions and confirmations, and for separation-of-duties overrides."""

from collections.abc import Iterable
from datetime import date, timedelta

from django.db.models import Exists, F, OuterRef, Prefetch, Q, QuerySet
from django.utils import timezone

from governance.core.ledger.serializers import subject_of
from governance.models import Condition, Decision, Passage
from governance.models.decisions.decision import Status
from governance.models.hiding.hidden import withheld
from governance.rules import exempt_information
from governance.states import GRANTING, ConditionState, EditionState

CONFIRM_WITHIN = timedelta(days=14)
ENDED_STATES = (EditionState.WITHDRAWN, EditionState.REJECTED, EditionState.LAPSED)
# Later rounds that resubmitted a different text from the one the condition applies to.
_LATER_MATERIAL_ROUNDS = Passage.objects.filter(
    change=Passage.Change.MATERIAL,
    edition=OuterRef("decision__submission__passage__edition"),
    number__gt=OuterRef("decision__submission__passage__number"),
)


def get_version_to_publish(decision: Decision) -> Decision:
    """Return the decision as last corrected and redacted, unless only one of the two was taken in private."""
    latest = decision.latest_version
    if latest == decision:
        return decision
    privacy_tests = (exempt_information.was_taken_in_private, exempt_information.is_private_decision)
    if any(is_private(latest) != is_private(decision) for is_private in privacy_tests):
        return decision
    conditions = Prefetch("conditions", Condition.objects.for_the_public())
    return Decision.records.prefetch_related(conditions).for_the_public().get(pk=latest.pk)


def list_as_corrected(recorded: Iterable[Decision]) -> list[Decision]:
    """Return the decisions recorded on an agenda item, each once and as last corrected."""
    return [get_version_to_publish(decision) for decision in recorded if not decision.is_direct_correction]


def is_redacted(decision: Decision) -> bool:
    hidden = withheld()
    subjects = {*hidden.parts, *hidden.erased}
    if not subjects:
        return False
    return any(subject_of(row) in subjects for row in (decision, *decision.conditions.all()))


def open_conditions() -> QuerySet[Condition]:
    """Return open conditions, including those of unconfirmed decisions.

    Excludes conditions on an edition that has ended or been resubmitted with a material change.
    """
    decided = Q(decision__in=Decision.records.still_valid().values("pk")) | Q(
        decision__in=Decision.records.unconfirmed()
    )
    return _filter_open_conditions(decided)


def _filter_open_conditions(decided: Q) -> QuerySet[Condition]:
    queryset = Condition.objects.filter(decided, state=ConditionState.OPEN)
    return queryset.exclude(decision__submission__passage__edition__state__in=ENDED_STATES).exclude(
        Exists(_LATER_MATERIAL_ROUNDS)
    )


def confirmed_conditions() -> QuerySet[Condition]:
    """Return the open conditions of confirmed decisions, earliest due first."""
    queryset = _filter_open_conditions(Q(decision__in=Decision.records.still_valid().values("pk")))
    related = (
        "decision__body",
        "decision__current",
        "decision__submission__passage__edition",
        "owner",
        "discharger",
        "discharge",
    )
    return queryset.select_related(*related).order_by(F("due_on").asc(nulls_last=True), "pk")


def confirmations_overdue(*, on: date | None = None) -> QuerySet[Decision]:
    """Return decisions that were not confirmed within `CONFIRM_WITHIN`, oldest first."""
    on = on or timezone.localdate()
    late = Decision.records.unconfirmed().filter(recorded_at__date__lt=on - CONFIRM_WITHIN)
    return late.select_related("body", "agenda_item__meeting", "recorded_by").order_by("recorded_at")


def get_outdated_rescissions() -> QuerySet[Decision]:
    """Return unconfirmed rescissions of a decision that has since been corrected. They should target the correction."""
    corrections = Decision.records.still_valid().filter(kind=Decision.Kind.CORRECTION)
    moot = Decision.records.filter(current__status=Status.MOOT, kind=Decision.Kind.RESCISSION, outcome__in=GRANTING)
    return moot.filter(concerns__in=corrections.values("concerns"))
