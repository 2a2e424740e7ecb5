"""Read when an old page says that it was last updated."""

import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.utils import timezone
from lxml.html import HtmlElement

from cms.launch.site_import.extraction.elements import get_lineage, get_links
from signpost.tables.dates import parse_uk_date

_VERB = r"(?:updated?|modified|edited|changed|reviewed)"
_MONTH = r"(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*"
_DAY = r"\d\d?(?:st|nd|rd|th)?"
_STATEMENT_START = r"(?:^|(?<=[|•·.(])|(?<=\d{4}))\s*(?-i:(?=[A-Z]))"
_STATEMENT_END = r"(?:\s*[|•·.)]|[\s–—-]*$|(?= (?:next )?review))"
_SUBJECT = r"(?:(?:this )?page (?:was )?|date )"
_LEAD_IN = rf"(?:{_SUBJECT}(?:last )?{_VERB}|last {_VERB}|{_VERB}(?= ?:))(?: on| date)?[\s:–-]*"
_WEEKDAY = r"(?:[a-z]+day,? )?"
_DAY_FIRST = rf"{_DAY}[ -]{_MONTH},?[ -]\d{{2,4}}"
_MONTH_FIRST = rf"{_MONTH} {_DAY},? \d{{4}}"
_IN_FIGURES = r"\d{1,4}[/.-]\d\d?[/.-]\d{2,4}"
_DAY_OR_MONTH = rf"(?:(?P<day>{_DAY_FIRST}|{_MONTH_FIRST}|{_IN_FIGURES})|(?P<month>{_MONTH} \d{{4}}))"
_TIME = r"(?:,? (?:at |- )?\d\d?[:.]\d\d(?::\d\d)? ?(?:[ap]m)?)?"
_AUTHOR = r"(?: by(?: [\w'’-]+){1,4})?"
# A label is a statement of its own, which "the policy was last updated on 3 May 2024" is not.
_LABEL = re.compile(
    _STATEMENT_START + _LEAD_IN + _WEEKDAY + _DAY_OR_MONTH + _TIME + _AUTHOR + _STATEMENT_END, re.IGNORECASE
)
_HAS_VERB = re.compile(_VERB, re.IGNORECASE)
# The label, its colon and its date may each have an element.
_MAX_RUNS = 3
# Open Graph, Dublin Core, eGMS and schema.org names all end in one of these.
_METADATA_NAME = re.compile(r"(?:modified|updated)(?:[_-](?:time|at|date))?$", re.IGNORECASE)
_JSON_LD = re.compile(r'"dateModified"\s*:\s*"([^"]+)"')
_ISO_DATE = re.compile(r"\d{4}-\d\d-\d\d")


@dataclass(frozen=True)
class _Label:
    """`runs` are the lxml text nodes that `match` was found in."""

    runs: list[Any]
    match: re.Match[str]
    day: date


def take_label_date(body: HtmlElement) -> date | None:
    """Remove the page's "Last updated" label, and return its date unless that is in the future.

    Labels that disagree belong to parts of the page, so they stay.
    """
    labels = _find_labels(body)
    labels = [label for label in labels if "reviewed" not in label.match[0].lower()] or labels
    if len({label.day for label in labels}) != 1:
        return None
    for label in labels:
        _remove_label(label)
    day = labels[0].day
    return day if day <= timezone.localdate() else None


def read_metadata_date(root: HtmlElement, html: str) -> date | None:
    stamps = []
    for element in root.xpath("//meta | //*[@itemprop]"):
        name = element.get("name") or element.get("property") or element.get("itemprop", "")
        if _METADATA_NAME.search(name):
            stamps.append(element.get("content") or element.get("datetime", ""))
    stamps += _JSON_LD.findall(html)
    return next(filter(None, map(read_timestamp, stamps)), None)


def read_timestamp(text: str) -> date | None:
    """Return a date from before today. Some sites stamp every page with the time that it was requested."""
    iso_date = _ISO_DATE.match(text.strip())
    day = _parse(iso_date[0] if iso_date else text)
    return day if day and day < timezone.localdate() else None


def _parse(text: str) -> date | None:
    with suppress(ValueError):
        return parse_uk_date(text)
    return None


def _find_labels(body: HtmlElement) -> list[_Label]:
    runs = [run for run in body.xpath(".//text()") if run.strip()]
    labels = []
    for start, run in enumerate(runs):
        if not _HAS_VERB.search(run) or _is_about_a_link(run):
            continue
        if label := _read_label(runs[start : start + _MAX_RUNS]):
            labels.append(label)
    return labels


def _read_label(runs: list[Any]) -> _Label | None:
    for count in range(1, len(runs) + 1):
        text = " ".join(" ".join(runs[:count]).split())
        match = _LABEL.search(text)
        if match and (count == 1 or not text[: match.start()].strip("(")):
            day = _parse(match["day"] or f"1 {match['month']}")
            return _Label(runs[:count], match, day) if day else None
    return None


def _get_holder(run: Any) -> HtmlElement:
    return run.getparent().getparent() if run.is_tail else run.getparent()


def _is_about_a_link(run: Any) -> bool:
    """Say whether the text is in an entry that links to a file or another page, whose date it would be."""
    for element in get_lineage(_get_holder(run)):
        if element.tag in ("a", "p", "li", "tr"):
            is_entry = len(element.text_content()) < 300
            return is_entry and any(not link.startswith("#") for link in get_links(element))
    return False


def _remove_label(label: _Label) -> None:
    text = label.match.string
    rest = f"{text[: label.match.start()]} {text[label.match.end() :]}"
    for run in label.runs[:-1]:
        _replace_run(run, "")
    _replace_run(label.runs[-1], rest)
    # A link to the page's list of changes means nothing without the label.
    holder = _get_holder(label.runs[0])
    for link in holder.xpath("a[starts-with(@href, '#')]"):
        if _HAS_VERB.search(link.text_content()):
            link.drop_tree()


def _replace_run(run: Any, text: str) -> None:
    if run.is_tail:
        run.getparent().tail = text
    else:
        run.getparent().text = text
