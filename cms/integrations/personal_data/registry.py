"""Find the cells outside governance that may mention someone, in every column of every model."""

import json
from collections.abc import Callable
from datetime import date, datetime
from fnmatch import fnmatchcase
from functools import cache
from typing import Any
from urllib.parse import parse_qsl

from django.apps import apps
from django.utils import timezone
from wagtail.admin.models import FormState
from wagtail.models import ModelLogEntry, Page, PageLogEntry, Revision

from cms.integrations.personal_data.rules import DEFAULT, RULES, Action, Rule
from cms.models.site_import import OldPage, decompress_html
from governance.privacy.erasure import cells
from governance.privacy.erasure.cells import Cell, get_current_model
from governance.privacy.erasure.governed import Owners
from localoffer.models import Comment

_UNREAD = (Action.SKIP, Action.REBUILD, Action.HAND_OVER)
# The first of these that a row has is its date.
_DATE_COLUMNS = ("timestamp", "last_published_at", "created_at", "frozen_on", "received_on", "last_updated_at")
# Current text comes before its copies. Other tables are at 0, and their histories at 1.
_POSITIONS = {Page: -1, OldPage: 1, Revision: 1, PageLogEntry: 2, ModelLogEntry: 3}
OLD_PAGE_COPY = "compressed_html"


def list_text_fields(model: Any) -> list[Any]:
    packed = [model._meta.get_field(OLD_PAGE_COPY)] if model is OldPage else []
    return [*cells.list_text_fields(model), *packed]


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


def get_rule(cell: Cell) -> Rule:
    return next(rule for rule in list_rules(cell.model, cell.field.name) if not rule.when or rule.when(cell.row))


def find_cells(is_wanted: Callable[[str], bool]) -> list[Cell]:
    """Return the wanted cells that one officer can see, with current text before history."""
    found = []
    for model in sorted(apps.get_models(), key=_get_position):
        fields = [field for field in list_text_fields(model) if _is_read(model, field)]
        found += cells.find_cells(model._base_manager.all(), fields, is_wanted, _read)
    owners = Owners()
    return [cell for cell in found if _is_ours(cell, owners)]


def _get_position(model: Any) -> int:
    return _POSITIONS.get(model, int(get_current_model(model) is not model))


def _is_read(model: Any, field: Any) -> bool:
    return any(rule.action not in _UNREAD for rule in list_rules(model, field.name))


def _is_ours(cell: Cell, owners: Owners) -> bool:
    action = get_rule(cell).action
    return action is Action.RESTRICT or (action not in _UNREAD and not owners.get_subject(cell))


def _read(field: Any, value: Any) -> str:
    """These two are unpacked only to be read. Erasure deletes them whole."""
    if field.name == OLD_PAGE_COPY:
        return decompress_html(value)
    if field.model is FormState:
        return json.dumps([text for _, text in parse_qsl(value)] or [value])
    return cells.read_text(field, value)


def is_in_directory(cell: Cell) -> bool:
    return cell.model._meta.app_label == "localoffer" and not issubclass(cell.model, Page)


def get_date(cell: Cell) -> date | None:
    if (
        is_in_directory(cell) and cell.model is not Comment and get_rule(cell) is DEFAULT
    ):  # A listing's text is of no one date.
        return None
    moment = next(filter(None, (getattr(cell.row, name, None) for name in _DATE_COLUMNS)), None)
    return timezone.localdate(moment) if isinstance(moment, datetime) else moment
