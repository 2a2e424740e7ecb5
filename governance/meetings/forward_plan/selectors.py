"""Query the published forward plan of executive decisions (SI 2012/2089, regulations 9 to 11)."""

from dataclasses import dataclass
from datetime import date

from django.db.models import F, Q
from django.utils import timezone

from governance.core.ledger.serializers import subject_of
from governance.models import CLOSED, AgendaItem, Decision, LedgerEntry, PlannedDecision
from governance.rules.terms_of_reference import get_executive_terms
from governance.states import MeetingState, SubmissionState

_State = PlannedDecision.State


@dataclass(frozen=True, slots=True)
class ForwardPlan:
    to_come: tuple[PlannedDecision, ...]
    # Past their last day, with no decision published yet.
    unrecorded: tuple[PlannedDecision, ...]
    taken: tuple[PlannedDecision, ...]
    withdrawn: tuple[PlannedDecision, ...]
    # Drafts on a published agenda that have no entry under `to_come`.
    on_agendas: tuple[AgendaItem, ...] = ()


def is_in_use(today: date) -> bool:
    """Return whether any body can use the forward plan, or has done."""
    return get_executive_terms(today).exists() or PlannedDecision.objects.exists()


def get_forward_plan() -> ForwardPlan:
    """Return published entries: planned ones by date, and those taken or withdrawn in the last twelve months."""
    noticed = PlannedDecision.objects.filter(noticed_at__isnull=False).select_related(
        "body", "document", "decision__body", "decision__current"
    )
    today = timezone.localdate()
    year_ago = today.replace(day=1, year=today.year - 1)
    is_unpublished = Q(state=_State.TAKEN, decision__in=Decision.records.unpublished())
    planned = noticed.filter(Q(state=_State.PLANNED) | is_unpublished).order_by("decide_from", "pk")
    taken = noticed.exclude(is_unpublished).filter(state=_State.TAKEN, decision__current__decided_on__gte=year_ago)
    withdrawn = {
        subject_of(entry): entry for entry in noticed.filter(state=_State.WITHDRAWN).order_by("decide_from", "pk")
    }
    entries = LedgerEntry.objects.filter(subject__in=withdrawn, action="plan.withdrawn", at__gte=year_ago.isoformat())
    to_come = tuple(entry for entry in planned if entry.last_day >= today)
    return ForwardPlan(
        to_come=to_come,
        on_agendas=_find_drafts_on_agendas(to_come),
        unrecorded=tuple(entry for entry in planned if entry.last_day < today),
        taken=tuple(taken.order_by("-decision__current__decided_on", "pk")),
        withdrawn=tuple(withdrawn[subject] for subject in entries.order_by("-seq").values_list("subject", flat=True)),
    )


def _find_drafts_on_agendas(to_come: tuple[PlannedDecision, ...]) -> tuple[AgendaItem, ...]:
    """Return the public items that put a draft before a coming meeting, unless an entry already announces them."""
    items = AgendaItem.objects.listed().filter(
        meeting__state=MeetingState.PUBLISHED,
        meeting__starts_at__date__gte=timezone.localdate(),
        submission__state=SubmissionState.PUBLISHED,
    )
    public = items.exclude(access__in=CLOSED).annotate(document_id=F("submission__passage__edition__document"))
    ordered = public.select_related("meeting__body").order_by("meeting__starts_at", "number")
    return tuple(item for item in ordered if not any(_announces(entry, item, item.document_id) for entry in to_come))


def _announces(entry: PlannedDecision, item: AgendaItem, document_id: int) -> bool:
    if entry.body_id != item.meeting.body_id:
        return False
    return entry.document_id == document_id or entry.title.casefold() == item.display_title.casefold()
