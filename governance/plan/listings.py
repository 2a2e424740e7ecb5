"""Look up Local Offer listings. The site registers a directory, because governance imports no other app."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Protocol


@dataclass(frozen=True, slots=True)
class Listing:
    id: str
    name: str
    url: str


class Directory(Protocol):
    """Finds published listings only."""

    def find_by_ids(self, ids: Collection[str]) -> list[Listing]: ...

    def find_by_url(self, url: str) -> Listing | None: ...


_directories: list[Directory] = []


def register(directory: Directory) -> None:
    _directories.append(directory)


def find_by_ids(ids: Collection[str]) -> dict[str, Listing]:
    found = _directories[-1].find_by_ids(ids) if _directories and ids else []
    return {listing.id: listing for listing in found}


def find_by_url(url: str) -> Listing | None:
    return _directories[-1].find_by_url(url) if _directories else None
