"""Tell a listing that contradicts a parsed filter from one that does not say."""

from search.backends.embedded.boosts import GENERAL_CODES, INDEPENDENT_FACETS
from search.backends.embedded.columns import Bits, Columns
from search.query import Preference

# Codes that answer no filter. A carer's price does not say whether they must stay.
_UNINFORMATIVE_CODES = {**GENERAL_CODES, "carer": ("free", "pays")}


def match_stated(columns: Columns, preference: Preference) -> Bits:
    """Return the documents that state the fact, so that failing the filter means "no"."""
    # A document without the fact passes these filters.
    if preference.ages or preference.within is not None or preference.refused:
        return columns.alive
    if preference.is_access_need:
        partly = columns.having("access_partly", preference.codes, all_of_them=False)
        return partly | columns.having("access_no", preference.codes, all_of_them=True)
    if preference.filter in INDEPENDENT_FACETS:
        return columns.nobody
    stated = columns.having_any(preference.filter)
    if uninformative := _UNINFORMATIVE_CODES.get(preference.filter):
        return stated & ~columns.having(preference.filter, uninformative, all_of_them=False)
    return stated
