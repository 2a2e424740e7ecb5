"""Decide which accessibility statements describe a venue, which several listings may share."""

import re
from collections import defaultdict
from typing import Any
from uuid import UUID, uuid5

from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.formats.table.venues import Address, venue_key
from localoffer.imports.values.access import Statement
from localoffer.listings.access.features import BUILDING_FEATURES, MOST_CAUTIOUS_FIRST

# A listing that mentions one of these may be in a less accessible part of the building.
BARRIER = re.compile(r"\b(?:no|not|only|inaccessible|unsuitable|steps?|(?:up|down)?stairs|floor)\b", re.IGNORECASE)


class VenueAccess:
    """The statements about each venue. `add()` every row first, so that their order does not matter."""

    def __init__(self) -> None:
        self._stated: dict[tuple[str, ...], dict[object, list[Statement]]] = defaultdict(dict)
        self._combined: dict[tuple[str, ...], list[Statement]] = {}

    def add(self, entry: Entry) -> None:
        self._stated[venue_key(Address.from_entry(entry))].setdefault(entry.group_key, []).extend(entry.access)

    def get(self, entry: Entry) -> list[Statement]:
        """Return the statements that hold for every listing at the row's venue."""
        place = venue_key(Address.from_entry(entry))
        if place not in self._combined:
            # Listings that share only a town or postcode may be in different buildings.
            fields = entry.fields.keys()
            is_building = "address" in fields or {"place", "postcode"} <= fields
            self._combined[place] = _combine(list(self._stated[place].values()), is_building=is_building)
        return self._combined[place]


def _combine(listings: list[list[Statement]], *, is_building: bool) -> list[Statement]:
    meanings = [set(map(_get_meaning, statements)) for statements in listings]
    agreed = set.intersection(*meanings) if meanings else set()
    notes = [statement.text for statements in listings for statement in statements if not statement.point]
    is_alike = is_building and not any(map(BARRIER.search, notes))
    shared = set()
    for statements in listings:
        for statement in statements:
            if _get_meaning(statement) in agreed or (is_alike and statement.point in BUILDING_FEATURES):
                shared.add(statement)
    features: dict[str, Statement] = {}
    for answer in MOST_CAUTIOUS_FIRST:
        for statement in sorted(shared):
            if statement.answer == answer:
                features.setdefault(statement.point, statement)
    return [*features.values(), *sorted(statement for statement in shared if not statement.point)]


def _get_meaning(statement: Statement) -> tuple[str, str]:
    return statement.point or statement.text, statement.answer


def build_facts(statements: list[Statement], location_id: str) -> list[dict[str, Any]]:
    """Return a location's `accessibility`. The IDs are the same for each listing there."""
    return [
        {
            "id": str(uuid5(UUID(location_id), statement.point or statement.text)),
            "description": statement.text,
            "send": {"point": statement.point, "answer": statement.answer},
        }
        for statement in statements
    ]


def find_own_statements(entry: Entry, venue: list[Statement]) -> list[str]:
    """Return the row's statements that its venue does not show, and warn about any that the venue contradicts."""
    shown = set(map(_get_meaning, venue))
    features = {statement.point: statement.text for statement in venue if statement.point}
    own = []
    for statement in entry.access:
        if _get_meaning(statement) in shown:
            continue
        if other := features.get(statement.point):
            entry.warn("Accessibility", f"“{statement.text}” was not used, because this venue also has “{other}”")
        else:
            own.append(statement.text)
    return own
