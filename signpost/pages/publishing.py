"""Keep a page unpublished while a feature says that it is not ready, whichever screen or command publishes it."""

from collections.abc import Collection
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import Model
from django.db.models.signals import pre_save
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.deprecation import MiddlewareMixin
from wagtail import hooks
from wagtail.models import Page

# Each function takes a page with the content that would go live, and returns the reasons why it must not.
VALIDATE_HOOK = "validate_page_publish"


class PageRefusedError(ValidationError):
    """A page was about to be saved in a state that the site does not allow."""


def register() -> None:
    pre_save.connect(_refuse_to_go_live)


def validate_publish(page: Page) -> list[ValidationError]:
    return [error for validate in hooks.get_hooks(VALIDATE_HOOK) for error in validate(page)]


def _refuse_to_go_live(instance: Model, update_fields: Collection[str] | None, **kwargs: Any) -> None:
    """Wagtail's `before_publish_page` hook is skipped by bulk actions, approvals, schedules and commands."""
    if not isinstance(instance, Page) or not instance.live or update_fields is not None:
        return
    if errors := validate_publish(instance):
        raise PageRefusedError(errors)


class PageRefusedMiddleware(MiddlewareMixin):
    """Show the error in admin views that save a page without its edit form, such as copy, move and bulk actions."""

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        if not isinstance(exception, PageRefusedError):
            return None
        messages.error(request, exception.messages[0])
        return redirect(request.get_full_path())
