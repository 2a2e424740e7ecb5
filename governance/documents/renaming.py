"""Suggest the names of a new edition and of its document, and find a document from a web address that it used to have."""

import re
from datetime import date

from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.urls import reverse

from governance.core.ledger import visibility
from governance.models import Document, Edition
from governance.models.hiding.reader import Redactor

# A year, with the next one's last two digits if it is written like 2026/27.
_YEAR = re.compile(r"\b((?:19|20)\d\d)(?:([/–-])(\d\d))?\b")
# The ledger entry of the edition for which the lead officer chose the document's name, whether or not it changed.
NAME_CHOSEN = "edition.name_chosen"


def can_be_renamed(document: Document) -> bool:
    """An action plan's web address is also that of its pages under /plan/, which do not redirect."""
    return document.kind != Document.Kind.ACTION_PLAN


def has_new_title(edition: Edition, previous: Edition) -> bool:
    """Return whether the title, apart from its years, is neither the previous edition's nor the document's."""
    name = remove_years(edition.title).casefold()
    old_names = [remove_years(title).casefold() for title in (previous.title, edition.document.title)]
    return name not in old_names


def select_by_any_slug(slug: str) -> QuerySet[Document]:
    """Select the document that has this slug, or had it before."""
    former_owners = Document.history.filter(slug=slug).values("id")
    return Document.objects.filter(Q(slug=slug) | Q(pk__in=former_owners))


def is_redacted_slug(document: Document, slug: str) -> bool:
    """Return whether the public would not be shown this slug, if the document still had it."""
    as_it_was = Document(pk=document.pk, slug=slug, overseen_by_id=document.overseen_by_id)
    return Redactor().address(as_it_was) != slug


def find_renamed_url(request: HttpRequest) -> str | None:
    """Return the present URL of a page that was asked for under a public document's former slug."""
    match = request.resolver_match
    if match is None or match.namespace != "governance" or "document" not in match.kwargs:
        return None
    slug = match.kwargs["document"]
    document = select_by_any_slug(slug).exclude(slug=slug).first()
    if document is None or is_redacted_slug(document, slug):
        return None
    if not visibility.public_documents().contains(document):
        return None
    return reverse(match.view_name, kwargs=match.kwargs | {"document": document.slug}, query=request.GET)


def suggest_details(last: Edition, today: date) -> dict[str, str]:
    """Return the title and period that follow on. If that period would be over already, it starts this year."""
    years = _list_years(last.period)
    if not years:
        return {"title": last.document.title, "period": ""}
    step = max(years[-1] - years[0], 1)
    if years[-1] + step < today.year:
        step = today.year - years[0]

    def advance(match: re.Match[str]) -> str:
        year, separator, short_year = match.groups()
        if int(year) not in years:  # such as the year of an Act
            return match[0]
        text = str(int(year) + step)
        if short_year:
            text += f"{separator}{(int(short_year) + step) % 100:02}"
        return text

    period = _YEAR.sub(advance, last.period)
    title = _YEAR.sub(advance, last.title)
    if title == last.title:
        title = f"{title} {period}"
    return {"title": title, "period": period}


def remove_years(title: str) -> str:
    """Return the words before a title's first year, or the whole title if it starts with one."""
    words = _YEAR.split(title)[0]
    return words.rstrip(" ,:(–-") or title


def _list_years(period: str) -> list[int]:
    years = []
    for year, _, short_year in _YEAR.findall(period):
        years.append(int(year))
        if short_year:
            years.append(int(year[:2] + short_year))
    return years
