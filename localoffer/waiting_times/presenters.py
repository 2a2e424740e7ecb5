"""A service's wait, as the Waiting times page, guides and search all give it."""

from dataclasses import dataclass
from datetime import date
from enum import Enum, auto

from localoffer.listings.cards import format_weeks
from localoffer.listings.loading import load_with_parts
from localoffer.listings.presenters.text import paragraphs
from localoffer.listings.presenters.wording import choose_wording, describe_ages
from localoffer.models import Service
from localoffer.models.services.availability import is_too_old
from localoffer.privacy.masking import masked
from localoffer.waiting_times.selectors import get_clinical_services, get_waiting_time_services
from search.lib import dates
from signpost.caching.lookups import cache_until_changed


class State(Enum):
    WAIT = auto()
    NO_WAIT = auto()
    UNKNOWN = auto()


@dataclass(frozen=True, slots=True, eq=False)
class Wait:
    """One row of the table. `service` is masked."""

    service: Service
    is_clinical: bool
    state: State
    text: str
    checked_on: date | None

    @property
    def ages(self) -> str:
        return describe_ages(self.service)

    @property
    def referral(self) -> str:
        if self.service.referral:
            return choose_wording(self.service).referral
        return next(iter(paragraphs(self.service.application_process)), "Ask the service how to be referred.")

    @property
    def meanwhile(self) -> str:
        """The service's own advice. Only someone who may have to wait is told to ask for some."""
        if self.service.waiting_meanwhile or self.state == State.NO_WAIT:
            return self.service.waiting_meanwhile
        return "Ask the service what help you can get now."


def get_waits() -> list[Wait]:
    """Return every row of the table, by name."""
    return _load_waits(dates.today())


@cache_until_changed
def _load_waits(today: date) -> list[Wait]:
    clinical_ids = set(get_clinical_services().values_list("pk", flat=True))
    waits = []
    for service in map(masked, load_with_parts(get_waiting_time_services())):
        is_stated = service.waiting_open is not None or service.waiting_weeks is not None or service.wait_time
        checked_on = service.waiting_as_of
        if is_stated and not checked_on:
            checked_on = service.checked_on
        if not is_stated:
            state = State.UNKNOWN
            text = "We do not know the wait. Ask the service."
        elif is_too_old(checked_on, today):
            state = State.UNKNOWN
            text = "Our information is out of date. Ask the service about the wait."
        else:
            state, text = _describe_stated_wait(service)
        waits.append(Wait(service, service.pk in clinical_ids, state, text, checked_on))
    return sorted(waits, key=lambda wait: wait.service.name.casefold())


def _describe_stated_wait(service: Service) -> tuple[State, str]:
    is_full = service.waiting_open is False
    if service.waiting_weeks:
        lead = "Full, with a wait of about" if is_full else "About"
        return State.WAIT, f"{lead} {format_weeks(service.waiting_weeks)}"
    if is_full:
        return State.WAIT, "Currently full"
    if service.waiting_weeks == 0:
        return State.NO_WAIT, "No wait"
    if service.wait_time:
        return State.WAIT, service.wait_time
    return State.NO_WAIT, "Spaces available"
