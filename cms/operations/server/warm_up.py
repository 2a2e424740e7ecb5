"""Do the first requests' slow work before the server forks, so that its processes share the result and nobody waits."""

import logging
from importlib import import_module
from urllib.parse import urlsplit

from django.conf import settings
from django.test import RequestFactory
from django.urls import resolve, reverse

from search.backends import embedded_engine
from search.preloading import preload_models
from signpost.exports.formats import available_formats

# Between them, these need the spelling lists, the calendar, a guide's text, the urgent panel and the translations.
SAMPLE_QUERIES = (
    "swiming club near me this weekend",
    "how long does the council have to decide whether to assess my son for an ehcp",
    "my daughter has taken an overdose",
    "szukam logopedy dla mojego dziecka",
)

logger = logging.getLogger(__name__)


def warm_up() -> None:
    """Load the models, libraries, views, templates and search index.

    A failure is only logged, because other pages may work.
    """
    preload_models()
    _preload_libraries()
    path = reverse("localoffer:search")  # imports every view
    if settings.SEARCH_URL:
        return  # forked processes must not share a connection to the cluster
    try:
        _render_searches(path)
    except Exception:
        logger.exception("A trial search failed.")
    finally:
        embedded_engine().disconnect()


def _preload_libraries() -> None:
    try:
        available_formats()  # imports the PDF and Word libraries
        import_module("matplotlib.figure")
    except Exception:
        logger.exception("The PDF, Word or chart libraries could not be loaded.")


def _render_searches(path: str) -> None:
    view = resolve(path).func
    requests = RequestFactory(headers={"host": urlsplit(settings.SITE_URL).netloc})
    for query in SAMPLE_QUERIES:
        view(requests.get(path, {"q": query}))
