"""Adapters for the caches."""

from collections.abc import Callable
from typing import Any

from signpost.caching.lookups import cache_until_changed


def while_unchanged(work: Callable[..., Any]) -> Callable[..., Any]:
    return cache_until_changed(work)


def install_site_cache() -> None:
    """Do nothing, because `signpost.caching.sites.find_site` caches sites without being installed."""
