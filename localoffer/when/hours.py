"""Decide whether written times are in the morning or the evening.

A time on the 24-hour clock is never read as twelve hours earlier or later. If it is unlikely, the reading is unsure.
"""

from collections.abc import Sequence
from datetime import time

from localoffer.when.types import Clock
from signpost.dates import ALL_DAY, ends_next_day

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
    if _is_all_day(clocks):
        return ALL_DAY, True
    if _pads_only_the_end(clocks):
        return _guess_from_figures(clocks)[0], False
    every_reading = _list_readings(clocks)
    readings = [hours for hours in every_reading if not part_of_day or hours[0].hour in part_of_day]
    if len(readings) == 1 and _is_ordinary(readings[0], clocks):
        return readings[0], True
    likeliest = readings or every_reading
    if any(map(_is_24_hour, clocks)) or (len(likeliest) == 1 and _may_be_overnight(likeliest[0])):
        return likeliest[0], False
    guess, is_clear = _guess_from_figures(clocks)
    return guess, is_clear and len(readings) > 1


def find_exact_hours(clocks: Sequence[Clock]) -> tuple[time, ...]:
    """Return the hours of a range that is overnight or on the 24-hour clock. People often slip over other ranges."""
    hours, _ = resolve_hours(clocks)
    if len(hours) <= 1:
        return ()
    return hours if _uses_24_hour_clock(clocks) or ends_next_day(*hours) else ()


def have_same_figures(times: Sequence[time], others: Sequence[time]) -> bool:
    """Return whether two ranges look the same on a clock face."""
    return [(at.hour % _NOON, at.minute) for at in times] == [(at.hour % _NOON, at.minute) for at in others]


def _is_24_hour(clock: Clock) -> bool:
    return not 0 < clock.hour <= _NOON


def _uses_24_hour_clock(clocks: Sequence[Clock]) -> bool:
    return any(_is_24_hour(clock) and not clock.half for clock in clocks)


def _is_all_day(clocks: Sequence[Clock]) -> bool:
    if len(clocks) == 1 or list_times(clocks[0]) != [ALL_DAY[0]]:
        return False
    return clocks[1][:2] == (24, 0) or list_times(clocks[1]) == [ALL_DAY[1]]


def _pads_only_the_end(clocks: Sequence[Clock]) -> bool:
    """Detect “10:30-02:30”, which a spreadsheet makes of a typed “2:30”. It could also be a night out."""
    start = clocks[0]
    end = clocks[-1]
    is_start_open = len(list_times(start)) > 1 and not start.is_padded
    return is_start_open and end.is_padded and len(list_times(end)) > 1


def _guess_from_figures(clocks: Sequence[Clock]) -> tuple[tuple[time, ...], bool]:
    """Return the usual hours with these figures, and whether no others are likely.

    A spreadsheet turns a typed “4:30” into 04:30 or 4:30 AM, so the rest of each clock is ignored.
    """
    morning, evening = _list_readings([Clock(clock.hour, clock.minute) for clock in clocks])
    is_early_or_late = morning[0].hour in _EARLY_OR_LATE
    lasts_all_day = is_early_or_late and morning[-1].hour > _NOON
    guess = morning if lasts_all_day or morning[0].hour in _USUAL_STARTS else evening
    ends_in_time = guess[0] <= guess[-1] < _LATE
    return guess, ends_in_time and (lasts_all_day or not is_early_or_late)


def _list_readings(clocks: Sequence[Clock]) -> list[tuple[time, ...]]:
    """Return the shortest readings: “11-1pm” is two hours, not fourteen."""
    options = []
    for clock in clocks:
        if not clock.half and (clock.is_padded or _uses_24_hour_clock(clocks)):
            options.append([time(clock.hour % 24, clock.minute)])
        else:
            options.append(list_times(clock))
    if len(clocks) == 1:
        return [(start,) for start in options[0]]
    pairs = [(start, end) for start in options[0] for end in options[1]]
    shortest = min(map(_count_minutes, pairs))
    return [pair for pair in pairs if _count_minutes(pair) == shortest]


def _count_minutes(hours: tuple[time, time]) -> int:
    start, end = (at.hour * 60 + at.minute for at in hours)
    return (end - start) % _DAY or _DAY


def _is_ordinary(hours: tuple[time, ...], clocks: Sequence[Clock]) -> bool:
    start = hours[0]
    if start < time(6):
        return False
    if len(hours) == 1 or start < hours[1]:
        return True
    return _is_night(start, hours[1], clocks)


def _is_night(start: time, end: time, clocks: Sequence[Clock]) -> bool:
    """Return whether hours that pass midnight are plainly meant to."""
    if start < time(17) or end >= time(_NOON):
        return False
    is_start_open = len(list_times(clocks[0])) > 1
    # People write “10-12am” for a morning that ends at midday.
    if is_start_open and end == time(0) and start.hour - _NOON not in _EARLY_OR_LATE:
        return False
    if end <= time(3):
        return True
    if is_start_open:
        return False
    if _uses_24_hour_clock(clocks) and clocks[1].is_padded:
        return True
    # “6pm-8am” may be a slip for 8pm, but “10pm-6am” cannot be one for 6pm.
    return end.replace(hour=end.hour + _NOON) <= start


def _may_be_overnight(hours: tuple[time, ...]) -> bool:
    start = hours[0]
    end = hours[-1]
    if start == time(0):
        return end < time(6)
    return start > time(_NOON) and time(7) <= end < start
