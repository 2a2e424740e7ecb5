"""Adapters for earlier releases' comparison of old URLs."""

from cms.redirects.matching import RedirectMap, compare_spelling
from signpost.pages.old_urls import OldUrl


def score_match(old_url: str, url: str) -> tuple[int, bool, bool] | None:
    """Return the number of shared parameters and whether the path and case are the same, or None if there is no match."""
    if not OldUrl.parse(old_url.lower()).answers_for(OldUrl.parse(url.lower())):
        return None
    return compare_spelling(old_url, url)


def has_match(self: RedirectMap, url: str) -> bool:
    return self.find(url) is not None
