"""All meetings of all bodies, as long as the record holds them: by board and year, in pages, the latest first."""

from collections.abc import Mapping
from dataclasses import dataclass

from django.core.paginator import Paginator
from django.utils.http import urlencode

from governance.models import Body, Meeting
from governance.public.presenters.decision_list import Choice

PAGE_SIZE = 30


@dataclass(frozen=True, slots=True)
class MeetingsPage:
    """One page of them, what was chosen, and what there is to choose from."""

    meetings: tuple[Meeting, ...]
    total: int
    page: int
    pages: int
    chosen: dict[str, str]
    bodies: tuple[Choice, ...]
    years: tuple[Choice, ...]

    def address_of(self, page: int) -> str:
        chosen = {name: value for name, value in self.chosen.items() if value}
        return "?" + urlencode(chosen | {"page": str(page)})


def page(params: Mapping[str, str]) -> MeetingsPage:
    """The page that `params` ask for. A board or a year without a meeting finds nothing; a page that does not exist is the
    nearest that does."""
    chosen = {name: params.get(name, "") for name in ("body", "year")}
    found = Meeting.objects.select_related("body").order_by("-starts_at", "-pk")
    met = Body.objects.filter(pk__in=found.order_by().values("body")).order_by("name")
    bodies = tuple(Choice(body.slug, body.name) for body in met)
    years = tuple(Choice(str(first.year), str(first.year)) for first in found.datetimes("starts_at", "year", "DESC"))
    if body := chosen["body"]:
        found = found.filter(body__slug=body) if body in {each.value for each in bodies} else found.none()
    if year := chosen["year"]:
        found = found.filter(starts_at__year=int(year)) if year in {each.value for each in years} else found.none()
    shown = Paginator(found, PAGE_SIZE).get_page(params.get("page", 1))
    return MeetingsPage(
        meetings=tuple(shown),
        total=shown.paginator.count,
        page=shown.number,
        pages=shown.paginator.num_pages,
        chosen=chosen,
        bodies=bodies,
        years=years,
    )
