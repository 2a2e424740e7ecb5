"""The result of comparing one listing, and an editor's choices about its differences."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from localoffer.imports.diff import Difference
from localoffer.imports.types import Listing
from localoffer.imports.writer.undo_log import Entry

ADDED, CHANGED, UNCHANGED = "added", "changed", "unchanged"


@dataclass(frozen=True, slots=True)
class Reviewed:
    """What an editor chose for one listing. `takes` are the differences to take, with the value that stood here when
    the editor read them; `left` those to leave; `though_guarded` those to take although a person checked or wrote
    what stands here."""

    takes: Mapping[str, str] = field(default_factory=dict)
    left: frozenset[str] = frozenset()
    though_guarded: frozenset[str] = frozenset()


@dataclass(slots=True)
class Found:
    """One listing beside what stands here."""

    listing: Listing
    is_new: bool = False
    is_written: bool = False
    # Says who confirmed the listing here, if somebody did.
    confirmed: str = ""
    differences: list[Difference] = field(default_factory=list)
    # What was neither taken nor left by an editor: it is looked at again next time.
    waiting: set[str] = field(default_factory=set)
    # What could not be taken because a person changed it since the plan was made.
    overtaken: list[str] = field(default_factory=list)
    # Whether an address was made secret that was left open by what was taken.
    is_hidden: bool = False
    journal: list[Entry] = field(default_factory=list)
    was_said: dict[str, str] | None = None

    @property
    def says_something(self) -> bool:
        """Whether there is anything to report of it."""
        return self.is_new or self.is_written or bool(self.differences)

    @property
    def outcome(self) -> str:
        return ADDED if self.is_new else CHANGED if self.is_written else UNCHANGED
