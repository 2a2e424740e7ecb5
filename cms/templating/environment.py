"""The Jinja environment for public pages: GOV.UK macros, global functions and filters."""

from collections.abc import Callable, Mapping, MutableMapping
from functools import lru_cache
from typing import Any, TypeVar

from django.conf import settings
from django.contrib.staticfiles.storage import staticfiles_storage
from django.core.cache import cache
from django.core.exceptions import DisallowedHost
from django.db import DatabaseError
from django.http import HttpRequest
from django.urls import URLResolver, get_resolver, get_script_prefix, get_urlconf, reverse
from jinja2 import ChoiceLoader, Environment, PackageLoader, PrefixLoader, pass_context
from jinja2.runtime import Context
from wagtail.admin.jinja2tags import WagtailUserbarExtension
from wagtail.images.jinja2tags import WagtailImagesExtension
from wagtail.jinja2tags import WagtailCoreExtension

from cms.alerts.selectors import get_alert_banners
from cms.models import SiteSettings
from cms.news import presenters as news
from cms.templating import filters, navigation
from cms.templating.filters import linkify_contacts
from cms.templating.metadata import page_metadata
from cms.translations import selectors as translations
from cms.translations.versions.public_text import build_version_label
from governance import action_statuses
from governance.coproduction.consultations.public import open_consultations
from governance.core.files import snapshot_html
from governance.overview import public as governance_sections
from governance.overview.editions.public.layout import lay_out_draft
from governance.ui.public import glossary
from localoffer.cards.listings import present_related
from localoffer.feedback.selectors import get_latest_change
from localoffer.listings.related import get_listings_for_guide
from localoffer.listings.selectors import has_waiting_times
from localoffer.listings.sessions import has_sessions
from localoffer.places_to_go.links import get_places_url
from localoffer.places_to_go.selectors import has_places
from localoffer.reviews.guides.selectors import get_public_check
from localoffer.schools.selectors import has_schools
from localoffer.search import browse
from localoffer.search.carried import add_to_url, select_carried, write_date_range, write_open_days
from localoffer.search.fragments import render_card, render_choices, render_session_card
from localoffer.shared_contacts.presenters import get_letter_recipient
from localoffer.shortlist.cookie import MyList, my_list
from localoffer.topics import availability
from localoffer.topics import selectors as topic_selectors
from localoffer.waiting_times.guides import add_local_waits
from search.languages.interpreter import get_interpreter_line
from signpost.blocks import contents
from signpost.blocks.links import remove_dead_links

MAX_CACHED_COMPONENTS = 256

Macro = Callable[[Mapping[str, Any]], str]

_rendered: dict[tuple[Macro, str], str] = {}
CACHE_KEY = "cms.site-settings"

T = TypeVar("T")


def site_settings(request: HttpRequest | None) -> SiteSettings:
    """Return the settings for the request's site.

    Falls back to the last cached settings without a request or a database, so that error pages still render.
    """
    if request is not None:
        try:
            current = SiteSettings.for_request(request)
        except (DatabaseError, DisallowedHost, SiteSettings.DoesNotExist):
            pass
        else:
            cache.set(CACHE_KEY, current, timeout=None)
            return current
    return cache.get(CACHE_KEY) or SiteSettings()


@pass_context
def _context_site_settings(context: Context) -> SiteSettings:
    return _load_once(context.get("request"), site_settings)


def _default_site_settings() -> SiteSettings:
    """Return the settings for content that is shared between requests, and so has no request of its own."""
    site = SiteSettings.get_or_blank()
    site.fill_main_contact()
    return site


@pass_context
def _context_my_list(context: Context) -> MyList:
    """Return the visitor's list. Error pages may have no request."""
    return _load_once(context.get("request"), my_list)


def _load_once(request: HttpRequest | None, load: Callable[[HttpRequest | None], T]) -> T:
    """Return `load(request)`, stored on the request for its other templates."""
    if not request:
        return load(request)
    values: dict[Callable[..., Any], T] = vars(request).setdefault("_template_values", {})
    if load not in values:
        values[load] = load(request)
    return values[load]


def reverse_url(name: str, /, *args: Any, **kwargs: Any) -> str:
    """Reverse a URL: `url("localoffer:service", slug=service.slug)`."""
    if args or kwargs:
        return reverse(name, args=args, kwargs=kwargs)
    return _reverse_fixed_url(name, get_resolver(get_urlconf()), get_script_prefix())


@lru_cache(maxsize=512)
def _reverse_fixed_url(name: str, resolver: URLResolver, script_prefix: str) -> str:
    """Reverse a URL that has no arguments. The resolver and prefix are passed only to be part of the cache key."""
    return reverse(name)


def static(path: str) -> str:
    """Return a static file's URL. Django's `static` searches INSTALLED_APPS on every call."""
    return staticfiles_storage.url(path)


def _absolute_url(path: str) -> str:
    return f"{settings.SITE_URL}{path}"


class _Environment(Environment):
    def make_globals(self, d: MutableMapping[str, Any] | None) -> MutableMapping[str, Any]:
        """Return a plain dictionary. Jinja's `ChainMap` is slow to iterate, which every import and include does."""
        return {**self.globals, **(d or {})}


def environment(**options: Any) -> Environment:
    options["loader"] = ChoiceLoader(
        [options["loader"], PrefixLoader({"govuk_frontend_jinja": PackageLoader("govuk_frontend_jinja")})]
    )
    env = _Environment(**options, trim_blocks=True, lstrip_blocks=True)
    env.add_extension(WagtailCoreExtension)
    env.add_extension(WagtailImagesExtension)
    env.add_extension(WagtailUserbarExtension)
    template_globals: dict[str, Any] = {
        "static": static,
        "url": reverse_url,
        "absolute_url": _absolute_url,
        "render_cached": render_cached,
        "site_settings": _context_site_settings,
        "default_site_settings": _default_site_settings,
        "alert_banners": get_alert_banners,
        "header_links": navigation.header_links,
        "footer_sections": navigation.footer_sections,
        "footer_links": navigation.footer_links,
        "contents": contents,
        "latest_news": news.list_headlines,
        "meeting_news": news.list_meeting_news,
        "news_links": news.list_links,
        "news_list": news.build_list,
        "news_picture": news.render_picture,
        "news_url": news.get_news_url,
        "translation_language": translations.translation_language,
        "language_versions": translations.language_versions,
        "language_links": translations.language_links,
        "pages_by_language": translations.pages_by_language,
        "interpreter_line": get_interpreter_line,
        "document_versions": translations.document_versions,
        "version_label": build_version_label,
        "page_metadata": page_metadata,
        "my_list": _context_my_list,
        "result_card": render_card,
        "session_card": render_session_card,
        "add_to_url": add_to_url,
        "select_carried": select_carried,
        "present_related": present_related,
        "filter_choices": render_choices,
        "browse_links": browse.get_links_by_facet,
        "age_links": browse.get_age_links,
        "category_tiles": topic_selectors.get_category_tiles,
        "used_topics": availability.get_used_topics,
        "has_listings": availability.has_listings,
        "has_annual_reports": availability.has_annual_reports,
        "search_hint": availability.get_search_hint,
        "independent_advice_url": availability.get_independent_advice_url,
        "status_colour": action_statuses.get_colour,
        "governance_has": governance_sections.has_content,
        "governance_terms": glossary.find_terms,
        "open_consultations": open_consultations.list_open,
        "consultations_for_topics": open_consultations.list_for_topics,
        "latest_change": get_latest_change,
        "guides_by_topic": browse.group_guides_by_topic,
        "ancestor_links": topic_selectors.list_ancestors,
        "topic_content": topic_selectors.get_topic_content,
        "topic_pages": topic_selectors.get_topic_pages,
        "has_sessions": has_sessions,
        "has_places": has_places,
        "places_url": get_places_url,
        "write_date_range": write_date_range,
        "write_open_days": write_open_days,
        "has_schools": has_schools,
        "has_waiting_times": has_waiting_times,
        "section_links": topic_selectors.get_filled_sections,
        "young_people_services": topic_selectors.get_young_people_services,
        "young_people_topics": topic_selectors.get_young_people_topics,
        "key_guides": topic_selectors.get_key_guides,
        "add_local_waits": add_local_waits,
        "letter_recipient": get_letter_recipient,
        "key_services": topic_selectors.get_key_services,
        "public_check": get_public_check,
        "services_that_help": get_listings_for_guide,
        "snapshot_html": snapshot_html.with_linked_images,
        "snapshot_attachments": snapshot_html.list_attachments,
        "lay_out_draft": lay_out_draft,
        "with_contents": snapshot_html.with_contents,
    }
    env.globals.update(template_globals)
    env.filters.update(filters.FILTERS | {"linkify_contacts": linkify_contacts, "remove_dead_links": remove_dead_links})
    return env


def render_cached(macro: Macro, params: Mapping[str, Any]) -> str:
    """Return `macro(params)`. The parameters must be plain data, and must say nothing about the visitor."""
    key = (macro, repr(params))
    if (html := _rendered.get(key)) is None:
        if len(_rendered) >= MAX_CACHED_COMPONENTS:
            _rendered.clear()
        html = _rendered[key] = macro(params)
    return html
