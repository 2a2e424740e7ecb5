"""Divide the parts of one or more cells into a group for each session."""

from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise, takewhile

from localoffer.when.grammar import find_parts, get_values
from localoffer.when.remarks import is_harmless_remark
from localoffer.when.tokens import BY_APPOINTMENT
from localoffer.when.types import DAY_CODES, DAY_KINDS, Doubt, Kind, Part, Repeat

Group = list[Part]

_DAYS_OR_DATES = (*DAY_KINDS, Kind.DATES)
# A session has at most one of each, so a second one starts another session.
_SLOTS = (DAY_KINDS, (Kind.DATES,), (Kind.HOURS,))
_LIMITS = (Kind.SEASON, Kind.PERIOD, Kind.REPEAT, Kind.EXCEPTION, Kind.MONTH_RANGE)
_PUNCTUATION = (Kind.BREAK, Kind.COMMA, Kind.BRACKET)
_PROSE = (Kind.WORD, Kind.REMARK, Kind.AGE, Kind.YEARS)
_WORKING_WEEK = 5


def select(parts: Sequence[Part], *kinds: Kind) -> Group:
    return [part for part in parts if part.kind in kinds]


def get_weekdays(parts: Sequence[Part]) -> set[str]:
    return {code[-2:] for codes in get_values(parts, *DAY_KINDS) for code in codes}


def group_cells(cells: Sequence[str], doubts: list[Doubt]) -> list[Group]:
    """Return each session's parts, and add to `doubts`. The cell with the most sessions leads."""
    groups, *others = sorted((_group_cell(cell, doubts) for cell in cells), key=len, reverse=True)
    for other in others:
        shares = _share_out(other, groups, doubts)
        groups = [group + share for group, share in zip(groups, shares, strict=True)]
    return groups


def _share_out(cell: list[Group], groups: list[Group], doubts: list[Doubt]) -> list[Group]:
    """Return the parts of another cell that belong to each of `groups`."""
    if len(groups) == 1:
        return cell
    if len(cell) > 1:
        doubts.append(Doubt.WHICH_SESSION)
        return (cell * len(groups))[: len(groups)]
    (parts,) = cell
    weekdays = get_weekdays(parts)
    rest = [part for part in parts if part.kind not in (Kind.DAY, Kind.DAYS)]
    if weekdays == set().union(*map(get_weekdays, groups)):
        return [rest] * len(groups)
    if 1 < len(weekdays) < _WORKING_WEEK and not select(groups[0], Kind.DATES):
        doubts.append(Doubt.WHICH_SESSION)
        days = select(parts, *DAY_KINDS)[0]
        if len(days.value) == len(groups):
            return [[days._replace(value=(code,)), *rest] for code in days.value]
    return [parts] * len(groups)


def _group_cell(text: str, doubts: list[Doubt]) -> list[Group]:
    parts = [part for part in _join_prose(text, doubts) if part.kind != Kind.FILLER]
    if parts and parts[-1].kind == Kind.TO:
        doubts.append(Doubt.UNREAD)
    for at, (previous, part) in enumerate(pairwise(parts), 1):
        if previous.kind == Kind.AND and part.kind == Kind.SEASON:
            # “Weekends and holidays” is not limited to the holidays.
            parts[at] = part._replace(kind=Kind.VAGUE)
        elif previous.kind == Kind.TO and previous.text[0].isalpha() and part.kind == Kind.DATES:
            parts[at] = part._replace(kind=Kind.PERIOD, value=(None, part.value[-1]))
    if _may_limit_something_else(parts):
        doubts.append(Doubt.WHICH_SESSION)
    groups = _split(_spell_out_daily(parts))
    if len(groups) > 1:
        _share_limits(groups, doubts)
        _share_days(groups, doubts)
        _share_hours(groups, doubts)
    return groups


def _may_limit_something_else(parts: Group) -> bool:
    """Detect “online Nov-Feb” and “closed Mondays Nov-Feb”, where the months are not those of the session."""
    parts = [part for part in parts if part.kind != Kind.FROM]
    kinds = [part.kind for part in parts]
    for at, kind in enumerate(kinds):
        before = kinds[:at][::-1]
        after = kinds[at + 1 : at + 2]
        if kind == Kind.EXCEPTION and before[:1] == [Kind.LABEL] and not _only_closes_days(parts[at]):
            return True
        if kind != Kind.MONTH_RANGE:
            continue
        if Kind.EXCEPTION in takewhile(lambda earlier: earlier not in (Kind.BREAK, Kind.HOURS), before):
            return True
        if before[:1] in ([Kind.LABEL], [Kind.AND]) or before[:2] == [Kind.BRACKET, Kind.LABEL]:
            return True
        starts_clause = bool(before) and before[0] in _PUNCTUATION
        if starts_clause and after in ([Kind.LABEL], [Kind.EXCEPTION]):
            return True
    return False


def _join_prose(text: str, doubts: list[Doubt]) -> Iterator[Part]:
    """Yield a cell's parts, with prose as one part: a LABEL if it is a harmless remark, or else a WORD."""
    has_hours = False
    for _, run in groupby(find_parts(text), lambda part: part.kind in _PUNCTUATION):
        phrase = list(run)
        if has_hours or select(phrase, Kind.HOURS):
            phrase = [part._replace(kind=Kind.REMARK) if part.value == BY_APPOINTMENT else part for part in phrase]
        start = next((at for at, part in enumerate(phrase) if part.kind in _PROSE), len(phrase))
        while 0 < start < len(phrase) and phrase[start - 1].kind in (Kind.FILLER, Kind.LABEL, Kind.EXCEPT):
            start -= 1
        yield from phrase[:start]
        has_hours = has_hours or bool(select(phrase[:start], Kind.HOURS))
        prose = phrase[start:]
        if not prose:
            continue
        is_about_time = any(part.kind.is_about_time for part in prose)
        if has_hours and is_harmless_remark(prose):
            is_about_time = False
        if is_about_time:
            doubts.append(Doubt.UNREAD)
        # The day in “Saturdays 10-12, book for Thursday” is no part of the guess.
        if is_about_time and not (has_hours and select(prose, Kind.REMARK)):
            if has_hours:
                yield from _find_name(prose, text)
            yield from (part for part in prose if part.kind not in _PROSE)
        else:
            is_place = prose[0].text in ("at", "@")
            kind = Kind.LABEL if is_place or select(prose, Kind.REMARK, Kind.LABEL) else Kind.WORD
            yield Part(kind, None, text[prose[0].start : prose[-1].end], prose[0].start, prose[-1].end)


def _find_name(prose: Group, text: str) -> Iterator[Part]:
    """Yield the words that introduce a later session's own days and hours, as in “quiet hour Saturdays 9-10am”."""
    days = select(prose, *_DAYS_OR_DATES)
    hours = select(prose, Kind.HOURS)
    if days and hours:
        start = prose[0].start
        end = min(days[0].start, hours[0].start)
        yield Part(Kind.WORD, None, text[start:end].strip(" :-–"), start, end)


def _split(parts: Group) -> list[Group]:
    hours = select(parts, Kind.HOURS)
    days = select(parts, *_DAYS_OR_DATES)
    has_days_first = hours and days and days[0].start < hours[0].start
    groups: list[Group] = [[]]
    for part in parts:
        group = groups[-1]
        is_second = any(part.kind in slot and select(group, *slot) for slot in _SLOTS)
        leads_hours = has_days_first and part in days and part.start < hours[-1].start
        if is_second or (leads_hours and select(group, Kind.HOURS)):
            end = _find_end(group)
            groups[-1:] = [group[:end], group[end:]]
        groups[-1].append(part)
    return groups


def _find_end(group: Group) -> int:
    """Return the position of the strongest separator after a session's days and hours."""
    last = group.index(select(group, *_DAYS_OR_DATES, Kind.HOURS)[-1])
    for kind in (Kind.BREAK, Kind.COMMA, Kind.AND):
        if separators := select(group[last:], kind):
            return group.index(separators[-1])
    return len(group)


def _spell_out_daily(parts: Group) -> Group:
    """Give “daily” its days, so that it does not take Friday from “daily 9-5; Fridays 6-8pm”."""
    if len(select(parts, Kind.HOURS)) < 2 or not get_weekdays(parts) or select(parts, Kind.DATES, Kind.PERIOD):
        return parts
    spelled = []
    for _, run in groupby(parts, lambda part: part.kind in _PUNCTUATION):
        phrase = list(run)
        lacks_days = select(phrase, Kind.HOURS) and not get_weekdays(phrase)
        for part in phrase:
            if lacks_days and part.kind == Kind.REPEAT and part.value == Repeat("day"):
                spelled.append(part._replace(kind=Kind.DAYS, value=DAY_CODES))
            else:
                spelled.append(part)
    return spelled


def _share_limits(groups: list[Group], doubts: list[Doubt]) -> None:
    """Share a limit such as “Term time only” that comes before or after all the sessions."""
    last = groups[-1]
    ending = last[last.index(select(last, *_DAYS_OR_DATES, Kind.HOURS)[-1]) :]
    breaks = select(ending, Kind.BREAK)
    closing = ending[ending.index(breaks[0]) :] if breaks else []
    for group in groups[:-1]:
        group.extend(select(closing, Kind.LABEL))
    # As in “Sat 10-12 and 2-4”. After a comma, the hours may replace the first ones.
    have_same_days = all(select(group[:1], Kind.AND) and not select(group, *_DAYS_OR_DATES) for group in groups[1:])
    for kind in _LIMITS:
        limited = [group for group in groups if _get_limits(group, kind)]
        if len(limited) in (0, len(groups)):
            continue
        limits = _get_limits(limited[0], kind)
        is_outside = limits[0] in ending or limits[0] == groups[0][0]
        if len(limited) > 1 or not is_outside:
            doubts.append(Doubt.WHICH_SESSION)
            continue
        is_heading = kind in (Kind.SEASON, Kind.MONTH_RANGE) and limits[0] == groups[0][0]
        if not (limits[0] in closing or is_heading or have_same_days or _only_closes_days(limits[0])):
            doubts.append(Doubt.WHICH_SESSION)
        for group in groups:
            group.extend(limit for limit in limits if limit not in group)


def _get_limits(group: Group, kind: Kind) -> Group:
    # “Weekly” and “of the month” add nothing to their own days.
    usual = Repeat("month" if select(group, Kind.MONTHLY_DAYS) else "week")
    return [part for part in select(group, kind) if part.value != usual]


def _only_closes_days(limit: Part) -> bool:
    return limit.kind == Kind.EXCEPTION and all(part.kind in (*DAY_KINDS, Kind.BANK_HOLIDAY) for part in limit.value)


def _share_days(groups: list[Group], doubts: list[Doubt]) -> None:
    """Give both sessions in “Sat 10-12 and 2-4pm” their day."""
    has_days_first = select(groups[0], *_DAYS_OR_DATES)
    ordered = groups if has_days_first else groups[::-1]
    for previous, group in pairwise(ordered):
        if select(group, *_DAYS_OR_DATES):
            continue
        group.extend(select(previous, *_DAYS_OR_DATES))
        hours = sorted(select(previous + group, Kind.HOURS), key=lambda part: part.start)
        # In “10am and 2pm”, the second time could be the end.
        may_be_end = any(len(part.value) == 1 for part in hours)
        may_be_one_each = len(get_weekdays(group)) == len(groups)
        if may_be_end or may_be_one_each or _may_be_ages(hours, previous + group):
            doubts.append(Doubt.WHICH_SESSION)


def _may_be_ages(hours: Group, parts: Group) -> bool:
    """Detect the plain numbers in “4-5pm (9-12)”."""
    are_plain = [not any(clock.half or clock.has_minutes for clock in part.value) for part in hours]
    is_listed = any(hours[0].end <= part.start < hours[-1].start for part in select(parts, Kind.AND, Kind.COMMA))
    return any(are_plain) and not (is_listed and are_plain[0])


def _share_hours(groups: list[Group], doubts: list[Doubt]) -> None:
    hours = [part for group in groups for part in select(group, Kind.HOURS)]
    for group in groups:
        if hours and not select(group, Kind.HOURS):
            doubts.append(Doubt.WHICH_SESSION)
            group.append(hours[0])
        # “Fri 5pm - Sun 2pm” is one stay.
        if group[-1].kind == Kind.TO:
            doubts.append(Doubt.WHICH_SESSION)
