"""Replace Wagtail's site lookups, for which it has no hook, with cached ones.

Wagtail queries the site on every request. It also keeps the sites' root paths for an hour in the default cache, which
belongs to one process, so other workers would build URLs from an old host name or miss a new language.
"""

from copy import copy

from django.http import HttpRequest
from wagtail.models import Site
from wagtail.models.sites import SiteRootPath

from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import get_language_codes, get_page_tree

_find_site_by_host = Site._find_for_request


def install() -> None:
    Site._find_for_request = staticmethod(_find_site)
    Site.get_site_root_paths = staticmethod(_get_site_root_paths)


@cache_until_changed
def _get_sites() -> list[Site]:
    return list(Site.objects.order_by("-is_default_site", "hostname"))


def _find_site(request: HttpRequest) -> Site | None:
    sites = _get_sites()
    return copy(sites[0]) if len(sites) == 1 and sites[0].is_default_site else _find_site_by_host(request)


@cache_until_changed
def _get_site_root_paths() -> list[SiteRootPath]:
    """Return each site's home page in each language, most specific path first."""
    tree, language_codes = get_page_tree(), get_language_codes()
    roots = [(site, tree.by_pk[site.root_page_id]) for site in _get_sites() if site.root_page_id in tree.by_pk]
    return [
        SiteRootPath(site.pk, home.url_path, site.root_url, language_codes[home.locale_id])
        for site, root in sorted(roots, key=lambda pair: pair[1].url_path, reverse=True)
        for home in tree.get_translations(root)
    ]
