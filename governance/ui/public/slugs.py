"""Look up a document, edition or indicator by slug.

If a title is redacted, the public sees a neutral slug (see `models/hiding/reader.py`). The old URL returns 410
and does not redirect, so it reveals neither the content nor the new URL.
"""

from typing import Any

from django.db.models import QuerySet
from django.http import Http404

from governance.models.hiding.reader import neutral_slug


class GoneError(Exception):
    """The slug has been redacted."""


def get_by_slug(address: str, rows: QuerySet) -> Any:
    """Return the row with this slug, as the current reader sees it. Raise GoneError if it is redacted, or Http404."""
    if row := rows.filter(slug=address).first():
        if row.slug != address:
            raise GoneError
        return row
    number = address.rpartition("-")[2]
    row = rows.filter(pk=int(number)).first() if number.isdecimal() and len(number) < _MAX_PK_DIGITS else None
    if row is None or row.slug != address or address != neutral_slug(row):
        raise Http404
    return row


# No primary key has this many digits.
_MAX_PK_DIGITS = 10
