"""How long each class of record is kept, and what is due for disposal by that. The months here are what councils
commonly keep; the authority of each is for the council to confirm, and its data protection officer changes them. Minutes
and decisions are kept for good (Local Government Act 1972, sections 100C and 228), with the names that the public reads in
them. Nothing is disposed of by itself."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import Max, Model, OuterRef, QuerySet, Subquery
from django.utils import timezone
from django.utils.formats import date_format

from governance.data_protection import erasure_scope
from governance.documents.review_dates import months_after
from governance.ledger import registry as ledger_registry
from governance.ledger.serializers import subject_of
from governance.models import (
    Attendance,
    ConfirmationLink,
    Erasure,
    ErasureRequest,
    LedgerEntry,
    Meeting,
    Membership,
    Minutes,
    Paper,
    Person,
    RetentionRule,
)
from governance.models.documents import Edition
from governance.states import EditionState
from signpost.errors import ErrorDetail

TO_BE_CONFIRMED = "To be confirmed by the council"


@dataclass(frozen=True, slots=True)
class RecordClass:
    """A class of record: how long it is kept unless the council says otherwise (None: for good), what is of it, and from
    which day the time runs."""

    code: str
    name: str
    months: int | None
    rows: Callable[[], QuerySet]
    runs_from: str


def _withdrawn_at() -> Subquery:
    """When an edition was given up: as its history has it, since a draft that was never submitted has no passage."""
    lines = Edition.history.model._base_manager.filter(id=OuterRef("pk"), state=EditionState.WITHDRAWN)
    return Subquery(lines.order_by("history_id").values("history_date")[:1])


def _people() -> QuerySet:
    """Each with the day on which their last seat ended."""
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
    RecordClass("attendance", "Who attended", 72, lambda: Attendance.objects.all(), "meeting__starts_at"),
    RecordClass(
        "members", "Memberships that have ended", 72, lambda: Membership.objects.exclude(valid_to=None), "valid_to"
    ),
    RecordClass("links", "Sign-off links", 12, lambda: ConfirmationLink.objects.all(), "expires_at"),
    RecordClass(
        "withdrawn-editions",
        "Withdrawn editions",
        24,
        # What a body decided on is kept with its decision.
        lambda: (
            Edition.objects.filter(state=EditionState.WITHDRAWN)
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
    """A row whose time is over: its class, the row, and since when."""

    rule: RetentionRule
    row: Model
    since: date
    # What stands against it now, such as a hold; and whether it was put forward and waits for the second officer.
    kept_because: tuple[str, ...] = ()
    waits: bool = False

    @property
    def what_stays(self) -> str:
        """What is left of it, in a sentence."""
        if ledger_registry.get_policy(type(self.row)).erased_whole:
            return "only its reference, type, date and position in the audit trail."
        return (
            "its reference, dates, codes, type and hash. The text is removed here, but stays in minutes and decisions."
        )


def due(on: date | None = None) -> list[DueForDisposal]:
    """What is due for disposal on a day, the longest due first."""
    on = on or timezone.localdate()
    rules = {rule.record_class: rule for rule in RetentionRule.objects.exclude(months=None)}
    found = [line for each in CLASSES if each.code in rules for line in _due(each, rules[each.code], on)]
    return sorted(found, key=lambda line: line.since)


def removed_attendance(meeting: Meeting) -> str:
    """That who came to the meeting was recorded, and some or all of it disposed of; empty when not."""
    erased = LedgerEntry.objects.filter(subject__in=Erasure.objects.values("subject"), action="attendance.erased")
    last = erased.filter(payload__canonical__contains=f'"meeting_id":{meeting.pk},').order_by("-seq").first()
    if last is None:
        return ""
    day = date_format(timezone.localtime(datetime.fromisoformat(last.at)), "j F Y")
    return f"The attendance record was removed on {day}, at the end of its retention period."


def refusals_to_dispose(row: Model, on: date | None = None) -> list[str]:
    """Why the row cannot be disposed of as one whose time is over."""
    on = on or timezone.localdate()
    rules = {rule.record_class: rule for rule in RetentionRule.objects.all()}
    kinds = [each for each in CLASSES if each.code in rules and each.rows().filter(pk=row.pk).model is type(row)]
    mine = [each for each in kinds if each.rows().filter(pk=row.pk).exists()]
    if not mine:
        return [
            ErrorDetail("No retention rule covers this record, so it cannot be disposed of.", code="no_retention_rule")
        ]
    for each in mine:
        rule = rules[each.code]
        if rule.months is None:
            return [ErrorDetail(f"{rule.name} are kept permanently ({rule.authority}).", code="permanent_record")]
        start = _start(each.rows().get(pk=row.pk), each.runs_from)
        if start and months_after(start, rule.months) <= on:
            return []
    return [
        ErrorDetail(
            f"The retention period has not ended: {mine[0].name.lower()} are kept for "
            f"{rules[mine[0].code].months} months.",
            code="retention_not_ended",
        )
    ]


def _due(each: RecordClass, rule: RetentionRule, on: date) -> list[DueForDisposal]:
    lines: list[DueForDisposal] = []
    disposed = set(Erasure.objects.values_list("request__subject", flat=True))
    asked = set(ErasureRequest.objects.filter(state="asked").values_list("subject", flat=True))
    for row, start in [(row, _start(row, each.runs_from)) for row in each.rows().select_related()]:
        if start and (since := months_after(start, rule.months or 0)) <= on:
            name = subject_of(row)
            if name not in disposed:
                against = (*erasure_scope.held_back(row), *erasure_scope.duties(row))
                lines.append(DueForDisposal(rule, row, since, against, name in asked))
    return lines


def _start(row: Model, runs_from: str) -> date | None:
    value = row
    for name in runs_from.split("__"):
        value = getattr(value, name)
    return timezone.localdate(value) if isinstance(value, datetime) else value  # type: ignore[return-value]
