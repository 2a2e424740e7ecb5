"""Add ungoverned pages and library files, with their addresses and history, to the subject access search."""

from collections.abc import Collection, Iterator
from datetime import date

from django.urls import reverse

from cms.integrations.personal_data.eraser import Eraser
from cms.integrations.personal_data.website import records
from cms.integrations.personal_data.website.changes import iter_paragraphs
from governance.data_protection.page_comments import find_comments
from governance.data_protection.subject_access import SearchMatch
from governance.models.redaction.matching import normalize_text

_KINDS = {records.PAGE: "page", records.IMAGE: "picture", records.DOCUMENT: "document"}


def find_website_matches(names: Collection[str], period: tuple[date, date]) -> Iterator[SearchMatch]:
    """Yield one match for each page or file. Text that has no date matches any period."""
    eraser = Eraser([], names)
    # Editors' comments have their own results.
    comments = {" ".join(comment.text.split()) for comment in find_comments()}
    found: dict[str, dict[str, records.StoredText]] = {}
    for stored in records.iter_stored_texts():
        if stored.saved_on and not period[0] <= stored.saved_on <= period[1]:
            continue
        for text, is_address in iter_paragraphs(stored):
            if text not in comments and _mentions(text, is_address, names, eraser):
                found.setdefault(stored.place, {}).setdefault(text, stored)
    governed = records.get_governed_places() if found else set()
    for place, texts in found.items():
        kind, pk = records.split_place(place)
        quotes = "; ".join(f"{stored.where}: “{text}”" for text, stored in texts.items())
        dates = [stored.saved_on.isoformat() for stored in texts.values() if stored.saved_on]
        url, removal = _get_removal(place, texts, names, is_governed=place in governed)
        yield SearchMatch(
            subject=f"{kind}:{pk}",
            kind=_KINDS.get(kind, "redirect or link"),
            entered=max(dates, default=""),
            says=f"{records.describe_place(place)}: {quotes}",
            url=url,
            removal=removal,
        )


def _mentions(text: str, is_address: bool, names: Collection[str], eraser: Eraser) -> bool:
    normalized = normalize_text(text)
    if any(name in normalized for name in names):
        return True
    return eraser.is_in_url(text) if is_address else eraser.clean_joined_names(text) != text


def _get_removal(place: str, texts: Collection[str], names: Collection[str], *, is_governed: bool) -> tuple[str, str]:
    """Return the URL to open, and what to do there."""
    if is_governed:
        removal = (
            "It belongs to a strategy or plan, so two officers must erase that version. "
            "Then ask an editor to delete any file that is left, and search again."
        )
        return reverse("governance_admin:register-erasures"), removal
    name = _choose_name(texts, names)
    url = reverse("erase-name", args=[place], query={"name": name})
    eraser = Eraser([], [name])
    if any(eraser.is_in_url(text) or eraser.find_spellings(text) for text in texts):
        return url, "Open it and select “Erase name permanently”."
    return url, "Search again for the whole name. Part of a word cannot be erased."


def _choose_name(texts: Collection[str], names: Collection[str]) -> str:
    """Capitals sort first, so the link erases Will and leaves "will"."""
    eraser = Eraser([], names)
    spellings = [spelling for text in texts for spelling in eraser.find_spellings(text)]
    in_addresses = [name for name in names if any(map(Eraser([], [name]).is_in_url, texts))]
    return min(spellings or in_addresses or names)
