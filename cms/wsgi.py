"""The web server's way in."""

import os
from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.conf import settings
from django.core.wsgi import get_wsgi_application

if TYPE_CHECKING:
    from _typeshed.wsgi import StartResponse, WSGIEnvironment

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cms.settings")
_site = get_wsgi_application()

from cms import checks  # noqa: E402  these need the settings and models that the line above makes ready
from search.indexing import daily_refresh  # noqa: E402

checks.check()


def application(environ: "WSGIEnvironment", start_response: "StartResponse") -> Iterable[bytes]:
    """The site. An answer to HEAD has the headers of the page and no page: neither Django nor Waitress leaves it out, and
    whoever asks again on the same connection would read it as the next answer (RFC 9110, 9.3.2)."""
    if settings.SEARCH_RENEWS_ITSELF:
        daily_refresh.started_in(os.getpid())
    answer: Iterable[bytes] = _site(environ, start_response)
    if environ["REQUEST_METHOD"] != "HEAD":
        return answer
    if close := getattr(answer, "close", None):
        close()
    return []
