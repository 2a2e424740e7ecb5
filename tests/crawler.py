"""Follow every internal link of the public site."""

import re
from urllib.parse import urljoin, urlsplit

from django.db import connection
from django.test.utils import CaptureQueriesContext

# Every listing has these URLs, so a sample of each is enough.
PER_LISTING = ("/calendar.ics", "/providers/claim/")
SAMPLE_SIZE = 10


def crawl(client):
    """Yield (path, response, HTML or "", number of queries) for each page that can be reached from the home page."""
    queue, seen = ["/"], {"/"}
    while queue:
        path = queue.pop()
        with CaptureQueriesContext(connection) as queries:
            response = client.get(path)
        html = response.content.decode() if response.headers["Content-Type"].startswith("text/html") else ""
        yield path, response, html, len(queries)
        for link in re.findall(r'href="([^"]+)"', html):
            target = _public_path(urljoin(path, link))
            if target and target not in seen and not _is_sampled(target, seen):
                seen.add(target)
                queue.append(target)


def _is_sampled(path, seen):
    return any(kind in path and sum(kind in each for each in seen) >= SAMPLE_SIZE for kind in PER_LISTING)


def _public_path(url):
    """Return the URL's path without its query, or None for external, static and admin URLs."""
    parts = urlsplit(url)
    if parts.scheme or parts.netloc or not parts.path.startswith("/") or parts.path.startswith(("/static/", "/admin/")):
        return None
    return parts.path
