"""Choose the redirect for a URL, and follow redirects to see where they end."""

from collections import defaultdict
from collections.abc import Iterable
from urllib.parse import parse_qsl, unquote

from django.conf import settings
from wagtail.contrib.redirects.models import Redirect

# Browsers give up after this many redirects.
MAX_HOPS = 20


def decode_path(url: str) -> str:
    """Return a relative URL's path, with no percent-encoding or final slash."""
    return unquote(url.partition("?")[0]).removesuffix("/") or "/"


def score_match(old_url: str, url: str) -> tuple[int, bool] | None:
    """Return the number of shared parameters and whether the case is the same, or None if `url` does not match."""
    path = decode_path(url)
    # Django leaves a character encoded if it is not UTF-8, as in an old site's "caf%E9".
    if path.lower() not in (decode_path(old_url).lower(), old_url.partition("?")[0].lower()):
        return None
    wanted = _parameters(old_url.lower())
    if not wanted <= _parameters(url.lower()):
        return None
    is_same_case = decode_path(old_url) == path and _parameters(old_url) <= _parameters(url)
    return len(wanted), is_same_case


class RedirectMap:
    """Old URLs and their destinations, held in memory so that an import can check rows that are not saved yet."""

    def __init__(self, redirects: Iterable[Redirect]) -> None:
        self._by_path: dict[str, dict[str, str]] = defaultdict(dict)
        for redirect in redirects:
            self.add(redirect.old_path, redirect.redirect_link)

    def add(self, old_url: str, link: str) -> None:
        self._by_path[decode_path(old_url).lower()][old_url] = link

    def find_loop(self, old_url: str, link: str) -> list[str]:
        """Return the URLs that a new redirect would send a visitor round, or [] if they would arrive somewhere."""
        visited: list[str] = []
        while link not in visited and len(visited) < MAX_HOPS:
            visited.append(link)
            following = self._follow(link, {old_url: visited[0]})
            # The middleware does not redirect a URL to itself.
            if following in ("", link):
                return []
            link = following
        return [*visited, link]

    def _follow(self, link: str, new: dict[str, str]) -> str:
        url = link.removeprefix(settings.SITE_URL).partition("#")[0]
        candidates = self._by_path.get(decode_path(url).lower(), {}) | new
        matches = []
        for old_url, destination in candidates.items():
            if score := score_match(old_url, url):
                matches.append((score, destination))
        return max(matches)[1] if matches else ""


def _parameters(url: str) -> set[tuple[str, str]]:
    return set(parse_qsl(url.partition("?")[2], keep_blank_values=True))
