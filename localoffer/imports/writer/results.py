"""The result of comparing one listing, and an editor's choices about its differences."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from localoffer.imports.types import Listing
from localoffer.listings.diff import Difference
from localoffer.listings.edits.undo_log import Entry

ADDED = "added"
CHANGED = "changed"
UNCHANGED = "unchanged"


@dataclass(frozen=True, slots=True)
class ReviewChoices:
    """An editor's choices for one listing.

    `accepted` maps each accepted difference to the old value that the editor saw. `skipped` holds the rejected keys, and
    `overridden` those accepted despite a local edit or confirmation.
    """

    accepted: Mapping[str, str] = field(default_factory=dict)
    skipped: frozenset[str] = frozenset()
    overridden: frozenset[str] = frozenset()


@dataclass(slots=True)
class ComparisonResult:
    """The result of comparing an incoming listing with the stored one."""

    listing: Listing
    is_new: bool = False
    is_written: bool = False
    # A description of the local confirmation, if there is one.
    confirmed: str = ""
    differences: list[Difference] = field(default_factory=list)
    # Fields that were neither applied nor skipped by an editor. The next import compares them again.
    pending: set[str] = field(default_factory=set)
    # Accepted fields that were not applied, because they were edited after the preview.
    stale_fields: list[str] = field(default_factory=list)
    # Whether an address was made confidential in addition to the accepted changes.
    is_hidden: bool = False
    # Whether the source has just hidden a listing that was public.
    is_unpublished: bool = False
    journal: list[Entry] = field(default_factory=list)
    previous_digests: dict[str, str] | None = None

    @property
    def is_reportable(self) -> bool:
        return self.is_new or self.is_written or bool(self.differences)

    @property
    def outcome(self) -> str:
        if self.is_new:
            return ADDED
        return CHANGED if self.is_written else UNCHANGED
