"""Reduce a search to what may be counted about it. None of the family's own words is kept."""

import csv
from dataclasses import dataclass
from functools import cache
from urllib.parse import parse_qsl, urlsplit

from django.http import HttpRequest
from django.utils.text import capfirst

from search import registry
from search.parser.phrases import Phrases
from search.parser.tokens import TokenStream
from search.pipeline.parameters import SearchParameters
from search.pipeline.run import SearchResponse
from search.unmet_needs.summary import summarize_search
from signpost.caching.lookups import cache_until_changed
from signpost.resources import package_path

SEARCH_NOTE = "signpost.search_note"  # the key in request.META


@dataclass(frozen=True, slots=True)
class SearchNote:
    suggests_danger: bool = False
    is_new: bool = False
    not_found: tuple[str, ...] = ()


def note_search(request: HttpRequest, asked: SearchParameters, answer: SearchResponse, *, has_contacts: bool) -> None:
    """Leave a note on the request, for the middleware that counts it. Contact details can be a search's answer."""
    if answer.urgent:
        note = SearchNote(suggests_danger=True)
    elif not _is_new(request, asked):
        note = SearchNote()
    elif not answer.unlisted and (answer.result.total or answer.definition or answer.support_ids or has_contacts):
        note = SearchNote(is_new=True)
    else:
        note = SearchNote(is_new=True, not_found=_find_names(asked))
    request.META[SEARCH_NOTE] = note


def _is_new(request: HttpRequest, asked: SearchParameters) -> bool:
    """Filtering, sorting and paging repeat the words of the page before, and belong to its search."""
    if not asked.query or asked.request.page > 1:
        return False
    try:
        previous = urlsplit(request.headers.get("Referer", ""))
    except ValueError:
        return True
    return previous.path != request.path or dict(parse_qsl(previous.query)).get("q") != request.GET.get("q")


def _find_names(asked: SearchParameters) -> tuple[str, ...]:
    """Return the activities and topics in a search, other than those that it rules out."""
    request = asked.request
    wanted = request.corrected_question
    for part in asked.understood:
        if part.preference and part.preference.refused:
            wanted = wanted.replace(part.text, "")
    names = {capfirst(match.meaning) for match in _load_activities().find(TokenStream(wanted))}
    # Beside an activity, a word such as "school" or "transport" is a detail.
    if not names:
        names = {match.meaning for match in _load_topics().find(TokenStream(request.words))}
    codes = summarize_search(asked).codes
    names.update(topic.name for topic in registry.vocabulary("topic") if ("topic", topic.code) in codes)
    return tuple(sorted(names))


@cache_until_changed
def _load_topics() -> Phrases[str]:
    phrases = []
    for topic in registry.vocabulary("topic"):
        phrases += [(phrase, topic.name) for phrase in (topic.name, *topic.aliases)]
    return Phrases(phrases)


@cache
def _load_activities() -> Phrases[str]:
    lines = package_path("localoffer", "data/activities.csv").read_text("utf-8").splitlines()
    phrases = []
    for row in csv.DictReader(line for line in lines if not line.startswith("#")):
        phrases += [(phrase, row["name"]) for phrase in (row["name"], *row["aliases"].split("|"))]
    return Phrases(phrases)
