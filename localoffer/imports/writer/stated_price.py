"""Store a price that a source gives only as text as one of the listing's prices."""

from localoffer.imports.types import Listing
from localoffer.imports.writer.change_set import ChangeSet
from localoffer.lib.tokens import digest
from localoffer.lib.values.prices import is_price, read_price
from localoffer.listings.diff import format_value
from localoffer.models import CostOption, Schedule, Service
from localoffer.schedules.details import list_costs, only_repeats_costs

_TEXT = "fees"
_LIST = "parts.cost_options"


def get_stated_price(listing: Listing) -> str:
    """Return the source's text about costs, unless it is a note or the source also lists prices."""
    text: str = listing.values.get(_TEXT, "")
    return text if is_price(text) and not listing.get_all_parts("cost_options") else ""


class StatedPrice:
    """Compare a source's text about costs with the listing's prices and its note."""

    def __init__(self, service: Service, changes: ChangeSet) -> None:
        self.service = service
        self.changes = changes
        self.listing = changes.current.listing
        self.previous_digest = (changes.current.previous_digests or {}).get(_TEXT)
        self.prices: list[CostOption] = changes.stored.children["cost_options"].get(service.pk, [])

    def compare(self, changed: set[str]) -> set[str]:
        """Queue the changes, and return the keys of `changed` that are still to be compared."""
        if text := get_stated_price(self.listing):
            if changed & {_TEXT, _LIST}:
                costs = list_costs(Schedule(**row) for row in self.listing.get_all_parts("schedules"))
                self._store("" if only_repeats_costs(text, costs) else text, replaces_list=_LIST in changed)
            return changed - {_TEXT, _LIST}
        stated = [price for price in self.prices if price.stated_as]
        if not (self.previous_digest and stated and changed & {_TEXT, _LIST, "places"}):
            return changed
        is_listed = bool(self.listing.get_all_parts("cost_options"))
        if not is_listed and _TEXT not in changed:
            return changed
        if _LIST not in changed and self._should_apply(stated, ""):
            for price in stated:
                self.changes.remove(price)
        if _TEXT in self.listing.values:
            return changed | {_TEXT}  # It is now a note.
        return changed - {_TEXT}  # Any note is an editor's.

    def _store(self, text: str, *, replaces_list: bool) -> None:
        replaced = [price for price in self.prices if replaces_list or price.stated_as or price.is_unqualified]
        is_same = [price.text for price in replaced] == ([text] if text else [])
        if is_same or not self._should_apply(replaced, text):
            return
        values = read_price(text)
        if text and replaced and replaced[0].is_unqualified:
            self.changes.set_values(replaced.pop(0), values)
        elif text:
            self.changes.create(CostOption(service=self.service, **values), on=self.service)
        for price in replaced:
            self.changes.remove(price)
        if self._get_source_note():
            self.changes.set_values(self.service, {_TEXT: ""})

    def _get_source_note(self) -> str:
        """Return the listing's note if it is the source's earlier text, which the price replaces."""
        note = self.service.fees
        return note if note and digest(note) == self.previous_digest else ""

    def _should_apply(self, replaced: list[CostOption], text: str) -> bool:
        lines = [price.labelled_text for price in replaced]
        old = "\n".join(filter(None, (*lines, self._get_source_note())))
        guard = ""
        if not self.prices and not self.service._state.adding:
            # The history may show that a person removed the imported price by emptying this field.
            guard = self.changes.get_guard(self.service, _TEXT)
        is_accepted = self.changes.should_apply_children(
            CostOption, self.service, _TEXT, "Price", format_value(old), format_value(text), guard=guard
        )
        if _TEXT in self.changes.current.pending:
            self.changes.current.pending.add(_LIST)
        return is_accepted
