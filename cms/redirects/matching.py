"""Choose the redirect or listing for an old URL, and follow redirects to see where they end."""

from collections import defaultdict
from collections.abc import Iterable
from urllib.parse import parse_qsl, unquote
from uuid import UUID

from django.conf import settings
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Site

from localoffer.lib.old_urls import parse_old_url
from localoffer.models import Choice, PlanRow, PlanState, Service
from localoffer.models.services.merge import get_current_listing_id
from signpost.caching.lookups import cache_until_changed
from signpost.pages.old_urls import OldUrl, find_closest, get_path_key

# Browsers give up after this many redirects.
MAX_HOPS = 20

_Entry = tuple[OldUrl, Redirect]


def _decode_path(url: str) -> str:
    """Return a relative URL's path, with no percent-encoding or final slash."""
    return unquote(url.partition("?")[0]).removesuffix("/") or "/"


def find_redirect(url: str, site: Site | None, *, needs_query: bool = False) -> Redirect | None:
    """Return the redirect for a relative URL. With `needs_query`, a match on the path alone is not enough."""
    match = _load_redirects(site).find(url, needs_query=needs_query)
    # The cached instance is shared, so it must not load its page.
    return Redirect.objects.filter(pk=match.pk).first() if match else None


class RedirectMap:
    """Redirects held in memory, so that any spelling finds them and an import can check rows that are not saved yet."""

    def __init__(self, redirects: Iterable[Redirect]) -> None:
        self._by_path: dict[str, list[_Entry]] = defaultdict(list)
        for redirect in redirects:
            self._add(redirect)

    def add(self, old_url: str, link: str) -> None:
        self._add(Redirect(old_path=old_url, redirect_link=link))

    def _add(self, redirect: Redirect) -> None:
        old = OldUrl.parse(redirect.old_path)
        self._by_path[old.path].append((old, redirect))

    def _get_entries(self, url: str) -> list[_Entry]:
        return self._by_path.get(get_path_key(url), [])

    def find(self, url: str, *, needs_query: bool = False) -> Redirect | None:
        entries = self._get_entries(url)
        if needs_query:
            if not OldUrl.parse(url).has_query:
                return None
            entries = [(old, redirect) for old, redirect in entries if old.has_query]
        return _choose(url, entries)

    def covers_path(self, path: str) -> bool:
        """Return whether a path is redirected whatever its query string."""
        return any(not old.has_query for old, _ in self._get_entries(path))

    def find_loop(self, old_url: str, link: str) -> list[str]:
        """Return the URLs that a new redirect would send a visitor round, or [] if they would arrive somewhere."""
        new = (OldUrl.parse(old_url), Redirect(old_path=old_url, redirect_link=link))
        visited: list[str] = []
        while link not in visited and len(visited) < MAX_HOPS:
            visited.append(link)
            following = self._follow(link, new)
            # The middleware does not redirect a URL to itself.
            if following in ("", link):
                return []
            link = following
        return [*visited, link]

    def _follow(self, link: str, new: _Entry) -> str:
        url = link.removeprefix(settings.SITE_URL).partition("#")[0]
        redirect = _choose(url, [new, *self._get_entries(url)])
        return str(redirect.redirect_link) if redirect else ""


@cache_until_changed
def _load_redirects(site: Site | None) -> RedirectMap:
    return RedirectMap(Redirect.get_for_site(site).order_by("-pk"))


def _choose(url: str, entries: list[_Entry]) -> Redirect | None:
    """Among equally close redirects, prefer the same spelling, then one for this site only, then the first."""
    wanted = _allow_for_lost_capitals(OldUrl.parse(url), entries)
    destinations = [(old, redirect.redirect_page_id or redirect.redirect_link) for old, redirect in entries]
    closest = {old for old, _ in find_closest(wanted, destinations)}
    redirects = [redirect for old, redirect in entries if old in closest]
    return max(
        redirects,
        key=lambda redirect: (_compare_spelling(redirect.old_path, url), bool(redirect.site_id)),
        default=None,
    )


def _allow_for_lost_capitals(wanted: OldUrl, entries: list[_Entry]) -> OldUrl:
    """Lower the case of each value that is stored only in lower case, because some imported redirects lost their capitals."""
    spellings = defaultdict(set)
    for old, _ in entries:
        for name, value in old.parameters:
            spellings[name, value.lower()].add(value)
    parameters = set(wanted.parameters)
    for name, value in wanted.parameters:
        lowered = value.lower()
        if spellings[name, lowered] == {lowered}:
            parameters.add((name, lowered))
    return wanted._replace(parameters=frozenset(parameters))


def _compare_spelling(old_url: str, url: str) -> tuple[int, bool, bool]:
    old_path = _decode_path(old_url)
    path = _decode_path(url)
    shared = _parameters(old_url.lower()) & _parameters(url.lower())
    is_exact = old_path == path and _parameters(old_url) <= _parameters(url)
    return len(shared), old_path.lower() == path.lower(), is_exact


def _parameters(url: str) -> set[tuple[str, str]]:
    return set(parse_qsl(url.partition("?")[2], keep_blank_values=True))


def find_listing_url(url: str) -> str | None:
    """Return the URL of the one published listing that `url` used to show. Extra parameters are ignored."""
    wanted = parse_old_url(url)
    if wanted is None:
        return None
    candidates = _load_old_urls().get(wanted.path, [])
    if wanted.parameters and any(old.parameters for old, _ in candidates):
        # The query string chooses the page here, so a bare path must not answer for every unknown ID.
        candidates = [(old, pk) for old, pk in candidates if old.parameters]
    closest = [get_current_listing_id(pk) for _, pk in find_closest(wanted, candidates)]
    listings = list(Service.objects.published().filter(pk__in=closest)[:2])
    return listings[0].get_absolute_url() if len(listings) == 1 else None


@cache_until_changed
def _load_old_urls() -> dict[str, list[tuple[OldUrl, UUID]]]:
    by_path: dict[str, list[tuple[OldUrl, UUID]]] = {}
    for pk, urls in Service.objects.exclude(old_urls=[]).order_by().values_list("pk", "old_urls"):
        for old in filter(None, map(parse_old_url, urls)):
            by_path.setdefault(old.path, []).append((old, pk))
    owned = {old for candidates in by_path.values() for old, _ in candidates}
    for old, pk in _load_duplicate_urls().items():
        if old not in owned:
            by_path.setdefault(old.path, []).append((old, pk))
    return by_path


def _load_duplicate_urls() -> dict[OldUrl, UUID]:
    """Map the old URLs of the duplicates that imports skipped or linked to the listings that they repeat."""
    rows = PlanRow.objects.filter(plan__state=PlanState.APPLIED).exclude(choice=Choice.TAKE).probable_duplicates()
    originals: dict[UUID | None, UUID] = {}
    urls = {}
    for row in rows.only("service_id", "same_as", "duplicates", "facts"):
        closest = min(row.duplicates, key=lambda duplicate: len(duplicate.get("differs", ())))
        original = row.same_as or UUID(closest["id"])
        # The row that it repeats may have been skipped too.
        originals[row.service_id] = originals.get(original, original)
        for old in filter(None, map(parse_old_url, row.facts.get("old_urls", ()))):
            urls[old] = originals[row.service_id]
    return urls
