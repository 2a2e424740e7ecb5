"""Access badges, which cards and a listing's page share."""

from collections.abc import Collection
from typing import Literal, NamedTuple

from localoffer.listings.facets import VenueAccess
from search import registry

# These decide whether a family can go at all, so cards show them unasked.
MAIN_ACCESS = frozenset({"step_free", "changing_places", "low_sensory_times", "secure_site"})

_ENDINGS = {"yes": "", "partly": ": partly", "no": ": no", "unknown": ": not known"}


class Badge(NamedTuple):
    """A facility's name, and whether a venue has it."""

    name: str
    answer: Literal["yes", "partly", "no", "unknown"]
    is_asked: bool = False

    @property
    def text(self) -> str:
        return self.name + _ENDINGS[self.answer]


def build_access_badges(
    access: VenueAccess, asked: Collection[str] = (), *, unasked: Collection[str] | None = MAIN_ACCESS
) -> tuple[Badge, ...]:
    """Return a badge for each facility that the family asked for, then for those of `unasked` that have an answer.

    With `unasked=None`, every facility that has an answer is included.
    """
    terms = sorted(registry.vocabulary("access"), key=lambda term: term.code not in asked)
    badges = []
    for term in terms:
        is_shown = unasked is None or term.code in unasked or term.code in asked
        if not is_shown:
            continue
        is_asked = term.code in asked
        if term.code in access.yes:
            badges.append(Badge(term.name, "yes", is_asked))
        elif term.code in access.no:
            badges.append(Badge(term.name, "no", is_asked))
        elif term.code in access.partly:
            badges.append(Badge(term.name, "partly", is_asked))
        elif is_asked:
            badges.append(Badge(term.name, "unknown", is_asked))
    return tuple(badges)


def build_outing_badges(access: VenueAccess, asked: Collection[str] = ()) -> tuple[Badge, ...]:
    """Return the badges for somewhere to go.

    A list of what a venue lacks would crowd a card, but steps can stop a family at the door.
    """
    return build_access_badges(access, asked, unasked=(MAIN_ACCESS & access.yes) | {"step_free"})
