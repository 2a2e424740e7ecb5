"""Answer a request for schools from the register's facts, and not from whichever text mentions them."""

from dataclasses import replace

from search.documents import BASE_PREFIX, SCHOOL, WITH_BASE
from search.query import Preference, SearchRequest


def narrow_to_schools(request: SearchRequest) -> SearchRequest:
    """Require a base to be for the need asked for, and rank by distance if there is a place."""
    if not (types := request.wanted_codes(SCHOOL)):
        return request
    request = replace(request, verbatim=None)
    needs = (
        code
        for preference in request.preferences
        if preference.filter == "need" and not preference.refused
        for code in preference.codes
    )
    if types == (WITH_BASE,) and (codes := tuple(BASE_PREFIX + need for need in needs)):
        request = replace(request, demands=(*request.demands, Preference("focus", codes)))
    return replace(request, hints="", asides=(), meant="", themes=()) if request.near else request
