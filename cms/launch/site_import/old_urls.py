"""Read the old site's structure from its URLs."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from hashlib import sha256
from urllib.parse import unquote, urlsplit

from cms.launch.site_import.sources.addresses import PAGE_SUFFIX, UNKNOWN_ORIGIN, get_key
from cms.models import OldPage
from signpost.exports.control_characters import strip_control_characters

MAX_TITLE_LENGTH = 255


def has_origin(url: str) -> bool:
    return not url.startswith(UNKNOWN_ORIGIN)


def hash_key(url: str, extra: str = "") -> str:
    """Capitals in the query are hashed in a second step, so that a stored key can gain them without its `extra`."""
    key = sha256(f"{get_key(url.lower())}{extra}".encode()).hexdigest()
    query = get_query(url)
    if query == get_query(url.lower()):
        return key
    return sha256(f"{key}{query}".encode()).hexdigest()


def clean_title(text: str) -> str:
    return " ".join(strip_control_characters(text).split())[:MAX_TITLE_LENGTH]


def format_url(url: str) -> str:
    """Return a URL for an editor to read, without any placeholder host."""
    return clean_title(url if has_origin(url) else urlsplit(url).path)


def get_query(url: str) -> str:
    """Return the query string without tracking parameters."""
    return get_key(url).partition("?")[2]


def get_segments(url: str) -> tuple[str, ...]:
    """Return ("send", "travel") for /send/travel/, /send/travel.html and /send/travel/Pages/default.aspx."""
    path = PAGE_SUFFIX.sub("", unquote(urlsplit(url).path).lower())
    segments = [segment for segment in path.split("/") if segment and segment != "pages"]
    if segments and segments[-1] in ("index", "default"):
        segments.pop()
    return tuple(segments)


def walk_tree(pages: Sequence[OldPage]) -> Iterator[tuple[OldPage, list[OldPage]]]:
    """Yield each page before its children, with its ancestors from the nearest. Siblings keep their order."""
    by_segments = {get_segments(page.url): page for page in pages if not get_query(page.url)}
    children: dict[OldPage | None, list[OldPage]] = defaultdict(list)
    for page in pages:
        children[_find_parent(page, by_segments)].append(page)

    def walk(parent: OldPage | None, ancestors: list[OldPage]) -> Iterator[tuple[OldPage, list[OldPage]]]:
        for child in children[parent]:
            yield child, ancestors
            yield from walk(child, [child, *ancestors])

    return walk(None, [])


def _find_parent(page: OldPage, by_segments: dict[tuple[str, ...], OldPage]) -> OldPage | None:
    segments = get_segments(page.url)
    for length in range(len(segments), -1, -1):
        if length == len(segments) and not get_query(page.url):
            continue
        if parent := by_segments.get(segments[:length]):
            return parent
    return None
