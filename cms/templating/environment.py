"""What every public template can use: the GOV.UK macros, addresses, formats, the site's own names."""

from typing import Any

from django.core.cache import cache
from django.core.exceptions import DisallowedHost
from django.db import DatabaseError
from django.http import HttpRequest
from django.templatetags.static import static
from django.urls import reverse
from django.utils.html import json_script
from jinja2 import ChoiceLoader, Environment, PackageLoader, PrefixLoader, pass_context
from jinja2.runtime import Context
from wagtail.images.jinja2tags import WagtailImagesExtension
from wagtail.jinja2tags import WagtailCoreExtension

from cms.models import SiteSettings
from cms.templating import filters, navigation
from cms.templating.linkify import with_ways_to_reach
from governance.files import snapshot_html
from localoffer.listings.related import get_listings_for_guide
from localoffer.search import browse
from localoffer.shortlist.cookie import MyList, my_list
from signpost.blocks import contents

LAST_KNOWN = "cms.site-settings"


def site_settings(request: HttpRequest | None) -> SiteSettings:
    """The names and contacts of the site `request` asks for. Without a request, or a database to ask,
    the ones last seen: an error page must never depend on what has just failed."""
    if request is not None:
        try:
            known = SiteSettings.for_request(request)
        except (DatabaseError, DisallowedHost, SiteSettings.DoesNotExist):
            pass
        else:
            cache.set(LAST_KNOWN, known, timeout=None)
            return known
    return cache.get(LAST_KNOWN) or SiteSettings()


@pass_context
def _site_settings_of_page(context: Context) -> SiteSettings:
    return site_settings(context.get("request"))


@pass_context
def _my_list_of_page(context: Context) -> MyList:
    """An error page may have no request."""
    return my_list(context.get("request"))


def address(name: str, /, *args: Any, **kwargs: Any) -> str:
    """The address called `name`: `url("localoffer:service", slug=service.slug)`."""
    return reverse(name, args=args, kwargs=kwargs)


def environment(**options: Any) -> Environment:
    """The Jinja environment of the public pages."""
    options["loader"] = ChoiceLoader(
        [options["loader"], PrefixLoader({"govuk_frontend_jinja": PackageLoader("govuk_frontend_jinja")})]
    )
    env = Environment(**options, trim_blocks=True, lstrip_blocks=True)  # noqa: S701 (Django sets autoescape)
    env.add_extension(WagtailCoreExtension)
    env.add_extension(WagtailImagesExtension)
    globals_of_ours: dict[str, Any] = {
        "static": static,
        "url": address,
        "site_settings": _site_settings_of_page,
        "header_links": navigation.header_links,
        "footer_links": navigation.footer_links,
        "contents": contents,
        "json_script": json_script,
        "my_list": _my_list_of_page,
        "browse_links": browse.front,
        "guides_by_topic": browse.shelves,
        "services_that_help": get_listings_for_guide,
        "snapshot_html": snapshot_html.with_linked_images,
        "snapshot_attachments": snapshot_html.list_attachments,
        "with_contents": snapshot_html.with_contents,
    }
    env.globals.update(globals_of_ours)
    env.filters.update(filters.FILTERS | {"with_ways_to_reach": with_ways_to_reach})
    return env
