"""Count requests for missing paths, in a table of limited size. A path that may be private is left out."""

import re
from collections import Counter

from django.db.models import F
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Site

from cms.models import MissingPath, NewsIndexPage
from cms.models.operations import MAX_PATH_LENGTH
from cms.redirects.live_paths import is_live
from cms.redirects.matching import RedirectMap, find_listing_url
from localoffer.lib.personal_data import find_personal_data
from signpost.background.counts import CountBuffer
from signpost.caching.page_tree import get_page_tree
from signpost.pages.old_urls import INDEX_SCRIPT, SESSION_ID, get_path_key
from signpost.reserved_urls import is_reserved

# Any other mark, such as ? = @ or %, suggests that a query string or an email address has ended up in the path.
PLAIN_PATH = re.compile(r"(?:/[\w .,'‘’()\[\]&+~!£–-]+)+/?")
NOT_CONTENT = re.compile(
    r"""
    ^/(?:admin|account|api|static|_util)(?:/|$)
    # Parts of a page, which browsers ask for by themselves.
    | \.(?:css|js|map|json|xml|ico|png|jpe?g|gif|svg|webp|avif|woff2?|ttf|eot|webmanifest)$
    # The usual guesses of vulnerability scanners.
    | /\. | /wp-(?!content/uploads/) | /(?:xmlrpc|phpmyadmin|phpinfo) | \.(?:env|sql|bak|ini|ya?ml)$
    """,
    re.IGNORECASE | re.VERBOSE,
)
# Matched anywhere, because an email program can damage either end of a link.
PRIVATE_LINK = re.compile(
    r"(?:offer/comments|confirm-listings|still-right|providers/sign-in|your-comment|say/review|updates/send"
    r"|reset/key|confirm-email|password_reset|weekly-email)\W*\w",
    re.IGNORECASE,
)
OWN_DOCUMENT = re.compile(r"/documents/\d+/")
SEARCH_TEXT = re.compile(r"(?<!re)search(?:[-_]?results?)?(?:\.\w+)?[/ &+].", re.IGNORECASE)
FILE_EXTENSION = re.compile(r"\.[A-Za-z]{3,5}$")

HEX_KEY = re.compile(r"[0-9a-f]{16}|[0-9a-f]{4}-[0-9a-f]{12}", re.IGNORECASE)
LONG_NAME = re.compile(r"[\w-]{16,}")
CHANGE_OF_CHARACTER_TYPE = re.compile(r"[a-z](?=[A-Z])|[A-Za-z](?=\d)|\d(?=[A-Za-z])")
# The table has two parts, so that a crawler's new paths cannot push out popular ones, and a new path always has room.
MAX_POPULAR = 500
MAX_NEWEST = 500


def _save_counts(counts: Counter[str]) -> None:
    """Add each count to the row for any spelling of its path."""
    first_spellings = {_get_row_key(path): path for path in MissingPath.objects.values_list("path", flat=True)}
    stored = set(first_spellings.values())
    # The address of a news item that has gone can hold a name that has been erased.
    news_paths = tuple(index.get_path() for index in get_page_tree().get_public(NewsIndexPage))
    totals: Counter[str] = Counter()
    for path, count in counts.items():
        if path.startswith(news_paths):
            continue
        totals[first_spellings.setdefault(_get_row_key(path), path)] += count
    new = [path for path, _ in totals.most_common() if path not in stored][:MAX_NEWEST]
    MissingPath.objects.bulk_create([MissingPath(path=path, count=0) for path in new], ignore_conflicts=True)
    for path in sorted(stored.intersection(totals).union(new)):
        MissingPath.objects.filter(path=path).update(count=F("count") + totals[path])
    _delete_surplus()


_requests = CountBuffer(_save_counts)


def count_request(path: str) -> None:
    """Count a request for a decoded path. The count is saved in the background."""
    path = SESSION_ID.sub("", path)
    if can_store(path):
        _requests.add(path)


def delete_fixed_paths(site: Site | None) -> None:
    """Delete the paths that have since gained a redirect, a page or a listing."""
    redirects = RedirectMap(Redirect.get_for_site(site).exclude(redirect_page__live=False))
    fixed = []
    for pk, path in MissingPath.objects.values_list("pk", "path"):
        # A page does not answer for /index.php?id=12, which is listed as /index.php.
        has_page = is_live(path, site) and not INDEX_SCRIPT.search(path)
        if has_page or redirects.covers_path(path) or find_listing_url(path):
            fixed.append(pk)
    if fixed:
        MissingPath.objects.filter(pk__in=fixed).delete()


def _get_row_key(path: str) -> tuple[str, bool]:
    """An index script is listed apart from its folder, because its query string may have chosen another page."""
    return get_path_key(path), bool(INDEX_SCRIPT.search(path))


def _delete_surplus() -> None:
    popular = MissingPath.objects.values("pk")[:MAX_POPULAR]
    others = MissingPath.objects.exclude(pk__in=popular).order_by("-pk")
    MissingPath.objects.filter(pk__in=others.values("pk")[MAX_NEWEST:]).delete()


def can_store(path: str) -> bool:
    """Return whether a decoded path could be redirected, and shows no sign of holding anything private."""
    if len(path) > MAX_PATH_LENGTH or not PLAIN_PATH.fullmatch(path):
        return False
    # These can hold the name of a record or file that has been erased.
    if is_reserved(path) or OWN_DOCUMENT.match(path):
        return False
    if NOT_CONTENT.search(path):
        return False
    return not (_has_token(path) or _has_visitor_text(path))


def _has_token(path: str) -> bool:
    if PRIVATE_LINK.search(path) or HEX_KEY.search(path):
        return True
    return any(_looks_random(name) for name in LONG_NAME.findall(path))


def _looks_random(name: str) -> bool:
    """Return whether digits, capitals and small letters alternate more often than they do in words."""
    changes = len(CHANGE_OF_CHARACTER_TYPE.findall(name))
    return changes > max(5, len(name) / 5)


def _has_visitor_text(path: str) -> bool:
    words = path.replace("+", " ").split()
    is_sentence = len(words) > 2 and not FILE_EXTENSION.search(path)
    if is_sentence or SEARCH_TEXT.search(path):
        return True
    return bool(find_personal_data(re.sub(r"[-+_ ]+", " ", path)))
