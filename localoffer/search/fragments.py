"""Render cards and filter checkboxes, reusing their HTML for as long as their data is the same.

Distances, unmatched filters, caveats and counts come from a family's query, so they are filled in after the cache.
"""

from datetime import date
from functools import lru_cache

from django.template.defaultfilters import pluralize
from jinja2 import Environment, Template, pass_context, pass_environment
from jinja2.runtime import Context
from markupsafe import Markup

from localoffer.cards.card import ListingCard
from localoffer.search.filter_form import Facet
from localoffer.search.results import Result, present_result
from search.lib.request_cache import cache_per_request

MAX_CACHED_CARDS = 2048
MAX_CACHED_CHOICES = 1024
# A listing's own text cannot imitate these placeholders, because it is escaped.
_DISTANCE = Markup("<!--distance-->")
_NOTES = Markup("<!--notes-->")
_COUNT = Markup("<!--count-->")


@pass_context
def render_card(context: Context, card: Result, today: date, level: int) -> Markup:
    """Return a result's HTML, with a heading of this level.

    One that is on the visitor's list, or has badges for the facilities that they need, is never cached.
    """
    template = _get_template(context.environment, "localoffer/search/result_card.html")
    shown = present_result(card)
    distance = shown.distance
    if distance:
        shown = shown._replace(distance=_DISTANCE)
    quote = context.get("quote")
    if quote and quote.hit.id == card.hit.id:
        shown = shown._replace(summary="")
    else:
        quote = None

    if card.asked_access or context.call(context["my_list"]).find(shown.list_id):
        html = template.render(card=shown, level=level, notes=_NOTES, request=context["request"])
    else:
        html = _render_cached_card(template, shown, level)

    notes = ""
    if quote or card.caveats or card.lacks:
        notes_template = _get_template(context.environment, "localoffer/search/result_notes.html")
        notes = notes_template.render(quote=quote, caveats=card.caveats, lacks=card.lacks)
    return Markup(html.replace(_DISTANCE, distance).replace(_NOTES, notes))  # noqa: S704 (the templates escape it)


@pass_environment
def render_session_card(environment: Environment, card: ListingCard) -> Markup:
    """Return the HTML of a session in What's on. It must not be on the visitor's list, or reflect their filters."""
    template = _get_template(environment, "localoffer/whats_on/card.html")
    return Markup(_render_cached_card(template, card, 4))  # noqa: S704 (the template has escaped it)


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


@lru_cache(maxsize=MAX_CACHED_CARDS)
def _render_cached_card(template: Template, card: ListingCard, level: int) -> str:
    return template.render(card=card, level=level, notes=_NOTES)
