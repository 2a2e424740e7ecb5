"""Apply the area options of `set_up`."""

from collections.abc import Callable, Sequence
from pathlib import Path

from django.db import transaction

from cms.models import SiteSettings
from search.areas import actions
from search.areas.place_names import read_place_names
from search.models import CouncilArea


@transaction.atomic
def configure_area(
    *,
    codes: Sequence[str] = (),
    name: str = "",
    places: Path | None = None,
    say: Callable[[str], None] = lambda line: None,
) -> None:
    """Set whichever of the area, its name and its place names are given. Raises ValidationError and changes nothing."""
    place_names = read_place_names(places, say=say) if places else None
    site = SiteSettings.for_default_site()
    has_default_name = site.site_name in (_build_site_name(""), _build_site_name(site.area_name))
    previous = CouncilArea.objects.first()
    if codes and actions.set_area(codes):
        current = CouncilArea.objects.get().codes
        if previous and not set(previous.codes) & set(current):
            site.area_name = site.council_area_code = ""
        # Indicators for a county use the county's own code, which its districts do not tell us.
        if not site.council_area_code and len(current) == 1 and not current[0].startswith("E07"):
            site.council_area_code = current[0]
    site.area_name = name.strip() or site.area_name
    if has_default_name:
        site.site_name = _build_site_name(site.area_name)
    site.clean_fields()
    site.save()
    if place_names is not None:
        actions.replace_place_names(place_names)


def _build_site_name(area_name: str) -> str:
    return f"{area_name} {SiteSettings().site_name}".strip()
