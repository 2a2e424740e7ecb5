"""Decide whether written times are in the morning or the evening."""

from collections.abc import Sequence
from datetime import time

from localoffer.when.types import Clock

_NOON = 12
_DAY = 24 * 60
# Without am or pm, a session most likely starts in these hours.
_USUAL_STARTS = range(8, 20)
# “7-9” may be a breakfast club or a youth club.
_EARLY_OR_LATE = (6, 7, 8)
_LATE = time(22)


def list_times(clock: Clock) -> list[time]:
    """Return the times that a clock can mean, earliest first."""
    if clock[:2] == (24, 0):
        return [time(0)]
    if clock.hour > 23 or clock.minute > 59:
        return []
    if _is_24_hour(clock):
        return [time(clock.hour, clock.minute)]
    offsets = {"am": (0,), "pm": (_NOON,), "": (0, _NOON)}[clock.half]
    return [time(clock.hour % _NOON + offset, clock.minute) for offset in offsets]


def resolve_hours(clocks: Sequence[Clock], part_of_day: range | None = None) -> tuple[tuple[time, ...], bool]:
    """Return the likeliest start and any end, and whether they are sure."""
    if not all(map(list_times, clocks)):
        return (), False
    readings = _list_readings(clocks)
    if part_of_day:
        readings = [hours for hours in readings if hours[0].hour in part_of_day]
    if len(readings) == 1 and _is_ordinary(readings[0]):
        return readings[0], True
    if len(readings) == 1 and _may_be_overnight(readings[0]):
        return readings[0], False
    # A spreadsheet turns a typed “4:30” into 04:30 or 4:30 AM, so the guess goes by the figures alone.
    figures = [Clock(clock.hour % _NOON or _NOON, clock.minute) for clock in clocks]
    morning, evening = _list_readings(figures)
    is_early_or_late = morning[0].hour in _EARLY_OR_LATE
    lasts_all_day = is_early_or_late and morning[-1].hour > _NOON
    guess = morning if lasts_all_day or morning[0].hour in _USUAL_STARTS else evening
    is_clear = len(readings) > 1 and guess[0] <= guess[-1] < _LATE
    return guess, is_clear and (lasts_all_day or not is_early_or_late)


def _is_24_hour(clock: Clock) -> bool:
    return not 0 < clock.hour <= _NOON


def _list_readings(clocks: Sequence[Clock]) -> list[tuple[time, ...]]:
    """Return the shortest readings: “11-1pm” is two hours, not fourteen."""
    first = clocks[0]
    starts = list_times(first)
    if not first.half and (first.is_padded or _is_24_hour(clocks[-1])):
        starts = [time(first.hour % 24, first.minute)]
    if len(clocks) == 1:
        return [(start,) for start in starts]
    pairs = [(start, end) for start in starts for end in list_times(clocks[1])]
    shortest = min(map(_count_minutes, pairs))
    return [pair for pair in pairs if _count_minutes(pair) == shortest]


def _count_minutes(hours: tuple[time, time]) -> int:
    start, end = (at.hour * 60 + at.minute for at in hours)
    return (end - start) % _DAY or _DAY


def _is_ordinary(hours: tuple[time, ...]) -> bool:
    start = hours[0]
    if start < time(6):
        return False
    if len(hours) == 1 or start < hours[1]:
        return True
    return start >= time(17) and hours[1] <= time(3)


def _may_be_overnight(hours: tuple[time, ...]) -> bool:
    start = hours[0]
    end = hours[-1]
    if start == time(0):
        return end < time(6)
    return start > time(_NOON) and time(7) <= end < start
