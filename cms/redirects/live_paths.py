"""Tell whether this site has something at a path, without rendering it."""

from django.urls import Resolver404, resolve
from wagtail.models import Site

from localoffer.models import Service
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import get_page_tree
from signpost.pages.old_urls import get_path_key


def find_page_path(url: str, site: Site | None) -> str | None:
    """Return the path of the live page at `url`, ignoring case and an ending such as /index.html."""
    tree = get_page_tree()
    home = tree.by_pk.get(site.root_page_id) if site else None
    if home is None:
        return None
    path = f"{get_path_key(url)}/"
    node = tree.by_url_path.get(home.url_path + path.removeprefix("/"))
    return path if node and node.live else None


def is_live(path: str, site: Site | None) -> bool:
    """Return whether a page, a listing or a fixed screen such as search is at `path`, with or without a final slash."""
    if find_page_path(path, site):
        return True
    try:
        match = resolve(f"{path.removesuffix('/')}/")
    except Resolver404:
        return False
    if match.view_name == "localoffer:service":
        return match.kwargs["slug"] in _get_listing_slugs()
    return not (match.args or match.kwargs)


@cache_until_changed
def _get_listing_slugs() -> frozenset[str]:
    return frozenset(Service.objects.published().values_list("slug", flat=True))
