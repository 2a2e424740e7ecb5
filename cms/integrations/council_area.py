"""Tell the indicators and search which local authority the site belongs to."""

from cms.models import SiteSettings
from governance.indicators.areas import Area, register_council
from search.areas import current


def register() -> None:
    register_council(_get_area)
    current.register_name(_get_area_name)


def _get_area_name() -> str:
    return SiteSettings.objects.filter(site__is_default_site=True).values_list("area_name", flat=True).first() or ""


def _get_area() -> Area:
    site = SiteSettings.objects.filter(site__is_default_site=True).first()
    return Area(site.council_area_code, site.council_name) if site else Area("", "")
