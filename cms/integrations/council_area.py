"""Tell the indicators which local authority the site belongs to."""

from cms.models import SiteSettings
from governance.indicators.areas import Area, register_council


def register() -> None:
    register_council(_get_area)


def _get_area() -> Area:
    site = SiteSettings.objects.filter(site__is_default_site=True).first()
    return Area(site.council_area_code, site.council_name) if site else Area("", "")
