"""Reserve the governance URL prefixes, so that ordinary pages and redirects cannot pass for approved text.

Saving a page or a redirect at a reserved URL is refused. Any that are already in the database are never served,
and `set_up` moves such pages.
"""

import logging
import re
from collections.abc import Collection
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Model
from django.db.models.signals import pre_save
from django.http import Http404, HttpRequest
from wagtail import hooks
from wagtail.contrib.redirects.models import Redirect
from wagtail.log_actions import LogActionRegistry
from wagtail.models import Page, Revision, Site

from signpost.forms.pages import PageForm
from signpost.internals.redirect_paths import add_old_path_validator
from signpost.pages.publishing import PageRefusedError

logger = logging.getLogger(__name__)

# The first path segment of every public governance URL.
RESERVED_SEGMENTS = frozenset(
    {
        "strategies",
        "decisions",
        "decisions.json",
        "decisions.csv",
        "bodies",
        "meetings",
        "scrutiny",
        "forward-plan",
        "have-your-say",
        "plan",
        "workshops",
    }
)
# Logged in a page's history when `set_up` moves it. The editors' to-do list reads these entries.
PAGE_MOVED_ACTION = "signpost.move_from_reserved_url"


class ReservedUrlError(PageRefusedError):
    """A page was about to be saved at a reserved URL."""

    def __init__(self, path: str) -> None:
        super().__init__({"slug": _error(path)})


def register() -> None:
    pre_save.connect(_validate_page_url)
    hooks.register("before_serve_page", _refuse_to_serve, order=-100)
    hooks.register("register_log_actions", _register_log_action)
    add_old_path_validator(_validate_redirect_path)


def is_reserved(path: str) -> bool:
    return _first_segment(path) in RESERVED_SEGMENTS


class ReservedUrlPageForm(PageForm):
    """Report a reserved URL beside the slug field, so that the editor loses no text."""

    def clean(self) -> dict[str, Any]:
        cleaned_data = super().clean() or self.cleaned_data
        slug = cleaned_data.get("slug")
        if slug and self.parent_page and (path := _reserved_path(f"{self.parent_page.url_path}{slug}/")):
            self.add_error("slug", _error(path))
        return cleaned_data


class OrdinaryPageMixin:
    """For page types that editors can put directly under the home page, where the slug is the URL prefix."""

    base_form_class = ReservedUrlPageForm

    def publish(self: Page, revision: Revision, *args: Any, **kwargs: Any) -> None:
        """Cancel a scheduled revision that is refused. Raising would stop every later page from going live."""
        try:
            Page.publish(self, revision, *args, **kwargs)
        except PageRefusedError as error:
            if kwargs.get("log_action") != "wagtail.publish.scheduled":
                raise
            self.revisions.update(approved_go_live_at=None)
            logger.warning("Page %s was scheduled but not published: %s", self.pk, error.messages[0])

    def get_sitemap_urls(self: Page, request: HttpRequest | None = None) -> list[dict[str, Any]]:
        return [] if _reserved_path(self.url_path) else Page.get_sitemap_urls(self, request)


def _register_log_action(actions: LogActionRegistry) -> None:
    actions.register_action(PAGE_MOVED_ACTION, "Move from a reserved URL", "Moved from a reserved URL by an upgrade")


def _validate_page_url(instance: Model, update_fields: Collection[str] | None, **kwargs: Any) -> None:
    """Refuse to give a page a reserved URL. A page that already has one can still be unpublished, renamed or moved."""
    if not isinstance(instance, Page) or (update_fields is not None and "url_path" not in update_fields):
        return
    if getattr(instance.specific_class, "may_use_reserved_urls", False):
        return
    path = _reserved_path(instance.url_path)
    if path and not Page.objects.filter(pk=instance.pk, url_path=instance.url_path).exists():
        raise ReservedUrlError(path)


def _validate_redirect_path(old_path: str) -> None:
    if is_reserved(path := Redirect.normalise_path(old_path)):
        raise _error(path)


def _refuse_to_serve(page: Page, request: HttpRequest, *args: Any) -> None:
    if is_reserved(request.path_info):
        raise Http404


def _reserved_path(url_path: str) -> str | None:
    """Return the public path for a page's `url_path` (which includes the site's root page), if it is reserved."""
    if RESERVED_SEGMENTS.isdisjoint(url_path.casefold().split("/")):
        return None
    roots = (root.root_path for root in Site.get_site_root_paths())
    paths = (url_path.removeprefix(root) for root in roots if url_path.startswith(root))
    return next(filter(is_reserved, paths), None)


def _first_segment(path: str) -> str:
    return re.split(r"[/;?]", path.lstrip("/"), maxsplit=1)[0].casefold()


def _error(path: str) -> ValidationError:
    return ValidationError(
        "URLs that start with /%(prefix)s are reserved for governance records. Choose a different URL.",
        code="reserved_url",
        params={"prefix": _first_segment(path)},
    )
