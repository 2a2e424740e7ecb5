"""Count requests for missing paths, in a table of limited size."""

import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from django.db import DatabaseError, connection, transaction
from django.db.models import F
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Site

from cms.models import MissingPath
from cms.redirects.listings import find_listing_url
from cms.redirects.live_paths import is_live
from cms.redirects.matching import RedirectMap
from cms.redirects.missing.screening import can_store
from signpost.pages.old_urls import INDEX_SCRIPT, SESSION_ID, get_path_key

# The table has two parts, so that a crawler's new paths cannot push out popular ones, and a new path always has room.
MAX_POPULAR = 500
MAX_NEWEST = 500
LOCK_WAIT_MILLISECONDS = 100


def count_request(path: str) -> None:
    """Count a request for a decoded path. The count is dropped if the database is busy, full or read-only."""
    path = SESSION_ID.sub("", path)
    if not can_store(path):
        return
    with suppress(DatabaseError), _transaction_with_short_wait():
        known = MissingPath.objects.filter(pk__in=_find_rows(path))
        if not known.update(count=F("count") + 1):
            MissingPath.objects.bulk_create([MissingPath(path=path)], ignore_conflicts=True)
            _delete_surplus()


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


def _find_rows(path: str) -> list[int]:
    """Return the IDs of the rows for any spelling of a path."""
    key = _get_row_key(path)
    longest_word = max(re.findall(r"[a-z0-9]+", get_path_key(path)), key=len, default="")
    rows = MissingPath.objects.filter(path__icontains=longest_word).values_list("pk", "path")
    return [pk for pk, other in rows if _get_row_key(other) == key]


def _get_row_key(path: str) -> tuple[str, bool]:
    """An index script is listed apart from its folder, because its query string may have chosen another page."""
    return get_path_key(path), bool(INDEX_SCRIPT.search(path))


def _delete_surplus() -> None:
    popular = MissingPath.objects.values("pk")[:MAX_POPULAR]
    others = MissingPath.objects.exclude(pk__in=popular).order_by("-pk")
    MissingPath.objects.filter(pk__in=others.values("pk")[MAX_NEWEST:]).delete()


@contextmanager
def _transaction_with_short_wait() -> Iterator[None]:
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            with transaction.atomic():
                cursor.execute(f"SET LOCAL lock_timeout = {LOCK_WAIT_MILLISECONDS}")
                yield
            return
        cursor.execute("PRAGMA busy_timeout")
        usual_wait = cursor.fetchone()[0]
        cursor.execute(f"PRAGMA busy_timeout = {LOCK_WAIT_MILLISECONDS}")
        try:
            with transaction.atomic():
                yield
        finally:
            cursor.execute(f"PRAGMA busy_timeout = {usual_wait}")
