"""Tell a remark such as “Please book by Thursday” from one that changes when the session runs."""

from collections.abc import Sequence

from localoffer.when.types import Kind, Part, Repeat

_BEFORE_DEADLINE = ("by", "before", "opens", "closes", "close")
_AFTER_NOTICE = ("advance", "ahead", "before", "beforehand", "notice", "prior", "early")
_DEADLINE = (Kind.DAY, Kind.DAYS, Kind.DATES, Kind.HOURS, Kind.PART_OF_DAY, Kind.NUMBER, Kind.UNIT, Kind.FILLER)
_NOTICE = (Kind.NUMBER, Kind.UNIT, Kind.NO_TIMES, Kind.MINUTES, Kind.FILLER)
_WEEKLY_OR_DAILY = (Repeat("week"), Repeat("day"))


def is_harmless_remark(parts: Sequence[Part]) -> bool:
    """Return whether the parts are a remark whose words about time are all about something else, such as booking."""
    if not any(part.kind == Kind.REMARK for part in parts):
        return False
    about_time = [at for at, part in enumerate(parts) if part.kind.is_about_time]
    return all(_is_aside(parts[at], parts[:at][::-1], parts[at + 1 :]) for at in about_time)


def is_deadline(before: Sequence[Part]) -> bool:
    """Detect what follows “book by”. The nearest of the parts `before` it comes first."""
    is_in_remark = any(part.kind == Kind.REMARK for part in before)
    return is_in_remark and _find_word_beyond(before, _DEADLINE) in _BEFORE_DEADLINE


def _is_aside(part: Part, before: Sequence[Part], after: Sequence[Part]) -> bool:
    if part.kind in _DEADLINE and is_deadline(before):
        return True
    if part.kind in _NOTICE and _find_word_beyond(after, _NOTICE) in _AFTER_NOTICE:
        return True
    match part.kind:
        case Kind.EXCEPT:  # “booking not required”, unlike “not running”
            return bool(after) and after[0].kind == Kind.REMARK
        case Kind.NUMBER:  # “only 12 places”, “limited to 12”
            counted = after[:1] or before[:1]
            return any(neighbour.kind in (Kind.REMARK, Kind.WORD, Kind.LABEL) for neighbour in counted)
        case Kind.ORDINAL:  # “call first”
            return part.text.lower() == "first" and not after
        case Kind.UNIT:  # “pay on the day”
            return part.text.lower() == "day"
    return part.kind == Kind.REPEAT and part.value in _WEEKLY_OR_DAILY and bool(before)


def _find_word_beyond(parts: Sequence[Part], skipped: Sequence[Kind]) -> str:
    return next((part.text.lower() for part in parts if part.kind not in skipped), "")
