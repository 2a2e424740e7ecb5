"""Notice periods before a decision, and the deadlines after it for call-in and for a response to scrutiny.

Notice is counted in clear days: neither the day of publication nor the day of the meeting counts."""

from calendar import monthrange
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from governance.lib.dates import ENGLAND, EVERY_DAY, Days
from signpost.errors import ErrorDetail

LONDON = ZoneInfo("Europe/London")

# SI 2012/2089, regulations 9(2) and 10(1)(c).
DAYS_FOR_A_KEY_DECISION = 28
DAYS_FOR_A_GENERAL_EXCEPTION = 5
# SI 2012/2089, regulation 5(4).
DAYS_FOR_A_SECOND_NOTICE = 5


@dataclass(frozen=True, slots=True)
class ClearDays:
    """How one body counts clear days. The law names no calendar; councils count working days for papers,
    since these must lie open at offices that are shut at weekends (R v Swansea City Council ex parte
    Elitestone, 1993). What is published at the `cut_off` hour or later, or on a day that does not count,
    counts as published on the next day that does."""

    days: Days = ENGLAND
    cut_off: time | None = None

    def day_of(self, published_at: datetime) -> date:
        """The day that counts as the day of publication, in London. Raises ValueError for a moment without
        its time zone."""
        if published_at.tzinfo is None:
            raise ValueError("The date and time must have a time zone.")
        local = published_at.astimezone(LONDON)
        late = self.cut_off is not None and local.time() >= self.cut_off
        return self.days.first_from(local.date() + timedelta(days=late))

    def given(self, published_at: datetime, meets_on: date) -> int:
        """How many clear days lie between publication and meeting."""
        return self.days.between(self.day_of(published_at), meets_on)

    def earliest(self, published_at: datetime, count: int) -> date:
        """The first day on which a meeting has had `count` clear days' notice."""
        published_on = self.day_of(published_at)
        return self.days.after(published_on, count) + timedelta(days=1) if count else published_on

    def latest(self, meets_on: date, count: int) -> date:
        """The last day on which to publish, before the cut-off, for `count` clear days before a meeting."""
        return self.days.before(meets_on, count + 1) if count else meets_on


# Nobody counts working days for these.
FOR_KEY_DECISIONS = ClearDays(EVERY_DAY)


@dataclass(frozen=True, slots=True)
class Publicity:
    """What was made public before an executive takes a key decision, and who agreed to less.

    `document_at`: when the document of regulation 9(1) was published. `exception_at`: when the notice of
    regulation 10(1)(b) was, and `chair_informed`, that the chair of scrutiny (or each member) was told.
    `urgency_agreed_by`: who agreed that the decision cannot be deferred, one of those in regulation 11(1)."""

    document_at: datetime | None = None
    exception_at: datetime | None = None
    chair_informed: bool = False
    urgency_agreed_by: str = ""


def refusals_of_key_decision(
    publicity: Publicity, *, decided_on: date, for_an_exception: ClearDays = ClearDays()
) -> list[str]:
    """Why a key decision may not be taken on that day. None stands in the way when one of the three roads
    of SI 2012/2089 is open: 28 clear days (regulation 9), the general exception (10), special urgency (11)."""
    if publicity.urgency_agreed_by.strip():
        return []
    reasons = _too_short(publicity.document_at, decided_on, DAYS_FOR_A_KEY_DECISION, FOR_KEY_DECISIONS)
    if reasons and publicity.exception_at:
        reasons = _too_short(publicity.exception_at, decided_on, DAYS_FOR_A_GENERAL_EXCEPTION, for_an_exception)
        if not publicity.chair_informed:
            reasons.append(
                ErrorDetail(
                    "The chair of scrutiny has not been informed of the general exception (regulation 10).",
                    code="scrutiny_chair_not_informed",
                )
            )
    return reasons


def _too_short(published_at: datetime | None, decided_on: date, needed: int, clear: ClearDays) -> list[str]:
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
            f"{first:%-d %B %Y}.",
            code="notice_too_short",
        )
    ]


# Section 9FE of the Local Government Act 2000.
MONTHS_TO_RESPOND = 2


@dataclass(frozen=True, slots=True)
class CallInWindow:
    """From the publication of a decision until it can no longer be called in; from then on it may be
    carried out. A request that comes at the very moment it closes is too late."""

    opens: datetime
    closes: datetime

    def is_open(self, at: datetime) -> bool:
        return self.opens <= at < self.closes


def call_in_window(
    published_at: datetime, *, days: int = 5, cut_off: time | None = None, working_days: Days = ENGLAND
) -> CallInWindow:
    """The time in which a decision can be called in: until the `cut_off` hour (without one: the end) of the
    working day number `days` after the day of its publication. What is published at the cut-off or later
    counts as published on the next working day. Each council's own rules say how many days and which hour
    (for example 4pm on the fifth working day); the law requires the power, section 9F(4) of the Local
    Government Act 2000. Raises ValueError for a moment without its time zone."""
    published_on = ClearDays(working_days, cut_off).day_of(published_at)
    last = working_days.after(published_on, days)
    end = datetime.combine(last, cut_off) if cut_off else datetime.combine(last + timedelta(days=1), time())
    return CallInWindow(opens=published_at, closes=end.replace(tzinfo=LONDON))


def response_due(received_on: date, *, months: int = MONTHS_TO_RESPOND) -> date:
    """The last day on which an authority or its executive answers scrutiny's report: within two months
    *beginning with* the day it was received (section 9FE of the Local Government Act 2000), so the day of
    receipt is the first. Ends on the day before the same date, or with a month that has no such date."""
    ahead = received_on.month - 1 + months
    year, month = received_on.year + ahead // 12, ahead % 12 + 1
    days_in_month = monthrange(year, month)[1]
    if received_on.day > days_in_month:
        return date(year, month, days_in_month)
    return date(year, month, received_on.day) - timedelta(days=1)
