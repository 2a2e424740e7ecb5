"""Find the stored text that may mention someone, in every column of every model."""

import json
import re
from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from fnmatch import fnmatchcase
from functools import cache
from typing import Any
from urllib.parse import parse_qsl, unquote

from django.apps import apps
from django.db import models
from django.utils import timezone
from wagtail.admin.models import FormState
from wagtail.blocks import StreamValue
from wagtail.fields import StreamField
from wagtail.models import ModelLogEntry, Page, PageLogEntry, Revision

from cms.integrations.personal_data.rules import DEFAULT, RULES, Action, Rule
from cms.models.site_import import OldPage, decompress_html
from governance.privacy.hiding.matching import searchable_text
from governance.privacy.hiding.reader import unredacted
from governance.privacy.subject_access import iter_strings

_TEXT_FIELDS = (models.CharField, models.TextField, models.JSONField, StreamField, models.FileField)
_UNREAD = (Action.SKIP, Action.REBUILD, Action.HAND_OVER)
# The first of these that a row has is its date.
_DATE_COLUMNS = ("timestamp", "last_published_at", "created_at", "frozen_on", "received_on", "last_updated_at")
# Pages come first, because their saved versions take their new slugs. Other tables are at 0, and copies are at 1.
_POSITIONS = {Page: -1, OldPage: 1, Revision: 1, PageLogEntry: 2, ModelLogEntry: 3}
_NOT_A_LETTER = re.compile(r"[\W_]+")
OLD_PAGE_COPY = "compressed_html"


@dataclass(frozen=True, slots=True)
class Cell:
    """One column of one row, with its value as text or JSON."""

    row: Any
    field: Any
    value: Any
    rule: Rule

    @property
    def model(self) -> Any:
        """The row's model or, for a past version, the model that it is a version of."""
        return get_current_model(type(self.row))

    @property
    def is_history(self) -> bool:
        return self.model is not type(self.row)

    @property
    def is_in_directory(self) -> bool:
        """Whether this is a listing's plain text or data, as opposed to a page's markup and addresses."""
        return self.model._meta.app_label == "localoffer" and not issubclass(self.model, Page)

    @property
    def saved_on(self) -> date | None:
        if self.is_in_directory and self.rule is DEFAULT:  # A listing's text is of no one date.
            return None
        moment = next(filter(None, (getattr(self.row, name, None) for name in _DATE_COLUMNS)), None)
        return timezone.localdate(moment) if isinstance(moment, datetime) else moment


def get_current_model(model: Any) -> Any:
    return getattr(model, "instance_type", model)  # set on history models


def list_text_fields(model: Any) -> list[Any]:
    """Return the columns of the model's own table that can hold words."""
    return [
        field
        for field in model._meta.local_concrete_fields
        if (isinstance(field, _TEXT_FIELDS) and not field.choices) or field.name == OLD_PAGE_COPY
    ]


@cache
def list_rules(model: Any, column: str) -> tuple[Rule, ...]:
    """Return the rules that may apply to a column, in order. The last applies to any row."""
    name = f"{get_current_model(model)._meta.label}.{column}"
    rules = []
    for rule in (*RULES, DEFAULT):
        if any(fnmatchcase(name, pattern) for pattern in rule.columns.split()):
            rules.append(rule)
            if rule.when is None:
                break
    return tuple(rules)


def squash(text: str) -> str:
    """Keep only the letters and digits, so that "Zoë O’Neil" is also found in "zoe-oneil.jpg" and in markup."""
    return _NOT_A_LETTER.sub("", searchable_text(unquote(text)))


def find_cells(clues: Collection[str]) -> list[Cell]:
    """Return the cells whose squashed text has one of the `clues`, with current text before history.

    This is a quick first pass, which also finds text that only happens to have the same letters.
    """
    cells: list[Cell] = []
    with unredacted():
        for model in sorted(apps.get_models(), key=_get_position):
            cells += _find_in_table(model, clues)
    return cells


def _get_position(model: Any) -> int:
    return _POSITIONS.get(model, int(get_current_model(model) is not model))


def _find_in_table(model: Any, clues: Collection[str]) -> Iterator[Cell]:
    fields = [
        field
        for field in list_text_fields(model)
        if any(rule.action not in _UNREAD for rule in list_rules(model, field.name))
    ]
    if not fields:
        return
    found: dict[Any, dict[Any, Any]] = {}
    rows = model._base_manager.order_by("-pk").values_list("pk", *(field.attname for field in fields))
    for pk, *stored in rows.iterator(chunk_size=100):
        values = {field: _read(field, value) for field, value in zip(fields, stored, strict=True) if value}
        if _has_clue(list(values.values()), clues):
            found[pk] = {field: value for field, value in values.items() if _has_clue(value, clues)}
    loaded = model._base_manager.in_bulk(found)
    for pk, values in found.items():
        if row := loaded.get(pk):
            for field, value in values.items():
                rule = next(rule for rule in list_rules(model, field.name) if not rule.when or rule.when(row))
                if rule.action not in _UNREAD:
                    yield Cell(row, field, value, rule)


def _read(field: Any, value: Any) -> Any:
    if isinstance(value, StreamValue):
        return value.get_prep_value()
    if field.name == OLD_PAGE_COPY:
        return decompress_html(value)
    if field.model is FormState:
        return [text for _, text in parse_qsl(value)] or value
    return value


def _has_clue(value: Any, clues: Collection[str]) -> bool:
    text = squash(" ".join(_iter_texts(value)))
    return any(clue in text for clue in clues)


def _iter_texts(value: Any) -> Iterator[str]:
    """Yield every string and key, including those in the JSON that a revision holds inside a string."""
    if isinstance(value, dict):
        value = [list(value), *value.values()]
    if isinstance(value, list):
        for item in value:
            yield from _iter_texts(item)
    elif isinstance(value, str):
        blocks = read_blocks(value)
        yield from iter_strings(value if blocks is None else blocks)


def read_blocks(text: str) -> Any:
    """Return the blocks that a revision holds as JSON inside a string, or None for any other text."""
    if text.startswith("[{"):
        with suppress(json.JSONDecodeError):
            return json.loads(text)
    return None
