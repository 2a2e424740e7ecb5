"""Render result cards, reusing the HTML of a listing whose data has not changed.

The distance and the unmatched filters come from a family's query, so they are filled in after the cache.
"""

from datetime import date, datetime
from functools import lru_cache
from typing import Any, NamedTuple

from jinja2 import Environment, Template, pass_context
from jinja2.runtime import Context
from markupsafe import Markup, escape

from localoffer.listings.freshness import Freshness
from localoffer.search.presenters import Card
from localoffer.shortlist.cookie import my_list
from search.lib.formatting import miles
from search.lib.request_cache import cache_per_request

MAX_CACHED_CARDS = 2048
# A listing's own text cannot imitate these placeholders, because it is escaped.
_DISTANCE, _LACKS = Markup("<!--distance-->"), Markup("<!--lacks-->")


class _Content(NamedTuple):
    """Everything that the template reads about a result. It is also the cache key."""

    id: str
    kind: str
    title: str
    url: str
    summary: str
    place: str
    next: datetime | None
    confirmed_on: date | None
    closed: bool
    details: tuple[tuple[str, str], ...]
    kind_name: str
    freshness: Freshness
    can_be_confirmed: bool
    has_sessions: bool
    is_public_holiday: bool
    has_begun: bool
    has_distance: bool
    lacks_filters: bool
    lacks_words: bool


@pass_context
def render_card(context: Context, card: Card, today: date, level: int) -> Markup:
    """Return a card's HTML, with a heading of this level. A card on the visitor's own list is never cached."""
    template, content, request = _get_template(context.environment), _get_content(card), context["request"]
    if my_list(request).contains(content.id):
        html = _render(template, content, today=today, level=level, request=request)
    else:
        html = _render_cached(template, content, today, level)
    if content.has_distance:
        html = html.replace(_DISTANCE, miles(card.hit.distance_miles))
    if content.lacks_filters:
        html = html.replace(_LACKS, escape(", ".join(card.lacks)))
    return Markup(html)  # noqa: S704 (the template has escaped it)


@cache_per_request
def _get_template(environment: Environment) -> Template:
    return environment.get_template("localoffer/search/result_card.html")


def _get_content(card: Card) -> _Content:
    hit = card.hit
    return _Content(
        id=hit.id,
        kind=hit.kind,
        title=hit.title,
        url=hit.url,
        summary=hit.summary,
        place=hit.place,
        next=hit.next,
        confirmed_on=hit.confirmed_on,
        closed=hit.closed,
        details=tuple(hit.card.items()),
        kind_name=card.kind_name,
        freshness=card.freshness,
        can_be_confirmed=card.can_be_confirmed,
        has_sessions=card.has_sessions,
        is_public_holiday=card.is_public_holiday,
        has_begun=card.has_begun,
        has_distance=hit.distance_miles is not None,
        lacks_filters=bool(card.lacks),
        lacks_words=card.lacks_words,
    )


@lru_cache(maxsize=MAX_CACHED_CARDS)
def _render_cached(template: Template, content: _Content, today: date, level: int) -> str:
    return _render(template, content, today=today, level=level)


def _render(template: Template, content: _Content, **context: Any) -> str:
    return template.render(
        card=content,
        details=dict(content.details),
        distance=_DISTANCE if content.has_distance else "",
        lacks=_LACKS if content.lacks_filters else "",
        **context,
    )
