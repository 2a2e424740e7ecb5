"""The rows of the Waiting times page, which guides and search also show."""

from dataclasses import dataclass
from datetime import date
from uuid import UUID

from django.db.models import Q

from localoffer.listings.loading import load_with_content
from localoffer.listings.presenters.text import paragraphs
from localoffer.listings.presenters.waits import WaitText
from localoffer.listings.presenters.wording import describe_ages, describe_referral
from localoffer.listings.selectors import get_clinical_services, get_waiting_time_services, has_clinical_name
from localoffer.models import Service
from localoffer.models.services.availability import Availability, get_availability
from localoffer.privacy.masking import masked
from signpost import settable_clock
from signpost.caching.lookups import cache_until_changed

_ASSESSMENTS = "Assessments and therapies"
_HEALTH = "Other health services"
_OTHER = "Other support"


@dataclass(frozen=True, slots=True, eq=False)
class Wait:
    """One row of the table. `service` is masked, and has its organisation and terms."""

    service: Service
    is_clinical: bool
    availability: Availability

    @property
    def text(self) -> WaitText:
        return WaitText(self.availability)

    @property
    def may_have_wait(self) -> bool:
        """Whether the service has given a wait, or a note that may be one."""
        return self.availability.must_wait or bool(self.availability.note)

    @property
    def group(self) -> str:
        if has_clinical_name(self.service):
            return _ASSESSMENTS
        return _HEALTH if self.is_clinical else _OTHER

    @property
    def ages(self) -> str:
        return describe_ages(self.service)

    @property
    def referral(self) -> str:
        if self.service.referral:
            return describe_referral(self.service)
        return next(iter(paragraphs(self.service.application_process)), "Ask the service how to be referred.")

    @property
    def meanwhile(self) -> str:
        """The service's own advice. Only someone who may have to wait is told to ask for some."""
        if self.service.waiting_meanwhile or self.availability.has_no_wait:
            return self.service.waiting_meanwhile
        return "Ask the service what help you can get now."


def get_waits(only: tuple[UUID, ...] | None = None) -> list[Wait]:
    """Return the rows of the table by name: all of them, or those of the listings that an editor chose."""
    return _load_waits(only, settable_clock.today())


@cache_until_changed
def _load_waits(only: tuple[UUID, ...] | None, today: date) -> list[Wait]:
    is_wanted = Q() if only is None else Q(pk__in=only)
    clinical_ids = set(get_clinical_services().filter(is_wanted).values_list("pk", flat=True))
    # Masking needs every part of a listing, and few have anything to mask.
    listed = get_waiting_time_services().filter(is_wanted)
    confidential = Service.objects.needing_masking().values("pk")
    plain = listed.exclude(pk__in=confidential).select_related("organization")
    services = list(plain.prefetch_related("terms__term__vocabulary"))
    services += map(masked, load_with_content(listed.filter(pk__in=confidential)))
    waits = [Wait(service, service.pk in clinical_ids, get_availability(service, today)) for service in services]
    return sorted(waits, key=lambda wait: (wait.service.name.casefold(), wait.service.pk))


def group_waits(waits: list[Wait]) -> dict[str, list[Wait]]:
    """Return the rows by heading, starting with assessments and therapies."""
    groups = {heading: [wait for wait in waits if wait.group == heading] for heading in (_ASSESSMENTS, _HEALTH, _OTHER)}
    return {heading: rows for heading, rows in groups.items() if rows}
