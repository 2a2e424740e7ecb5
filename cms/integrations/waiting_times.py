"""Join the Local Offer's waiting times to a meeting's brief, the indicators and the rules for publishing a guide."""

from datetime import date

from django.contrib.auth.base_user import AbstractBaseUser
from django.urls import reverse
from django.utils import timezone

from cms.starter.actions import change_page
from governance.indicators.defaults import EHC_PLANS_WITHIN_20_WEEKS
from governance.indicators.selectors import get_series
from governance.models import Indicator
from governance.overview.brief.waits import ServiceWait
from governance.ui.public.cache import cache_as_public
from localoffer.lib.values.waits import count_stated_weeks
from localoffer.listings.presenters.waits import WaitText
from localoffer.listings.selectors import has_clinical_name
from localoffer.models import GuidePage, GuideService, Service
from localoffer.waiting_times import suggestions, timeliness
from localoffer.waiting_times.presenters import get_waits
from localoffer.waiting_times.timeliness import Timeliness


def register() -> None:
    timeliness.register(lambda: _load_timeliness(timezone.localdate()))
    suggestions.register(_link_services)


def list_service_waits() -> list[ServiceWait]:
    """Include a wait that is out of date, so that a long one cannot leave the brief by going unchecked."""
    waits = []
    for row in get_waits():
        stated = row.availability.expired or row.availability
        weeks = stated.weeks or count_stated_weeks(stated.words)
        if weeks and has_clinical_name(row.service):
            wait = ServiceWait(
                service=row.service.name,
                url=row.service.get_absolute_url(),
                weeks=weeks,
                text=WaitText(stated).answer,
                as_of=stated.as_of,
                is_out_of_date=row.availability.is_out_of_date,
            )
            waits.append(wait)
    return waits


@cache_as_public
def _load_timeliness(today: date) -> Timeliness | None:
    """Return the latest public figure on the 20-week limit for EHC plans, or None if there is none."""
    indicator = Indicator.objects.public().filter(slug=EHC_PLANS_WITHIN_20_WEEKS).first()
    council = get_series(indicator).council if indicator else None
    if council is None:
        return None
    for point in reversed(council.points):
        if point.value is not None:
            url = reverse("governance:indicator", args=[EHC_PLANS_WITHIN_20_WEEKS])
            return Timeliness(point.marked_text, point.period.label, url)
    return None


def _link_services(guide: GuidePage, services: list[Service], by: AbstractBaseUser) -> None:
    def add_services(draft: GuidePage) -> None:
        links = list(draft.key_services.all())
        for service in services:
            links.append(GuideService(service=service, sort_order=len(links)))
        draft.key_services = links

    change_page(guide, add_services, by=by)
