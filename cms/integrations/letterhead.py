"""Supply the letterhead for documents: the council's name, logo, contact and Word template, and any demo notice."""

from django.http import HttpRequest

from cms.models import SiteSettings
from signpost.exports.letterhead import Letterhead, register


def register_site() -> None:
    register(_get_letterhead)


def _get_letterhead(request: HttpRequest | None) -> Letterhead:
    site = SiteSettings.for_request(request) if request else SiteSettings.for_default_site()
    mark = site.demo_banner_text if site.demonstration else ""
    template = site.word_template.path if site.word_template else ""
    site.fill_main_contact()
    contact = " or ".join(filter(None, (site.contact_email, site.contact_phone)))
    return Letterhead(_get_name(site), mark, template, _read_logo(site), contact)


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
