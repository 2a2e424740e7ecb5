"""Query the published forward plan of executive decisions (SI 2012/2089, regulations 9 to 11)."""

from dataclasses import dataclass

from django.utils import timezone

from governance.ledger.serializers import subject_of
from governance.models import LedgerEntry, PlannedDecision

_State = PlannedDecision.State


@dataclass(frozen=True, slots=True)
class ForwardPlan:
    to_come: tuple[PlannedDecision, ...]
    # Past their last day, with no decision recorded yet.
    unrecorded: tuple[PlannedDecision, ...]
    taken: tuple[PlannedDecision, ...]
    withdrawn: tuple[PlannedDecision, ...]


def get_forward_plan() -> ForwardPlan:
    """Return published entries: planned ones by date, and those taken or withdrawn in the last twelve months."""
    noticed = PlannedDecision.objects.filter(noticed_at__isnull=False).select_related(
        "body", "document", "decision__body"
    )
    today = timezone.localdate()
    year_ago = today.replace(day=1, year=today.year - 1)
    planned = noticed.filter(state=_State.PLANNED).order_by("decide_from", "pk")
    taken = noticed.filter(state=_State.TAKEN, decision__decided_on__gte=year_ago)
    withdrawn = {
        subject_of(entry): entry for entry in noticed.filter(state=_State.WITHDRAWN).order_by("decide_from", "pk")
    }
    entries = LedgerEntry.objects.filter(subject__in=withdrawn, action="plan.withdrawn", at__gte=year_ago.isoformat())
    return ForwardPlan(
        to_come=tuple(entry for entry in planned if entry.last_day >= today),
        unrecorded=tuple(entry for entry in planned if entry.last_day < today),
        taken=tuple(taken.order_by("-decision__decided_on", "pk")),
        withdrawn=tuple(withdrawn[subject] for subject in entries.order_by("-seq").values_list("subject", flat=True)),
    )
