"""Adapters for governance records, plans and indicators."""

from base64 import b64encode
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from dateutil.relativedelta import relativedelta
from django.apps import apps
from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone

from governance.indicators import units
from governance.indicators.dfe import Extract
from governance.indicators.values import Unit, format_value, suppress
from governance.ledger.checkpoints import get_current_root
from governance.models import (
    Access,
    BoardReport,
    Body,
    Decision,
    Edition,
    InspectionCriterion,
    Meeting,
    PlanYear,
    Submission,
)
from governance.models.decisions.decision import NOT_STATED
from governance.models.submissions import OPEN_STATES
from governance.plan.progress import NO_UPDATE, STATUS_LABELS, ActionProgress, PriorityProgress
from governance.plan.selectors import actions_in, current_years, load_progress, plans_in_force
from governance.reports.selectors import reports
from governance.signals import record_changed
from governance.states import HAS_MET
from signpost.dates import AcademicYear, format_date


def date_in_words(day: date) -> str:
    """Accept the argument name that `governance.resolutions.in_words` had."""
    return format_date(day)


def register_listener(listener: Callable[[str, int], None]) -> None:
    """Call `listener(kind, pk)` for each `record_changed` signal. Registering a listener again has no effect."""

    def receiver(sender: Any, pk: int, **kwargs: Any) -> None:
        listener(sender if isinstance(sender, str) else sender._meta.model_name, pk)

    record_changed.connect(receiver, weak=False, dispatch_uid=listener)


def announce(kind: str, pk: int) -> None:
    """Send `record_changed` for the governance model named `kind`. Any other kind is sent as a string."""
    models = {model._meta.model_name: model for model in apps.get_app_config("governance").get_models()}
    record_changed.send(sender=models.get(kind, kind), pk=pk)


def next_review(edition: Edition) -> date | None:
    """Return the review date from the document's review cycle, or None if there is no cycle or effective date."""
    months = edition.document.review_months
    if not months or edition.effective_on is None:
        return None
    return edition.effective_on + relativedelta(months=months)


def when_decided(decision: Decision) -> str:
    """Return "on 4 June 2024", "in June 2024" or "(date not recorded)"."""
    if decision.decided_on:
        return f"on {format_date(decision.decided_on)}"
    return "(date not recorded)" if decision.date_stated in ("", NOT_STATED) else f"in {decision.date_stated}"


def previous_report_date(report: BoardReport, as_at: date) -> date | None:
    """Return the date of the body's previous highlight report or, if it has had none, of its previous meeting."""
    earlier = reports().filter(kind=report.kind, body=report.body_id, as_at__lt=as_at).exclude(pk=report.pk)
    if previous := earlier.first():
        return previous.as_at
    meeting = Meeting.objects.filter(body=report.body_id, state__in=HAS_MET, starts_at__date__lt=as_at).first()
    return timezone.localdate(meeting.starts_at) if meeting else None


@dataclass(frozen=True, slots=True)
class StatusChange:
    """An action whose status differs between two dates."""

    progress: ActionProgress
    previous_status: str

    @property
    def previous_label(self) -> str:
        return STATUS_LABELS[self.previous_status]


def status_changes(plan: Iterable[PriorityProgress], since: date) -> list[StatusChange]:
    """Return the actions whose reported status has changed after `since`."""
    changes = []
    for priority in plan:
        for progress in priority.actions:
            earlier = (update.status for update in progress.updates if update.dated <= since)
            previous = next(earlier, NO_UPDATE)
            if previous != progress.reported_status:
                changes.append(StatusChange(progress, previous))
    return changes


def academic_year_of(day: date) -> int:
    return AcademicYear.containing(day).begins


def format_figure(figure: float, unit: str, *, public: bool = True) -> str:
    value = Decimal(str(figure))
    if not public:
        return format_value(value, unit)
    shown, symbol = suppress(value, "", unit)
    return format_value(shown, unit, symbol)


def guess_unit(self: Extract) -> str:
    return units.guess_unit(self) or Unit.NUMBER


def find_fullest_plan(years: list[PlanYear], day: date) -> PlanYear | None:
    """Return the running plan with the most actions. Return the main plan if they tie or none is running."""
    current = current_years(day, years=years)
    sizes = Counter(actions_in(current).values_list("priority__year", flat=True))
    return max(current, key=lambda year: sizes[year.pk], default=None)


def next_body(edition: Edition, as_at: date) -> Body | None:
    """Return the body to which the edition had been submitted in public, if it has yet to decide."""
    waiting = Submission.objects.filter(passage__edition=edition, state__in=OPEN_STATES, access=Access.OPEN)
    submission = waiting.filter(submitted_at__date__lte=as_at).first()
    return submission.body if submission else None


def list_unjudged_criteria(edition: Edition) -> QuerySet[InspectionCriterion]:
    judged = edition.judgements.filter(is_removed=False).values("criterion")
    return InspectionCriterion.objects.filter(is_removed=False).exclude(pk__in=judged)


def one_line_summary() -> str:
    """Return the ledger's name, size and root hash on one line.

    `governance/verify.py` accepts this line as typed. Raise InconsistentLedgerError if an entry is missing.
    """
    size, root = get_current_root()
    return f"{settings.CHECKPOINT_ORIGIN} {size} {b64encode(root).decode()}"


def updates_due() -> list[ActionProgress]:
    """Return the actions that are due an update today, in the approved plans that cover today."""
    years = [year for year in plans_in_force() if year.starts_on <= timezone.localdate() <= year.ends_on]
    current = actions_in(years).select_related("owner__user")
    return [progress for progress in load_progress(current, None) if progress.is_update_due]


def _count_carried(self: PriorityProgress) -> int:
    return sum(progress.counts_as_carried for progress in self.actions)


carried_count = property(_count_carried)


def is_ended_plan(edition: Edition) -> bool:
    """Return whether the edition is a plan whose last day has passed, which no review can extend."""
    return hasattr(edition, "plan_year") and edition.has_ended()
