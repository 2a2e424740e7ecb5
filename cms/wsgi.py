"""The WSGI entry point."""

import os
from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.conf import settings
from django.core.wsgi import get_wsgi_application

from signpost.default_settings import use_queue_by_default

if TYPE_CHECKING:
    from _typeshed.wsgi import StartResponse, WSGIEnvironment

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cms.settings")
if not settings.configured:  # otherwise a command has chosen, such as runserver
    use_queue_by_default()
_django_application = get_wsgi_application()

from cms import checks  # noqa: E402  these need the settings and models that the line above makes ready
from search.indexing import daily_refresh  # noqa: E402

checks.check()


def application(environ: "WSGIEnvironment", start_response: "StartResponse") -> Iterable[bytes]:
    """Serve the site, dropping the body of responses to HEAD.

    Django does not drop it, nor does every server, and a keep-alive client would read it as the next response (RFC 9110,
    9.3.2).
    """
    if settings.SEARCH_AUTO_REFRESH:
        daily_refresh.start_once(os.getpid())
    response: Iterable[bytes] = _django_application(environ, start_response)
    if environ["REQUEST_METHOD"] != "HEAD":
        return response
    if close := getattr(response, "close", None):
        close()
    return []
