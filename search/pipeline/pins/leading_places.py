"""Find the places that lead a search for a day out.

Without this, "with my teenager" would put a youth club above every place, because it is closer in meaning.
"""

from dataclasses import replace

from search.backends import engine
from search.documents import PLACE
from search.query import Hit, Preference, SearchRequest

MAX_PLACES = 3
_ONLY_PLACES = Preference("kind", (PLACE,))


def find_leading_places(request: SearchRequest) -> list[Hit]:
    """Return the best open places that match every filter, unless the query names what it wants."""
    if not request.wants_places or request.words or request.sort != "best":
        return []
    places = engine().search(replace(request, demands=(*request.demands, _ONLY_PLACES), page=1))
    matches = [hit for hit in places.hits if hit.fits_all and not hit.only_fills and not hit.closed]
    return matches[:MAX_PLACES]
