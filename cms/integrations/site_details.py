"""Give the other apps the site's settings: its area, its letterhead and its main contact."""

from django.http import HttpRequest

from cms.models import SiteSettings
from governance.indicators.areas import Area, register_council
from localoffer.models import SharedContact
from search.areas import current
from signpost.caching.lookups import cache_until_changed
from signpost.exports import letterhead
from signpost.exports.letterhead import Letterhead


def register() -> None:
    register_council(_get_area)
    current.register_name(_get_area_name)
    letterhead.register(_get_letterhead)


def _get_area_name() -> str:
    return SiteSettings.get_or_blank().area_name


def _get_area() -> Area:
    site = SiteSettings.objects.filter(site__is_default_site=True).first()
    return Area(site.council_area_code, site.council_name) if site else Area("", "")


def _get_letterhead(request: HttpRequest | None) -> Letterhead:
    site = SiteSettings.for_request(request) if request else SiteSettings.for_default_site()
    mark = site.demo_banner_text if site.demonstration else ""
    template = site.word_template.path if site.word_template else ""
    site.fill_main_contact()
    contact = " or ".join(filter(None, (site.contact_email, site.contact_phone)))
    return Letterhead(_get_name(site), mark, template, _read_logo(site), contact, site.theme_colour)


def _get_name(site: SiteSettings) -> str:
    if site.council_name == SiteSettings().council_name:  # not entered yet
        return site.site_name
    return site.council_name


def _read_logo(site: SiteSettings) -> bytes:
    if site.logo is None:
        return b""
    try:
        with site.logo.get_rendition("max-720x200|format-png").open_file() as file:
            return bytes(file.read())
    except OSError:  # a lost logo must not stop the papers
        return b""


@cache_until_changed
def get_main_contact() -> SharedContact:
    """Return the fallback for a council team whose details are not entered."""
    site = SiteSettings.get_or_blank()
    site.fill_main_contact()
    return SharedContact(
        name=site.council_name,
        phone=site.contact_phone,
        hours=site.contact_hours,
        email=site.contact_email,
        address=site.contact_address,
    )
