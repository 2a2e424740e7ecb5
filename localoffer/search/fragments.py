"""Render result cards and filter checkboxes, reusing their HTML for as long as their data is the same.

Distances, unmatched filters, caveats and counts come from a family's query, so they are filled in after the cache.
"""

from datetime import date, datetime
from functools import lru_cache
from typing import Any, NamedTuple

from django.template.defaultfilters import pluralize
from jinja2 import Environment, Template, pass_context
from jinja2.runtime import Context
from markupsafe import Markup, escape

from localoffer.listings.freshness import Freshness
from localoffer.search.filter_form import Facet
from localoffer.search.presenters import Card
from search.lib.formatting import miles
from search.lib.request_cache import cache_per_request

MAX_CACHED_CARDS = 2048
MAX_CACHED_CHOICES = 1024
# A listing's own text cannot imitate these placeholders, because it is escaped.
_DISTANCE, _LACKS, _COUNT = Markup("<!--distance-->"), Markup("<!--lacks-->"), Markup("<!--count-->")
_CAVEATS = Markup("<!--caveats-->")


class _Content(NamedTuple):
    """Everything that the template reads about a result. It is also the cache key."""

    id: str
    kind: str
    title: str
    url: str
    summary: str
    place: str
    next: datetime | None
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
    has_caveats: bool


@pass_context
def render_card(context: Context, card: Card, today: date, level: int) -> Markup:
    """Return a card's HTML, with a heading of this level. One with a quote or on the visitor's list is never cached."""
    template = _get_template(context.environment, "localoffer/search/result_card.html")
    content = _get_content(card)
    quote = context.get("quote")
    if quote and quote.hit.id == content.id:
        html = _render_card(template, content, today=today, level=level, request=context["request"], quote=quote)
    elif context.call(context["my_list"]).contains(card.hit.card.get("list_id", content.id)):
        html = _render_card(template, content, today=today, level=level, request=context["request"])
    else:
        html = _render_cached_card(template, content, today, level)
    if content.has_distance:
        html = html.replace(_DISTANCE, miles(card.hit.distance_miles))
    if content.lacks_filters:
        html = html.replace(_LACKS, escape(", ".join(card.lacks)))
    if content.has_caveats:
        lines = _get_template(context.environment, "localoffer/search/caveats.html").render(caveats=card.caveats)
        html = html.replace(_CAVEATS, lines)
    return Markup(html)  # noqa: S704 (the template has escaped it)


@pass_context
def render_choices(context: Context, facet: Facet) -> Markup:
    """Return a facet's checkboxes. A selected one is never cached, because its code may be any text from the URL."""
    template = _get_template(context.environment, "localoffer/components/filter_choice.html")
    checkboxes = []
    for choice in facet.choices:
        render = _render_choice if choice.selected else _render_cached_choice
        unit = "" if choice.count is None else f"result{pluralize(choice.count)}"
        html = render(template, facet.name, choice.code, choice.text, choice.is_child, choice.selected, unit)
        checkboxes.append(html.replace(_COUNT, str(choice.count)))
    return Markup("".join(checkboxes))  # noqa: S704 (the template has escaped it)


def _render_choice(
    template: Template, facet: str, code: str, text: str, is_child: bool, selected: bool, unit: str
) -> str:
    return template.render(
        facet=facet, code=code, text=text, is_child=is_child, selected=selected, unit=unit, count=_COUNT
    )


_render_cached_choice = lru_cache(maxsize=MAX_CACHED_CHOICES)(_render_choice)


@cache_per_request
def _get_template(environment: Environment, name: str) -> Template:
    return environment.get_template(name)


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
        has_caveats=bool(card.caveats),
    )


@lru_cache(maxsize=MAX_CACHED_CARDS)
def _render_cached_card(template: Template, content: _Content, today: date, level: int) -> str:
    return _render_card(template, content, today=today, level=level)


def _render_card(template: Template, content: _Content, **context: Any) -> str:
    return template.render(
        card=content,
        details=dict(content.details),
        distance=_DISTANCE if content.has_distance else "",
        lacks=_LACKS if content.lacks_filters else "",
        caveats=_CAVEATS if content.has_caveats else "",
        **context,
    )
