"""Detect queries about plans, boards or decisions. Only these include decisions in their results."""

import re
from functools import cache

from search.lib.analysis import plain, stop_words
from search.lib.data_files import rows
from search.lib.request_cache import cache_per_request


@cache_per_request
def asks_about_decisions(text: str) -> bool:
    """Return whether `text` is about council decisions. Never raises."""
    words = _compile_cue("other_sense").sub("", " ".join(plain(text)))
    return bool(_compile_cue("governance").search(words) or _compile_cue("plans").search(words))


@cache_per_request
def find_plan_subject(text: str) -> str:
    """Return the subject of a question about the council's plans, or "" for any other query."""
    words = " ".join(plain(text))
    plans = _compile_cue("plans")
    if not plans.search(words):
        return ""
    return " ".join(word for word in plans.sub("", words).split() if word not in stop_words())


@cache
def _compile_cue(name: str) -> re.Pattern[str]:
    patterns = [row["pattern"] for row in rows("governance_cues.csv") if row["cue"] == name]
    return re.compile(rf"\b(?:{'|'.join(patterns)})\b")
