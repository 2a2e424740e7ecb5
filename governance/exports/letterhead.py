"""Whose paper it is printed on. The app that knows the council registers where to ask; governance does not
know it."""

from collections.abc import Callable
from dataclasses import dataclass

from django.http import HttpRequest


@dataclass(frozen=True, slots=True)
class Letterhead:
    """The council's name, and a mark for what is no real document, such as a demonstration's."""

    name: str
    mark: str = ""


_sources: list[Callable[[HttpRequest | None], Letterhead]] = []


def register(source: Callable[[HttpRequest | None], Letterhead]) -> None:
    """From now on `source` says whose paper it is; the last one registered counts."""
    _sources.append(source)


def of(request: HttpRequest | None) -> Letterhead:
    """Return the letterhead of the request's site, or of the default site when there is no request."""
    return _sources[-1](request) if _sources else Letterhead("")
