"""Supply the letterhead for documents: the site's name and Word template, and the demo notice on a demo site."""

from django.http import HttpRequest

from cms.models import SiteSettings
from signpost.exports.letterhead import Letterhead, register


def register_site() -> None:
    register(_get_letterhead)


def _get_letterhead(request: HttpRequest | None) -> Letterhead:
    site = SiteSettings.for_request(request) if request else SiteSettings.for_default_site()
    mark = site.demo_banner_text if site.demonstration else ""
    # The default site name does not say which council a paper is from.
    defaults = SiteSettings()
    uses_council_name = site.site_name == defaults.site_name and site.council_name != defaults.council_name
    name = site.council_name if uses_council_name else site.site_name
    return Letterhead(name, mark, site.word_template.path if site.word_template else "")
