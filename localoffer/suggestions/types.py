"""The suggester's input and output."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from localoffer.taxonomy.subjects import Subject


@dataclass(frozen=True, slots=True)
class Evidence:
    """A listing as its provider or source states it. Anything unstated is empty."""

    name: str
    description: str = ""
    kind: str = ""
    topics: Sequence[str] = ()
    statutory: Sequence[str] = ()
    # The source's category names that match no local category.
    categories: Sequence[str] = ()
    # Each is keyed by the field names of `Schedule`.
    schedules: Sequence[Mapping[str, Any]] = ()
    minimum_age: float | None = None
    needs: Sequence[str] = ()
    # All of the source's category names, matched or not.
    all_categories: Sequence[str] = ()
    has_public_venue: bool = False
    tier: str = ""


@dataclass(frozen=True, slots=True)
class Suggestion:
    """Codes to add to a listing. It never repeats or replaces what was stated."""

    kind: str = ""
    topics: tuple[str, ...] = ()
    statutory: tuple[str, ...] = ()
    needs: tuple[str, ...] = ()
    is_place_to_go: bool = False


@dataclass(frozen=True, slots=True)
class Clues:
    """The subjects and topics found in a listing."""

    # The name without its venue, and the first sentences of the description.
    title: str
    opening: str
    in_name: list[Subject]
    in_text: list[Subject]
    in_categories: list[Subject]
    # The topics that the source states, or that its categories mean.
    source_topics: list[str]
    # The cosine similarity of the listing's text to each topic.
    similarity: dict[str, float]
