"""Pages of another app that are listed with the guides."""

from collections.abc import Callable
from dataclasses import dataclass

from localoffer.models import Term


@dataclass(frozen=True, slots=True)
class ListedPage:
    """A public page. Only advice appears in a search that is filtered by its topic."""

    pk: int
    title: str
    address: str
    topic: Term | None
    is_advice: bool

    @property
    def topic_codes(self) -> tuple[str, ...]:
        return self.topic.codes if self.topic else ()


_loaders: list[Callable[[], list[ListedPage]]] = []


def register(load: Callable[[], list[ListedPage]]) -> None:
    _loaders.append(load)


def get_listed_pages() -> list[ListedPage]:
    return [page for load in _loaders for page in load()]
