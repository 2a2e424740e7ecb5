"""What of an agenda stands: nothing more is done to an item that was taken off it."""

from governance.models import AgendaItem
from signpost.errors import ErrorDetail


def refusals(item: AgendaItem) -> list[str]:
    """Why nothing is done to the item."""
    if not item.is_taken_off:
        return []
    return [
        ErrorDetail(
            "This item was removed from the agenda. Add it to an agenda again if it is to be considered.",
            code="item_removed",
        )
    ]
