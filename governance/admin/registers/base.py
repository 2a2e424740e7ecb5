"""The definition of a read-only register."""

from collections.abc import Callable
from dataclasses import dataclass

from django.db.models import Model, QuerySet


@dataclass(frozen=True, slots=True)
class Register:
    """A register's configuration. `word` is its URL slug, and `columns` maps accessors to headings."""

    word: str
    title: str
    about: str
    model: type[Model]
    columns: dict[str, str]
    filters: tuple[str, ...]
    rows: Callable[[], QuerySet]
    # The name of the body action that adds an entry.
    adds: str = ""
