"""The emails themselves are tested with a draft's comments."""

from inspect import signature

import pytest
from django.urls import get_resolver
from wagtail.admin.views.pages.edit import EditView
from wagtail.admin.viewsets.pages import page_viewset_registry

from cms.models import StandardPage, StrategyPage
from signpost.internals.page_editor import CommentEmailsMixin

pytestmark = pytest.mark.everyday


def test_wagtail_has_the_method_that_the_mixin_replaces():
    assert list(signature(EditView.send_commenting_notifications).parameters) == ["self", "changes"]


def test_a_viewset_serves_only_the_subclasses_of_its_base_class():
    get_resolver().url_patterns  # noqa: B018 (registers the viewsets)

    assert issubclass(page_viewset_registry.get_by_type(StrategyPage).edit_view_class, CommentEmailsMixin)
    assert not issubclass(page_viewset_registry.get_by_type(StandardPage).edit_view_class, CommentEmailsMixin)
