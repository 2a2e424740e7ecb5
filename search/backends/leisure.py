"""Find the documents that count as things to do, and those that a family cannot attend."""

from search.backends.embedded.columns import Bits, Columns
from search.documents import ADVICE_KINDS, ENDING, HAS_WAIT, LEISURE_TOPIC, NO_SPACES, PERIOD, PLACE
from search.lib import dates

# A playscheme or a stay and play is often filed only under one of the last two.
PLAY_TOPICS = (LEISURE_TOPIC, "short-breaks-and-respite", "early-years-and-childcare")
_END_OF_TIME = 2**62


def match_non_leisure(columns: Columns) -> Bits:
    """Return the events, services and guides on other topics, such as a benefits workshop."""
    is_leisure = columns.having("topic", (LEISURE_TOPIC,), all_of_them=False)
    if not is_leisure.any():
        return columns.nobody  # The site does not use this topic.
    doubtful = ~columns.having("kind", ("activity", PLACE), all_of_them=False)
    is_advice = columns.having("kind", ADVICE_KINDS, all_of_them=False)
    is_play = is_leisure | (columns.having("topic", PLAY_TOPICS, all_of_them=False) & ~is_advice)
    return doubtful & columns.alive & columns.having_any("topic") & ~is_play


def match_leisure(columns: Columns) -> Bits:
    """Return the activities, events and places to go, and whatever else is filed under things to do."""
    kinds = columns.having("kind", ("activity", "event", PLACE), all_of_them=False)
    return kinds | columns.having("topic", (LEISURE_TOPIC,), all_of_them=False)


def match_ended(columns: Columns) -> Bits:
    """Return the listings whose last session is over. The index is renewed daily, so this also reads the clock."""
    ending = columns.having("focus", (ENDING,), all_of_them=False)
    if not ending.any():
        return ending
    has_time_left = columns.on_during([(int(dates.now().timestamp()), _END_OF_TIME)])
    return ending & ~has_time_left & ~columns.having_any(PERIOD)


def match_unavailable(columns: Columns) -> Bits:
    return columns.having("focus", (NO_SPACES, HAS_WAIT), all_of_them=False) | match_ended(columns)
