"""Work out the unit of an imported column. Published tables do not state it, and small counts are suppressed."""

import re

from governance.indicators.imports.dfe import Extract, Level
from governance.indicators.values import Unit, validate_value
from governance.models import Indicator
from governance.models.hiding.small_counts import is_small

WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|%")
PERCENT_WORDS = {"pc", "pct", "perc", "cent", "percent", "percentage", "percentages", "%"}
RATE_WORDS = {"rate", "proportion", "prop", "share", "ratio", "pt"}
AVERAGE_WORDS = {"average", "avg", "mean", "median"}
COUNT_WORDS = {"number", "num", "n", "t", "count", "headcount"}
COUNTED_THINGS = {"plans", "ehcplans", "pupils", "children", "requests", "assessments", "appeals", "places", "total"}


def guess_unit(extract: Extract) -> str:
    """Return the unit that the heading and figures show, or "" if they may or may not be percentages."""
    if extract.marked_unit:
        return extract.marked_unit
    heading = [word.lower() for word in WORD.findall(extract.column)]
    words = set(heading)
    values = [observation.value for observation in extract.observations if observation.value is not None]
    fits_percent = all(0 <= value <= 100 for value in values)
    # The DfE starts percentages with “pt_”, but the letters can also mean part time.
    if words & PERCENT_WORDS or (heading[:1] == ["pt"] and fits_percent):
        return Unit.PERCENT
    if words & RATE_WORDS:
        return ""
    if words & AVERAGE_WORDS or not _could_be_counts(extract):
        return Unit.NUMBER
    # A council may have under 100 of something, but England or a region rarely does.
    is_local = all(observation.level == Level.LOCAL_AUTHORITY for observation in extract.observations)
    return Unit.COUNT if not fits_percent or words & COUNT_WORDS or (is_local and words & COUNTED_THINGS) else ""


def choose_safe_unit(extract: Extract) -> str:
    """Return the unit for figures whose unit is unclear. Whole numbers may be people, so they are counts."""
    return Unit.COUNT if _could_be_counts(extract) else Unit.NUMBER


def describe_unit_doubt(extract: Extract, indicator: Indicator) -> str:
    """Return the reason to check an existing indicator's unit before importing into it, or ""."""
    unit = guess_unit(extract)
    is_new_column = extract.column.casefold() != indicator.import_column.casefold()
    if unit == Unit.PERCENT and indicator.unit != unit and (is_new_column or indicator.unit == Unit.COUNT):
        finding = "seems to hold percentages"
    elif is_new_column and unit == Unit.COUNT and indicator.unit == Unit.PERCENT:
        finding = "seems to hold counts"
    elif is_new_column and not unit and indicator.unit == Unit.COUNT:
        finding = "may hold percentages or rates"
    elif is_new_column and indicator.unit == Unit.NUMBER and _may_hold_small_counts(extract):
        finding = "may hold counts that are too small to publish"
    else:
        return ""
    return f"“{extract.column}” {finding}, but this indicator’s unit is “{indicator.get_unit_display()}”."


def _could_be_counts(extract: Extract) -> bool:
    return not any(validate_value(observation.value, Unit.COUNT) for observation in extract.observations)


def _may_hold_small_counts(extract: Extract) -> bool:
    unit = guess_unit(extract) or choose_safe_unit(extract)
    return unit == Unit.COUNT and any(is_small(observation.value) for observation in extract.observations)
