"""Work out which listing, organisation or venue a stored row belongs to, even after a merge or deletion."""

from collections import defaultdict
from collections.abc import Mapping
from typing import Any
from uuid import UUID

from localoffer.models import Location, Organization, Patch, PlanRow, RowKind, Service, ServiceAtLocation
from localoffer.models.services.merge import get_current_listing_id

ELSEWHERE = "elsewhere"
_OWNER_COLUMNS = (
    "service_id",
    "service_at_location_id",
    "patch_id",
    "kept_id",
    "id",
    "location_id",
    "organization_id",
    "object_id",
)


class Places:
    """A place is the ID of a listing, organisation or venue. Merged listings are one place."""

    def __init__(self) -> None:
        self.labels = {ELSEWHERE: "Other imports, requests, comments and emails"}
        # The names of the sources that each place is imported from.
        self.sources: dict[str, set[str]] = defaultdict(set)
        additions = PlanRow.objects.filter(kind=RowKind.ADD).exclude(service_id=None)
        for pk, name, source in additions.values_list("service_id", "name", "plan__source__name"):
            self._add(pk, f"{name} (in an import)", source)
        owners: dict[str, Any] = {"listing": Service, "organisation": Organization, "venue": Location}
        for noun, model in owners.items():
            for pk, name, source in model.history.order_by("history_id").values_list("id", "name", "source"):
                self._add(pk, f"{name} (deleted {noun})", source)
            for pk, name, source in model.objects.values_list("pk", "name", "source"):
                self._add(pk, f"{name} ({noun})", source)
        venues = dict(ServiceAtLocation.history.values_list("id", "service_id"))
        venues.update(ServiceAtLocation.objects.values_list("pk", "service_id"))
        self._listings: dict[str, dict[Any, Any]] = {
            "service_at_location_id": venues,
            "patch_id": dict(Patch.objects.values_list("pk", "service_id")),
        }

    def _add(self, pk: Any, label: str, source: str) -> None:
        self.labels[str(pk)] = label
        if source:
            self.sources[str(get_current_listing_id(pk))].add(source)

    def locate(self, row: Mapping[str, Any]) -> str:
        """Return the place of a row that was read with `values()`."""
        for column in _OWNER_COLUMNS:
            key = row.get(column)
            if column in self._listings:
                key = self._listings[column].get(key)
            if str(key) in self.labels:
                return str(get_current_listing_id(UUID(str(key))))
        return ELSEWHERE
