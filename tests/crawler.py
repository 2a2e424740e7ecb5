"""Follow every internal link of the public site."""

import re
from urllib.parse import urljoin, urlsplit

from django.db import connection

# Every listing has these URLs, so a sample of each is enough.
PER_LISTING = ("/calendar.ics", "/providers/claim/")
SAMPLE_SIZE = 10
# Other queries only filter a page. This one leads to another: a decision before it was corrected.
EARLIER_VERSION = "version=earlier"


class QueryCounter:
    """Cheaper than Django's query log, which formats every statement."""

    count = 0

    def __call__(self, execute, *arguments):
        self.count += 1
        return execute(*arguments)


def crawl(client, start=("/",), should_visit=lambda path: True):
    """Yield (path, response, HTML or "", number of queries) for each page that can be reached from `start`."""
    queue = list(start)
    seen = set(start)
    while queue:
        path = queue.pop()
        if not should_visit(path):
            continue
        counter = QueryCounter()
        with connection.execute_wrapper(counter):
            response = client.get(path)
        html = response.content.decode() if response.headers["Content-Type"].startswith("text/html") else ""
        yield path, response, html, counter.count
        response.getvalue()  # reading a download closes its file
        for link in re.findall(r'href="([^"]+)"', html):
            target = _public_path(urljoin(path, link))
            if target and target not in seen and not _is_sampled(target, seen):
                seen.add(target)
                queue.append(target)


def _is_sampled(path, seen):
    return any(kind in path and sum(kind in each for each in seen) >= SAMPLE_SIZE for kind in PER_LISTING)


def _public_path(url):
    """Return the URL's path without its filters, or None for external, static and admin URLs."""
    parts = urlsplit(url)
    if parts.scheme or parts.netloc or not parts.path.startswith("/") or parts.path.startswith(("/static/", "/admin/")):
        return None
    if parts.query == EARLIER_VERSION:
        return url
    return parts.path
