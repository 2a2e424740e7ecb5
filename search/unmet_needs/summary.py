"""Reduce an unsuccessful search to taxonomy codes, an age band and a postcode district.

Only counts are stored. Search terms may contain a name, phone number or address, so they are left out even of the "I
could not find what I needed" form.
"""

import secrets
from collections.abc import Iterator
from dataclasses import dataclass

from django.core import signing

from search import geography, registry
from search.documents import FACETS
from search.pipeline.parameters import SearchParameters

# The Local Offer's age bands: code, label and exclusive upper bound.
AGE_BANDS = (
    ("0-4", "0 to 4", 5.0),
    ("5-10", "5 to 10", 11.0),
    ("11-15", "11 to 15", 16.0),
    ("16+", "16 and over", 200.0),
)
SECONDS_VALID = 2 * 3600
MAX_CODES = 30

_SALT = "search.unmet_need"


@dataclass(frozen=True, slots=True)
class SearchSummary:
    """The (facet, code) pairs of a search, with its age band and postcode district."""

    codes: tuple[tuple[str, str], ...] = ()
    age_band: str = ""
    area: str = ""


def summarize_search(asked: SearchParameters) -> SearchSummary:
    """Summarise a search without its words, exact age or exact location."""
    codes = tuple(dict.fromkeys(pair for pair in _codes(asked) if _is_registered(*pair)))[:MAX_CODES]
    near = asked.request.near
    return SearchSummary(codes, _age_band(asked), geography.postcode_district(near) if near else "")


def sign_summary(asking: SearchSummary) -> str:
    """Sign a summary for a form, with a random token so that the form counts once."""
    payload = {"codes": asking.codes, "age": asking.age_band, "area": asking.area, "once": secrets.token_urlsafe(9)}
    return signing.dumps(payload, salt=_SALT, compress=True)


def unsign_summary(seal: str) -> tuple[SearchSummary, str] | None:
    """Return the summary and its token, or None if the signature is invalid or has expired."""
    try:
        payload = signing.loads(seal, salt=_SALT, max_age=SECONDS_VALID)
    except signing.BadSignature:
        return None
    codes = tuple((facet, code) for facet, code in payload["codes"])
    return SearchSummary(codes, payload["age"], payload["area"]), payload["once"]


def _codes(asked: SearchParameters) -> Iterator[tuple[str, str]]:
    for facet in FACETS:
        yield from ((facet, code) for code in asked.request.filters.get(facet, ()))
    for part in asked.understood:
        preference = part.preference
        if preference and not preference.refused and not preference.weak:
            yield from ((preference.filter, code) for code in preference.codes)


def _is_registered(facet: str, code: str) -> bool:
    """Return whether a code is in a registered vocabulary, which excludes arbitrary text from the URL."""
    return facet in FACETS and any(term.code == code for term in registry.vocabulary(facet))


def _age_band(asked: SearchParameters) -> str:
    """Return the band of the requested age, or of the midpoint of an age range."""
    preferences = (*asked.request.demands, *(part.preference for part in asked.understood if part.preference))
    spans = [preference.ages for preference in preferences if preference.ages]
    exact = asked.request.age
    age = exact if exact is not None else next((sum(span) / 2 for span in spans), None)
    if age is None:
        return ""
    return next((code for code, _, end in AGE_BANDS if age < end), AGE_BANDS[-1][0])


def age_band_names() -> dict[str, str]:
    return {code: name for code, name, _ in AGE_BANDS}
