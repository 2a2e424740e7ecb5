"""The words for a listing's wait, on every page and in every file that shows it."""

from dataclasses import dataclass
from datetime import date

from django.template.defaultfilters import pluralize
from django.utils.text import capfirst

from localoffer.lib.values.waits import WAITING_LIST_TEXT, mentions_length
from localoffer.models import Kind, Service, Tier
from localoffer.models.services.availability import Availability, get_availability
from signpost.dates import format_date

WEEKS_IN_YEAR = 52
MAX_WAIT_IN_WEEKS = 8
MAX_WAIT_IN_MONTHS = 23
_LABEL = "Waiting list: "


@dataclass(frozen=True, slots=True)
class WaitText:
    """A wait in words. `headline` and `note` are empty if there is nothing to say."""

    availability: Availability

    @property
    def headline(self) -> str:
        """The wait without its date, such as "Waiting list: about 2 years"."""
        return _describe(self.availability, format_weeks(self.availability.weeks or 0))

    @property
    def month(self) -> str:
        """When the wait was checked. It is empty once that is out of date, because the words then say when."""
        as_of = self.availability.as_of
        return f"{as_of:%b %Y}" if as_of and not self.availability.expired else ""

    @property
    def summary(self) -> str:
        """The wait on one line, such as "Waiting list: about 2 years (Nov 2026)"."""
        return f"{self.headline} ({self.month})" if self.headline and self.month else self.headline

    @property
    def for_card(self) -> str:
        """The summary, with a note that makes an exception to "no wait"."""
        if self.availability.has_no_wait and mentions_length(self.note):
            return f"{self.summary}. {self.note}"
        return self.summary

    @property
    def note(self) -> str:
        expired = self.availability.expired
        if expired and expired.note:
            return f"Last checked {expired.as_of:%b %Y}: {expired.note}"
        return self.availability.note

    @property
    def answer(self) -> str:
        """The wait for a place that is already labelled "Wait". It is empty only if the note is the answer."""
        if self.headline:
            return str(capfirst(self.headline.removeprefix(_LABEL)))
        if self.availability.expired:
            return "Our information is out of date. Ask the service about the wait."
        return "" if self.note else "We do not know the wait. Ask the service."

    @property
    def last_answer(self) -> str:
        """The summary as it was before it went out of date, for whoever checks the listing."""
        return WaitText(self.availability.expired or self.availability).summary

    @property
    def for_feed(self) -> str:
        """The note and the unrounded wait, for an API client that reads only text."""
        wait = self.availability
        if wait.words and not wait.is_full:
            return wait.text  # No other field has this wait, so it is given as an import can read it.
        line = _describe(wait, _count_weeks(wait.weeks or 0))
        if line and wait.as_of and not wait.expired:
            line += f" (as of {format_date(wait.as_of)})"
        return "\n".join(filter(None, (wait.words, self.note, line)))


def present_wait(service: Service, on: date | None = None) -> WaitText:
    """Return a listing's wait for its card or page. Advice that is open to anyone has no spaces to offer."""
    availability = get_availability(service, on) if on else service.availability
    is_advice = service.kind == Kind.HELPLINE or (service.kind == Kind.SERVICE and service.tier == Tier.UNIVERSAL)
    if is_advice and availability.has_no_wait and availability.weeks is None:
        availability = Availability(note=availability.note, as_of=availability.as_of)
    return WaitText(availability)


def format_weeks(weeks: int) -> str:
    """Round a wait to the unit that people would use: "6 weeks", "3 months", "2 and a half years"."""
    if weeks <= MAX_WAIT_IN_WEEKS:
        return _count_weeks(weeks)
    months = round(weeks * 12 / WEEKS_IN_YEAR)
    if months <= MAX_WAIT_IN_MONTHS:
        return "1 year" if months == 12 else f"{months} months"
    years, half = divmod(round(months / 6), 2)
    return f"{years}{' and a half' if half else ''} years"


def _count_weeks(weeks: int) -> str:
    return f"{weeks} week{pluralize(weeks)}"


def _describe(wait: Availability, length: str) -> str:
    if wait.expired:
        return _describe_expired(wait.expired)
    if wait.weeks:
        return f"Full, with a wait of about {length}" if wait.is_full else f"{_LABEL}about {length}"
    if wait.words == WAITING_LIST_TEXT:
        return "Full, with a waiting list" if wait.is_full else "There is a waiting list"
    if wait.words:
        words = wait.words.rstrip(".")
        labelled = words if "wait" in words.casefold() else f"{_LABEL}{words[0].lower()}{words[1:]}"
        return f"Currently full. {capfirst(labelled)}" if wait.is_full else str(capfirst(labelled))
    if wait.is_full:
        return "Currently full"
    if wait.weeks == 0:
        return "No wait"
    return "Spaces available" if wait.is_open else ""


def _describe_expired(wait: Availability) -> str:
    """Warn of an old "full" or wait, because saying nothing could send a family on a wasted trip."""
    if wait.is_full:
        return f"Was full in {wait.as_of:%b %Y}: ask about spaces"
    if wait.has_waiting_list:
        return f"Had a waiting list in {wait.as_of:%b %Y}: ask about the wait"
    return ""
