"""Find small counts in snapshots and ledger payloads. These are hashed, so they are withheld instead of being edited.

A hash can give a count away too: a reader who knows the rest of the text has only four values to try. So a snapshot
that holds one has a secret salt in its manifest. If it has no salt, its fingerprint is not published.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django.apps import apps

from governance.models.hiding.reader import stored_value, unredacted
from governance.models.hiding.small_counts import is_small
from signpost.caching.lookups import cache_until_changed

GROUND = "It could reveal a number that is too small to publish"
# Quotes in free text are escaped, so these match only keys.
_MEASURE_KEY = '"baseline":'
_SALT_KEY = '"salt":'


def is_in_snapshot(content: str) -> bool:
    """Return whether a snapshot's content has a small count as a baseline or target."""
    slugs = {measure["indicator__slug"] for measure in _read_measures(content) if _has_small_figure(measure)}
    if not slugs:
        return False
    versions = _model("Indicator").history.filter(slug__in=slugs)
    return bool(_select_count_indicators().filter(pk__in=versions.values("id")).exists())


def is_fingerprint_guessable(pin: Any) -> bool:
    return _SALT_KEY not in stored_value(pin, "manifest") and is_in_snapshot(stored_value(pin, "content"))


@dataclass(frozen=True, slots=True)
class SmallCounts:
    """The records that make a ledger payload reveal a small count."""

    count_indicators: frozenset[int]
    # A snapshot's payload has an unsalted hash of its content.
    snapshots: frozenset[str]
    guessable_fingerprints: frozenset[str]

    def is_revealed_by(self, subject: str, payload: str) -> bool:
        if subject in self.snapshots or any(fingerprint in payload for fingerprint in self.guessable_fingerprints):
            return True
        kind = subject.partition(":")[0]
        if kind not in ("measure", "engagement", "indicator"):
            return False
        match kind, _parse(payload):
            case "measure", {"row": row}:
                return row["indicator_id"] in self.count_indicators and _has_small_figure(row)
            case "engagement", {"row": row}:
                return is_small(row["number_reached"])
            case "indicator", {"row": row, "why": _}:
                # Its note on a reading gives any figure in full, unless the unit was a count at the time.
                return row["id"] in self.count_indicators and row["unit"] != _model("Indicator").Unit.COUNT
        return False


@cache_until_changed
def load_small_counts() -> SmallCounts:
    with unredacted():
        plans = _model("Pin")._base_manager.filter(content__contains=_MEASURE_KEY).defer("html")
        pins = [pin for pin in plans.iterator() if is_in_snapshot(pin.content)]
    return SmallCounts(
        count_indicators=frozenset(_select_count_indicators().values_list("pk", flat=True)),
        snapshots=frozenset(f"pin:{pin.pk}" for pin in pins),
        guessable_fingerprints=frozenset(pin.fingerprint for pin in pins if is_fingerprint_guessable(pin)),
    )


def _read_measures(content: str) -> Iterator[dict[str, Any]]:
    if _MEASURE_KEY in content:
        for priority in _parse(content).get("plan", {}).get("priorities", ()):
            yield from priority["measures"]


def _parse(text: str) -> Any:
    try:
        return json.loads(text)
    except ValueError:  # damaged, which the integrity check reports
        return {}


def _has_small_figure(measure: dict[str, Any]) -> bool:
    interim = [target["value"] for target in measure.get("interim_targets", ())]
    return any(map(is_small, (measure["baseline"], measure["target"], *interim)))


def _select_count_indicators() -> Any:
    model = _model("Indicator")
    return model._base_manager.filter(unit=model.Unit.COUNT)


def _model(name: str) -> Any:
    return apps.get_model("governance", name)
