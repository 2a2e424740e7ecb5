"""Notice periods before a decision, and the deadlines after it for call-in and for a response to scrutiny.

Notice is counted in clear days: neither the day of publication nor the day of the meeting counts."""

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from governance.rules.dates import ENGLAND, EVERY_DAY, Days
from signpost.dates import format_date, months_after
from signpost.errors import ErrorDetail

LONDON = ZoneInfo("Europe/London")

# SI 2012/2089, regulations 9(2) and 10(1)(c).
DAYS_FOR_A_KEY_DECISION = 28
DAYS_FOR_A_GENERAL_EXCEPTION = 5
# SI 2012/2089, regulation 5(4).
DAYS_FOR_A_SECOND_NOTICE = 5


@dataclass(frozen=True, slots=True)
class ClearDays:
    """A body's method of counting clear days.

    The law names no calendar. Councils count working days for papers, because these must be open to inspection at
    offices that close at weekends (R v Swansea City Council ex parte Elitestone, 1993). Anything published at or
    after `cut_off`, or on a day that does not count, is treated as published on the next day that does.
    """

    days: Days = ENGLAND
    cut_off: time | None = None

    def day_of(self, published_at: datetime) -> date:
        """Return the deemed publication date, in London time. Raise ValueError for a naive datetime."""
        if published_at.tzinfo is None:
            raise ValueError("The date and time must have a time zone.")
        local = published_at.astimezone(LONDON)
        late = self.cut_off is not None and local.time() >= self.cut_off
        return self.days.first_from(local.date() + timedelta(days=late))

    def given(self, published_at: datetime, meets_on: date) -> int:
        """Return the number of clear days between publication and the meeting."""
        return self.days.between(self.day_of(published_at), meets_on)

    def earliest(self, published_at: datetime, count: int) -> date:
        """Return the first meeting date that gives `count` clear days' notice."""
        published_on = self.day_of(published_at)
        return self.days.after(published_on, count) + timedelta(days=1) if count else published_on

    def latest(self, meets_on: date, count: int) -> date:
        """Return the last day to publish, before the cut-off, to give `count` clear days' notice."""
        return self.days.before(meets_on, count + 1) if count else meets_on


# Notice of key decisions is counted in calendar days.
FOR_KEY_DECISIONS = ClearDays(EVERY_DAY)


@dataclass(frozen=True, slots=True)
class Publicity:
    """The notice given of a key decision under SI 2012/2089.

    - `document_at`: when the regulation 9(1) document was published.
    - `exception_at`: when the regulation 10(1)(b) notice was published.
    - `chair_informed`: whether the chair of scrutiny (or each member) was informed.
    - `urgency_agreed_by`: who agreed under regulation 11(1) that the decision cannot be deferred.
    """

    document_at: datetime | None = None
    exception_at: datetime | None = None
    chair_informed: bool = False
    urgency_agreed_by: str = ""


def validate_key_decision_notice(publicity: Publicity, *, decided_on: date) -> list[str]:
    """Return errors unless the notice satisfies one of the procedures in SI 2012/2089.

    These are 28 clear days (regulation 9), the general exception (10) and special urgency (11).
    """
    if publicity.urgency_agreed_by.strip():
        return []
    errors = _validate_notice_length(publicity.document_at, decided_on, DAYS_FOR_A_KEY_DECISION, FOR_KEY_DECISIONS)
    if errors and publicity.exception_at:
        errors = _validate_notice_length(publicity.exception_at, decided_on, DAYS_FOR_A_GENERAL_EXCEPTION, ClearDays())
        if not publicity.chair_informed:
            errors.append(
                ErrorDetail(
                    "The chair of scrutiny has not been informed of the general exception (regulation 10).",
                    code="scrutiny_chair_not_informed",
                )
            )
    return errors


def _validate_notice_length(
    published_at: datetime | None, decided_on: date, needed: int, clear: ClearDays
) -> list[str]:
    if published_at is None:
        return [
            ErrorDetail(
                f"No notice of this key decision was published. It needs {needed} clear days’ notice (regulation 9).",
                code="no_notice",
            )
        ]
    given = clear.given(published_at, decided_on)
    if given >= needed:
        return []
    first = clear.earliest(published_at, needed)
    return [
        ErrorDetail(
            f"Only {given} clear days’ notice was given and {needed} are needed. The earliest date is "
            f"{format_date(first)}.",
            code="notice_too_short",
        )
    ]


# Section 9FE of the Local Government Act 2000.
MONTHS_TO_RESPOND = 2


@dataclass(frozen=True, slots=True)
class CallInWindow:
    """The call-in period, from publication until the decision may be implemented. The closing time is exclusive."""

    opens: datetime
    closes: datetime

    @property
    def stated_deadline(self) -> datetime:
        """The local closing time to show. The end of a day is 11:59pm, because midnight could mean either end."""
        closes = self.closes.astimezone(LONDON)
        if closes.time() == time.min:
            return closes - timedelta(minutes=1)
        return closes

    def is_open(self, at: datetime) -> bool:
        return self.opens <= at < self.closes


def call_in_window(published_at: datetime, *, days: int = 5, cut_off: time | None = None) -> CallInWindow:
    """Return the call-in period for a decision.

    It ends `days` working days after publication, at `cut_off` or else at the end of the day. Publication at or
    after the cut-off counts as the next working day. Section 9F(4) of the Local Government Act 2000 requires the
    power, and each council sets the period (for example 4pm on the fifth working day). Raise ValueError for a naive
    datetime.
    """
    published_on = ClearDays(ENGLAND, cut_off).day_of(published_at)
    last = ENGLAND.after(published_on, days)
    end = datetime.combine(last, cut_off) if cut_off else datetime.combine(last + timedelta(days=1), time())
    return CallInWindow(opens=published_at, closes=end.replace(tzinfo=LONDON))


def response_due(received_on: date) -> date:
    """Return the deadline for an authority or its executive to respond to a scrutiny report.

    Section 9FE of the Local Government Act 2000 allows two months *beginning with* the day of receipt. The period
    ends the day before the corresponding date, or on the last day of a month that has no such date.
    """
    corresponding = months_after(received_on, MONTHS_TO_RESPOND)
    if corresponding.day < received_on.day:
        return corresponding
    return corresponding - timedelta(days=1)
