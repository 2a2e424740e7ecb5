"""Compare content with a snapshot under the version of the format (`Pin.schema`) that the snapshot was taken in.

A snapshot lacks the page, block and plan fields that were added after it. Such a field is not a change while it still
has its initial value: the one in `INITIAL_VALUES`, or else an empty one.
"""

import json
import re
from typing import Any

from governance.core.ledger.canonical_json import canonical
from governance.models import Pin
from governance.models.hiding.reader import stored_value
from signpost.database.erasure import ERASED

# Add a version, starting at 3, when existing rows get a value for a new field. Map the field's path in the content to
# that value, or to a function that computes it from the rest of the row in the snapshot:
#     3: {"plan.priorities.actions.cost": 0, "plan.end_year": lambda plan: plan["start_year"] + 1},
INITIAL_VALUES: dict[int, dict[str, Any]] = {}

_SALT = re.compile(r',"salt":"\w+"')


def current_version(first_version: int) -> int:
    """Return the version for a new snapshot of a page whose `pinned_schema` is `first_version`."""
    return max([first_version, *INITIAL_VALUES])


def matches(pin: Pin, content: dict[str, Any]) -> bool:
    """Return whether `content`, which may be in a later version, says what the snapshot says."""
    try:
        stored = json.loads(pin.content)
    except ValueError:  # erased or damaged
        return False
    initial_values = {
        path: value
        for version, added in INITIAL_VALUES.items()
        if version > pin.schema
        for path, value in added.items()
    }
    return canonical(_without_new_fields(content, stored, initial_values)) == canonical(stored)


def has_same_content(earlier: Pin, later: Pin) -> bool:
    try:
        return earlier.content == later.content or matches(earlier, json.loads(later.content))
    except ValueError:  # erased or damaged
        return False


def is_same_snapshot(first: Pin, second: Pin) -> bool:
    """Return whether two snapshots have the same hash, or differ only in their salt or the version of the format."""
    if first.fingerprint == second.fingerprint:
        return True
    # Erasure can make different texts look alike.
    if ERASED in first.content or ERASED in stored_value(first, "html"):
        return False
    if (first.schema, first.content, first.manifest) == (second.schema, second.content, second.manifest):
        return False
    return (
        stored_value(first, "html") == stored_value(second, "html")
        and _SALT.sub("", first.manifest) == _SALT.sub("", second.manifest)
        and (has_same_content(first, second) or has_same_content(second, first))
    )


def _without_new_fields(value: Any, stored: Any, initial_values: dict[str, Any], prefix: str = "") -> Any:
    """Return `value` without the fields that `stored` lacks and that have their initial value."""
    if isinstance(value, list) and isinstance(stored, list) and len(value) == len(stored):
        return [_without_new_fields(*pair, initial_values, prefix) for pair in zip(value, stored, strict=True)]
    if isinstance(value, dict) and isinstance(stored, dict):
        return {
            name: _without_new_fields(field, stored.get(name), initial_values, f"{prefix}{name}.")
            for name, field in value.items()
            if name in stored or not _is_initial(field, initial_values.get(prefix + name), stored)
        }
    return value


def _is_initial(value: Any, initial: Any, stored_row: dict[str, Any]) -> bool:
    if initial is None:
        return value is False or value in (None, "", [], {})
    return bool(value == (initial(stored_row) if callable(initial) else initial))
