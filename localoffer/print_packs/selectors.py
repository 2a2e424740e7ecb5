"""Print packs: public listings filtered by need, topic, age and area, on one self-contained page.

They are for people without internet access, and those who support them.
"""

import re
from dataclasses import dataclass, replace
from datetime import date, timedelta
from urllib.parse import urlencode

from django.core.paginator import Paginator
from django.db.models import Q
from django.urls import reverse

from localoffer.models import PaperRequest, Reach, Service
from localoffer.search.query_string import SearchLink
from localoffer.shortlist.presenters import SavedListing, load_saved_listings

MAX_LISTINGS = 60
ADDRESS_RETENTION_DAYS = 28


@dataclass(frozen=True, slots=True)
class PackFilters:
    """A pack's optional filters: need or topic (including child terms), age and postcode district.

    `part` is the page number. An invalid value selects the first page.
    """

    need: str = ""
    topic: str = ""
    age: int | None = None
    area: str = ""
    large: bool = False
    part: str = ""

    @property
    def href(self) -> str:
        values = {
            "need": self.need,
            "topic": self.topic,
            "age": self.age,
            "area": self.area,
            "large": "yes" if self.large else "",
            "part": self.part,
        }
        parameters = {name: value for name, value in values.items() if value not in ("", None)}
        return f"{reverse('localoffer:print-pack')}?{urlencode(parameters)}"


@dataclass(frozen=True, slots=True)
class Pack:
    """Up to `MAX_LISTINGS` listings in name order, the total count, and links to each part if there are several."""

    saved: tuple[SavedListing, ...]
    count: int
    parts: tuple[SearchLink, ...]


def build_pack(filters: PackFilters, *, today: date) -> Pack:
    """Return the pack as of `today`. Listings that are not tied to a place appear in every area's pack."""
    services = Service.objects.published().not_over(today)
    for vocabulary, code in (("need", filters.need), ("topic", filters.topic)):
        if code:
            services = services.about(vocabulary, [code])
    if filters.age is not None:
        services = services.for_age(filters.age)
    if filters.area:
        in_area = Q(places__location__postal_code__iregex=rf"^\s*{re.escape(filters.area)}\s*([0-9][A-Za-z]{{2}})?\s*$")
        services = services.filter(in_area | Q(places=None) | ~Q(reach=Reach.PLACE))
    parts = Paginator(services.order_by("name", "pk").distinct().values_list("pk", flat=True), MAX_LISTINGS)
    page = parts.get_page(filters.part)
    steps = (
        SearchLink(
            f"{part.start_index()} to {part.end_index()}",
            replace(filters, part=str(part.number)).href,
            is_here=part.number == page.number,
        )
        for part in parts
    )
    return Pack(
        saved=tuple(load_saved_listings(page, today).values()),
        count=parts.count,
        parts=tuple(steps) if parts.num_pages > 1 else (),
    )


def filters_for_request(request: PaperRequest) -> PackFilters:
    """Return the pack filters for a print request."""
    need = request.need.code if request.need else ""
    return PackFilters(need=need, age=request.age, area=request.area.upper(), large=request.large_print)


def erase_expired_addresses(*, today: date) -> int:
    """Erase postal addresses 28 days after the pack was sent. Return the number erased."""
    old = PaperRequest.objects.filter(sent_on__lte=today - timedelta(days=ADDRESS_RETENTION_DAYS)).exclude(send_to="")
    return old.update(send_to="")
