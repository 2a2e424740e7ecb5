"""The system check for edit screens that lack the rules of a staff form."""

from typing import Any

from django.core import checks
from django.urls import get_resolver
from wagtail.admin.viewsets import viewsets
from wagtail.admin.viewsets.model import ModelViewSet
from wagtail.contrib.settings.registry import registry as settings_registry
from wagtail.contrib.settings.views import get_setting_edit_handler
from wagtail.snippets.views.snippets import SnippetViewSet

from signpost.forms.staff import StaffFormMixin
from signpost.screens.viewsets import StaffModelViewSet

_MESSAGE = "Its edit form has no text limits, and one person's save can undo another's."
_FORM_HINT = "Set base_form_class to signpost.forms.staff.StaffModelForm, or to a subclass."
_VIEWSET_HINT = "Inherit from signpost.screens.viewsets.StaffModelViewSet."


def check_edit_forms(**kwargs: Any) -> list[checks.CheckMessage]:
    """Warn about each setting, snippet and viewset. An error would stop a site that has added its own."""
    get_resolver().url_patterns  # noqa: B018 (loading the URLs registers the viewsets)
    unguarded: list[tuple[Any, str]] = []
    for model in settings_registry:
        if not issubclass(get_setting_edit_handler(model).get_form_class(), StaffFormMixin):
            unguarded.append((model, _FORM_HINT))
    for viewset in viewsets.viewsets:
        if isinstance(viewset, StaffModelViewSet) or not isinstance(viewset, ModelViewSet):
            continue
        if isinstance(viewset, SnippetViewSet):
            if not issubclass(viewset.get_form_class(for_update=True), StaffFormMixin):
                unguarded.append((viewset.model, _FORM_HINT))
        elif not type(viewset).__module__.startswith("wagtail."):
            unguarded.append((type(viewset), _VIEWSET_HINT))
    return [checks.Warning(_MESSAGE, hint=hint, obj=subject, id="signpost.W001") for subject, hint in unguarded]
