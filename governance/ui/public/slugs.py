"""Look up a document, edition or indicator by slug.

If a title is redacted, the public sees a neutral slug (see `models/redaction/reader.py`). The old URL returns 410
and does not redirect, so it reveals neither the content nor the new URL.
"""

from typing import Any

from django.db.models import QuerySet
from django.http import Http404, HttpRequest
from django.urls import reverse

from governance.core.ledger import visibility
from governance.documents import renaming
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


def find_renamed_url(request: HttpRequest) -> str | None:
    """Return the present URL of a page that was asked for under a public document's former slug."""
    match = request.resolver_match
    if match is None or match.namespace != "governance" or "document" not in match.kwargs:
        return None
    slug = match.kwargs["document"]
    document = renaming.select_by_any_slug(slug).exclude(slug=slug).first()
    if document is None or renaming.is_redacted_slug(document, slug):
        return None
    if not visibility.public_documents().contains(document):
        return None
    return reverse(match.view_name, kwargs=match.kwargs | {"document": document.slug}, query=request.GET)


# No primary key has this many digits.
_MAX_PK_DIGITS = 10
