"""Retention periods for each class of record, and the rows that are due for disposal.

The defaults are periods that councils commonly use. The council confirms the authority for each, and its data
protection officer can change them. Minutes and decisions, including published names, are kept permanently (Local
Government Act 1972, sections 100C and 228). Nothing is disposed of automatically.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import Max, Model, OuterRef, QuerySet, Subquery
from django.utils import timezone

from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.serializers import subject_of
from governance.models import (
    Apology,
    Attendance,
    ConfirmationLink,
    Erasure,
    ErasureRequest,
    Membership,
    Minutes,
    Paper,
    Person,
    RetentionRule,
)
from governance.models.documents import Edition
from governance.privacy.erasure import blockers as erasure_blockers
from governance.states import EditionState
from signpost.dates import months_after
from signpost.errors import ErrorDetail

TO_BE_CONFIRMED = "To be confirmed by the council"


@dataclass(frozen=True, slots=True)
class RecordClass:
    """A class of record: its default retention in months (None is permanent), its rows, and the date it runs from."""

    code: str
    name: str
    months: int | None
    rows: Callable[[], QuerySet]
    runs_from: str


_ABANDONED = (EditionState.WITHDRAWN, EditionState.DISCARDED)


def _withdrawn_at() -> Subquery:
    """Return the withdrawal time from the edition's history, since an unsubmitted draft has no approval round."""
    lines = Edition.history.model._base_manager.filter(id=OuterRef("pk"), state__in=_ABANDONED)
    return Subquery(lines.order_by("history_id").values("history_date")[:1])


def _people() -> QuerySet:
    """Return people annotated with the end date of their last seat."""
    return Person.objects.annotate(last=Max("memberships__valid_to"))


_BY_NAME = Membership.objects.filter(public_form=Membership.PublicForm.NAME).values("person")
CLASSES = (
    RecordClass("minutes", "Confirmed minutes", None, lambda: Minutes.objects.all(), "meeting__starts_at"),
    RecordClass(
        "background-papers",
        "Background papers",
        48,
        lambda: Paper.objects.filter(is_background=True),
        "meeting__starts_at",
    ),
    RecordClass(
        "private-papers",
        "Papers of items taken in private",
        72,
        lambda: Paper.objects.exclude(access="open"),
        "meeting__starts_at",
    ),
    RecordClass("apologies", "Apologies sent in advance", 72, lambda: Apology.objects.all(), "meeting__starts_at"),
    RecordClass("attendance", "Who attended", 72, lambda: Attendance.objects.all(), "meeting__starts_at"),
    RecordClass(
        "members", "Memberships that have ended", 72, lambda: Membership.objects.exclude(valid_to=None), "valid_to"
    ),
    RecordClass("links", "Confirmation links", 12, lambda: ConfirmationLink.objects.all(), "expires_at"),
    RecordClass(
        "withdrawn-editions",
        "Withdrawn drafts",
        24,
        # An edition that a body decided on is retained with the decision.
        lambda: (
            Edition._base_manager.filter(state__in=_ABANDONED)
            .exclude(passages__submissions__decisions__isnull=False)
            .annotate(withdrawn_at=_withdrawn_at())
        ),
        "withdrawn_at",
    ),
    RecordClass(
        "names",
        "Names of people without a post or seat",
        72,
        lambda: (
            _people()
            .filter(appointments=None)
            .exclude(name="")
            .exclude(memberships__valid_to=None)
            .exclude(pk__in=_BY_NAME)
        ),
        "last",
    ),
    RecordClass(
        "public-names",
        "Members’ published names",
        None,
        lambda: _people().filter(pk__in=_BY_NAME),
        "last",
    ),
)


@dataclass(frozen=True, slots=True)
class DueForDisposal:
    """A row whose retention period has ended, with its rule and the date it became due."""

    rule: RetentionRule
    row: Model
    since: date
    # Current blockers, such as a legal hold, and whether a request awaits the second officer.
    kept_because: tuple[str, ...] = ()
    waits: bool = False

    @property
    def retained_description(self) -> str:
        """A description of what remains after disposal."""
        if ledger_registry.get_policy(type(self.row)).erased_whole:
            return "only its reference, type, date and position in the audit trail."
        return (
            "its reference, dates, codes, type and hash. The text is removed here, but stays in minutes and decisions."
        )


def due_for_disposal(on: date | None = None) -> list[DueForDisposal]:
    """Return the rows due for disposal on a date, most overdue first."""
    on = on or timezone.localdate()
    rules = {rule.record_class: rule for rule in RetentionRule.objects.exclude(months=None)}
    disposed = set(Erasure.objects.values_list("request__subject", flat=True))
    requested = set(ErasureRequest.objects.filter(state="asked").values_list("subject", flat=True))
    lines = [
        line
        for record_class in CLASSES
        if record_class.code in rules
        for line in _due(record_class, rules[record_class.code], on, disposed, requested)
    ]
    return sorted(lines, key=lambda line: line.since)


def validate_disposal(row: Model) -> list[str]:
    """Return errors unless the row's retention period has ended."""
    today = timezone.localdate()
    rules = {rule.record_class: rule for rule in RetentionRule.objects.all()}
    kinds = [
        record_class
        for record_class in CLASSES
        if record_class.code in rules and record_class.rows().filter(pk=row.pk).model is type(row)
    ]
    matching = [record_class for record_class in kinds if record_class.rows().filter(pk=row.pk).exists()]
    if not matching:
        return [
            ErrorDetail("No retention rule covers this record, so it cannot be disposed of.", code="no_retention_rule")
        ]
    for record_class in matching:
        rule = rules[record_class.code]
        if rule.months is None:
            return [ErrorDetail(f"{rule.name} are kept permanently ({rule.authority}).", code="permanent_record")]
        start = _start(record_class.rows().get(pk=row.pk), record_class.runs_from)
        if start and months_after(start, rule.months) <= today:
            return []
    return [
        ErrorDetail(
            f"The retention period has not ended: {matching[0].name.lower()} are kept for "
            f"{rules[matching[0].code].months} months.",
            code="retention_not_ended",
        )
    ]


def _due(
    record_class: RecordClass, rule: RetentionRule, on: date, disposed: set[str], requested: set[str]
) -> list[DueForDisposal]:
    lines: list[DueForDisposal] = []
    for row, start in [(row, _start(row, record_class.runs_from)) for row in record_class.rows().select_related()]:
        if start and (since := months_after(start, rule.months or 0)) <= on:
            name = subject_of(row)
            if name not in disposed:
                blockers = (*erasure_blockers.legal_hold_errors(row), *erasure_blockers.still_needed_errors(row))
                lines.append(DueForDisposal(rule, row, since, blockers, name in requested))
    return lines


def _start(row: Model, runs_from: str) -> date | None:
    value = row
    for name in runs_from.split("__"):
        value = getattr(value, name)
    return timezone.localdate(value) if isinstance(value, datetime) else value  # type: ignore[return-value]
