"""Build search URLs: add or remove a filter, or change the sort order or page.

All state is in the URL, so every search can be linked to.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlencode

from django.http import QueryDict
from django.urls import reverse

from search.areas.directory import INWARD
from search.lib.request_cache import cache_per_request
from search.pipeline.parameters import SearchParameters

# "CV6 7yr old" is a district and an age.
_POSTCODE = re.compile(rf"\b([A-Z]{{1,2}}\d[A-Z\d]?)\s*{INWARD}\b(?!(?<=YR) OLDS?\b)", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class SearchLink:
    """A link to a related search. `is_here` marks the current one."""

    text: str
    href: str
    is_here: bool = False


@dataclass(frozen=True, slots=True)
class QueryString:
    """The parameters of a search URL, in order."""

    parameters: tuple[tuple[str, str], ...] = ()

    @classmethod
    def of(cls, asked: SearchParameters) -> "QueryString":
        """Return the valid parameters of a parsed query."""
        return cls(asked.parameters)

    @property
    def href(self) -> str:
        url = _search_path()
        return f"{url}?{urlencode(self.parameters)}" if self.parameters else url

    def without(self, name: str, value: str | None = None) -> "QueryString":
        """Remove a parameter, or only one of its values."""
        if value is None:
            remaining = [pair for pair in self.parameters if pair[0] != name]
        else:
            remaining = [pair for pair in self.parameters if pair != (name, value)]
        return replace(self, parameters=tuple(remaining))

    def with_value(self, name: str, value: str) -> "QueryString":
        """Add a value, keeping the parameter's other values."""
        return replace(self, parameters=(*self.parameters, (name, value)))

    def changed(self, name: str, value: str) -> "QueryString":
        """Replace the parameter's values with this one."""
        return self.without(name).with_value(name, value)

    def page(self, number: int) -> str:
        """Return the URL of a page of results."""
        return (self.changed("page", str(number)) if number > 1 else self.without("page")).href

    @property
    def shared(self) -> "QueryString":
        """A copy that is safe to share, with full postcodes reduced to districts."""
        return QueryString(tuple((name, without_postcodes(value)) for name, value in self.parameters if name != "page"))

    @property
    def feed(self) -> str:
        """The Atom feed's URL. Feed readers store it, so it has no full postcode."""
        return f"{reverse('localoffer:search-atom')}?{urlencode(self.shared.parameters)}"

    def hidden(self, *typed: str) -> tuple[tuple[str, str], ...]:
        """Return the parameters to send as hidden fields in a form whose visible fields are `typed`."""
        return tuple((name, value) for name, value in self.parameters if name not in typed)


@cache_per_request
def _search_path() -> str:
    return reverse("localoffer:search")


def select_parameters(parameters: QueryDict, names: Sequence[str]) -> QueryDict:
    subset = QueryDict(mutable=True)
    for name in names:
        if name in parameters:
            subset.setlist(name, parameters.getlist(name))
    return subset


def without_postcodes(text: str) -> str:
    """Reduce each full postcode in `text` to its district, for text that others may see."""
    return _POSTCODE.sub(lambda match: match[1].upper(), text)
