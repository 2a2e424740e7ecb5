"""Find the edition in force and the decisions in the public register."""

from functools import cache

from governance.models import Decision
from governance.models.decisions.decision import LATEST_FIRST, DecisionQuerySet


def decisions_register() -> DecisionQuerySet:
    """Return every public decision, latest first."""
    return _build_register().all()


@cache
def _build_register() -> DecisionQuerySet:
    """Return a queryset to copy. It is built once, because building it takes longer than running it."""
    related = ("body", "pin", "submission__passage__edition__document", "confirmation")
    return (
        Decision.records.open()
        .latest_versions()
        .exclude_text_corrections()
        .order_by(*LATEST_FIRST)
        .select_related(*related)
    )
