"""The format-independent, unsaved representation of an imported listing."""

from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import UUID

from localoffer.lib.tokens import digest
from localoffer.schedules.session_notes import embed_details
from localoffer.schedules.yearly_limits import LIMIT_FIELDS
from localoffer.suggestions.types import Suggestion

Values = dict[str, Any]
# Confidential addresses get their own digest, separate from the other venue data.
HIDDEN_ADDRESSES = "hidden_addresses"
# Stored among the digests as a plain date, so that the listing can expire between imports.
VISIBLE_TO = "visible_to"
# Where a table's row holds its old web addresses. Open Referral UK has no such field.
OLD_URLS_KEY = "old web addresses"
# Where a table's row says that its type is Place to go.
PLACE_KEY = "is a place to go"
# Where a table's row says that an unmapped column may forbid publishing it.
WITHHELD_KEY = "is withheld"


@dataclass(slots=True)
class OrganisationRow:
    """An organisation. `values` is keyed by model field name."""

    id: UUID
    values: Values
    identifiers: list[Values] = field(default_factory=list)


@dataclass(slots=True)
class PlaceRow:
    """A listing's venue. `location` is None if the source gives only its ID."""

    id: UUID
    location_id: UUID
    values: Values = field(default_factory=dict)
    location: Values | None = None
    accessibility: list[Values] | None = None
    parts: dict[str, list[Values]] = field(default_factory=dict)

    @property
    def is_secret(self) -> bool:
        """Whether the source marks the address as confidential."""
        return bool(self.location and self.location.get("mask_exact_address"))

    @property
    def address(self) -> list[Any]:
        """The values that identify the address."""
        place = self.location or {}
        return [self.location_id, place.get("address_1"), place.get("postal_code")]


@dataclass(slots=True)
class Listing:
    """A listing as given by its source.

    `values` and `parts` hold only the fields that the source supplied. `terms` holds local (vocabulary, code) pairs.
    Unrecognised data is in `values["unmapped_terms"]` and `values["extra"]`.
    """

    id: UUID
    source_id: str
    values: Values
    organisation: OrganisationRow | None = None
    organisation_id: UUID | None = None
    places: list[PlaceRow] | None = None
    parts: dict[str, list[Values]] = field(default_factory=dict)
    terms: list[tuple[str, str]] | None = None
    # The last day on which the source allows the listing to be public.
    visible_to: date | None = None
    # Whether only an editor may publish it. It is not among the digests, so it never changes a listing that is public.
    is_withheld: bool = False
    hidden_contacts: list[Values] = field(default_factory=list)
    # Fields of `School`, if the listing is from the schools register.
    school: Values | None = None
    # Additions to `values` and `terms`, set by `Batch.compare()` if the import accepts suggestions.
    # A school's come from its type in the register.
    suggestion: Suggestion = field(default_factory=Suggestion)
    # Values in its row that were not read, as “field: reason”. Set by `ListingReader`.
    warnings: list[str] = field(default_factory=list)
    # The source's own category names, which are evidence for suggestions and are not stored.
    categories: list[str] = field(default_factory=list)

    @property
    def name(self) -> str:
        return self.values["name"]

    def get_all_parts(self, name: str) -> list[Values]:
        """Return the child rows of the listing and of its venues."""
        rows = list(self.parts.get(name, ()))
        for place in self.places or ():
            rows += place.parts.get(name, ())
        return rows

    def field_digests(self) -> dict[str, str]:
        """Return a short digest of each supplied field."""
        fields: Values = dict(self.values)
        fields.update({f"parts.{name}": rows for name, rows in _as_published(self.parts).items()})
        if self.organisation is not None:
            row = self.organisation
            fields["organisation"] = [row.id, row.values, row.identifiers]
        elif self.organisation_id is not None:
            fields["organisation"] = self.organisation_id
        if self.places is not None:
            fields["places"] = [
                [at.id, at.location_id, at.values, at.location, at.accessibility, _as_published(at.parts)]
                for at in self.places
            ]
        if secret := [place.address for place in self.places or () if place.is_secret]:
            fields[HIDDEN_ADDRESSES] = sorted(secret, key=str)
        if self.terms is not None:
            fields["terms"] = sorted(self.terms)
        if self.school:
            fields["school"] = self.school
        digests = {name: digest(value) for name, value in fields.items()}
        return digests | {VISIBLE_TO: self.visible_to.isoformat()} if self.visible_to else digests


def _as_published(parts: dict[str, list[Values]]) -> dict[str, list[Values]]:
    """Write each session's details into its text, which is the form that stored digests were made from."""
    if "schedules" not in parts:
        return parts
    return parts | {"schedules": [embed_details(_drop_unstated(schedule)) for schedule in parts["schedules"]]}


def _drop_unstated(schedule: Values) -> Values:
    """Leave out unused limits and a sure session's `time_check`, because stored digests were made without them."""
    unstated = {name for name in LIMIT_FIELDS if not schedule.get(name)}
    if not schedule.get("is_unsure"):
        unstated.add("time_check")
    return {name: value for name, value in schedule.items() if name not in unstated}
