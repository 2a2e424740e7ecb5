"""Whose paper governance prints on: the site's own name, and on a demonstration its mark."""

from django.http import HttpRequest
from wagtail.models import Site

from cms.models import SiteSettings
from governance.exports.letterhead import Letterhead, register


def register_site() -> None:
    register(_of_site)


def _of_site(request: HttpRequest | None) -> Letterhead:
    site = (
        SiteSettings.for_request(request) if request else SiteSettings.for_site(Site.objects.get(is_default_site=True))
    )
    mark = site.demonstration_words if site.demonstration else ""
    return Letterhead(site.site_name, mark)
