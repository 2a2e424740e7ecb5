"""Find where a record's short word, such as "Hope", also appears outside the record and its copies.

There it may be an ordinary word or someone else's name, so the monitoring officer decides.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from django.apps import apps
from django.db.models import Model

from governance.core.ledger.serializers import subject_of
from governance.models import Membership
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS, SLUG_COLUMN
from governance.models.hiding.hidden import build_short_matchers, scopes, withheld_parts
from governance.models.hiding.matching import TextMatcher
from governance.models.hiding.related_rows import repeat_scopes
from signpost.database.erasure import ERASED


@dataclass(frozen=True, slots=True)
class Mention:
    """A field of another record that contains the word."""

    row: Model
    column: str
    matcher: TextMatcher

    @property
    def key(self) -> str:
        return f"{subject_of(self.row)}:{self.column}"


def find_mentions(row: Model) -> list[Mention]:
    """Return the public fields that redacting the row would hide its text in, if that text were longer."""
    matchers = _build_readable_matchers(row)
    if not matchers:
        return []
    subject = subject_of(row)
    is_name = isinstance(row, Membership)
    within = scopes([subject])[subject]
    hidden = withheld_parts()
    mentions = []
    for mention in _iter_matches(matchers):
        other = subject_of(mention.row)
        if {"", mention.column} & hidden.get(other, {}).keys():
            continue
        other_scopes = repeat_scopes(other)
        is_copy = mention.matcher.within & other_scopes
        if not is_copy and (is_name or within & other_scopes):
            mentions.append(mention)
    return mentions


def _build_readable_matchers(row: Model) -> list[TextMatcher]:
    """Leave out any word that the current user cannot read in the row, because the matches would reveal it."""
    columns = PUBLIC_TEXT_COLUMNS.get(str(row._meta.model_name), ())
    readable = [row.person.name] if isinstance(row, Membership) else [getattr(row, column) for column in columns]
    matchers = build_short_matchers(subject_of(row), dict.fromkeys(columns or [""], ERASED))
    return [matcher for matcher in matchers if any(map(matcher.is_in, readable))]


def _iter_matches(matchers: list[TextMatcher]) -> Iterator[Mention]:
    for kind, columns in PUBLIC_TEXT_COLUMNS.items():
        for row in apps.get_model("governance", kind)._default_manager.order_by("pk").iterator():
            for column in columns:
                text = getattr(row, column)
                found = [matcher for matcher in matchers if matcher.is_in(text)]
                if found and column != SLUG_COLUMN:
                    yield Mention(row, column, found[0])
