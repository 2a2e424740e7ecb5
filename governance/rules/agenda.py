"""Rules for agenda items."""

from governance.models import AgendaItem
from signpost.errors import ErrorDetail


def validate_on_agenda(item: AgendaItem) -> list[str]:
    """Return an error if the item was removed from the agenda."""
    if not item.is_taken_off:
        return []
    return [
        ErrorDetail(
            "This item was removed from the agenda. Add it to an agenda again if it is to be considered.",
            code="item_removed",
        )
    ]
