"""Packs for print: the public listings about a need or a topic, for an age, in an area, on one page without links to follow; for
people without the internet, and for who helps them (users, L9)."""

import re
from dataclasses import dataclass, replace
from datetime import date, timedelta
from urllib.parse import urlencode

from django.core.paginator import Paginator
from django.db.models import Q
from django.urls import reverse

from localoffer.listings.freshness import load_rules
from localoffer.models import PaperRequest, Reach, Service
from localoffer.privacy.masking import masked
from localoffer.search.presenters import Step
from localoffer.shortlist.presenters import Saved, saved

MOST = 60
DAYS_KEPT = 28


@dataclass(frozen=True, slots=True)
class Asked:
    """For whom a pack is: a need or a topic with all below it, an age, a postcode district; each may be left open. `part`
    is the number of a part of it; whatever else stands there is the first."""

    need: str = ""
    topic: str = ""
    age: int | None = None
    area: str = ""
    large: bool = False
    part: str = ""

    @property
    def href(self) -> str:
        given = {
            "need": self.need,
            "topic": self.topic,
            "age": self.age,
            "area": self.area,
            "large": "yes" if self.large else "",
            "part": self.part,
        }
        said = {name: value for name, value in given.items() if value not in ("", None)}
        return f"{reverse('localoffer:print-pack')}?{urlencode(said)}"


@dataclass(frozen=True, slots=True)
class Pack:
    """At most `MOST` listings by name, how many there are in all, and, where these are more, the parts to print."""

    saved: tuple[Saved, ...]
    count: int
    parts: tuple[Step, ...]


def pack(asked: Asked, *, today: date) -> Pack:
    """What `asked` finds on the day `today`. Who gives help everywhere is in the pack of every area."""
    found = Service.objects.published().not_over(today)
    for vocabulary, code in (("need", asked.need), ("topic", asked.topic)):
        if code:
            found = found.about(vocabulary, [code])
    if asked.age is not None:
        found = found.for_age(asked.age)
    if asked.area:
        here = Q(places__location__postal_code__iregex=rf"^\s*{re.escape(asked.area)}\s*([0-9][A-Za-z]{{2}})?\s*$")
        found = found.filter(here | Q(places=None) | ~Q(reach=Reach.PLACE))
    parts = Paginator(found.order_by("name", "pk").distinct().with_parts(), MOST)
    shown = parts.get_page(asked.part)
    held = load_rules()
    steps = (
        Step(
            f"{part.start_index()} to {part.end_index()}",
            replace(asked, part=str(part.number)).href,
            is_here=part.number == shown.number,
        )
        for part in parts
    )
    return Pack(
        saved=tuple(saved(masked(each), held, today) for each in shown),
        count=parts.count,
        parts=tuple(steps) if parts.num_pages > 1 else (),
    )


def asked_by(request: PaperRequest) -> Asked:
    """The pack that answers a request."""
    need = request.need.code if request.need else ""
    return Asked(need=need, age=request.age, area=request.area.upper(), large=request.large_print)


def forget_addresses(*, today: date) -> int:
    """Erases where things were sent, 28 days after; how many."""
    old = PaperRequest.objects.filter(sent_on__lte=today - timedelta(days=DAYS_KEPT)).exclude(send_to="")
    return old.update(send_to="")
