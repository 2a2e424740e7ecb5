"""Every text input has a limit."""

import inspect
import re

import pytest
from django import forms
from django.urls import get_resolver
from wagtail.models import Page, get_page_models

from cms.accounts.forms import UserTokenForm
from signpost.forms.text_limits import TextLimitsMixin, get_default_limit
from signpost.screens.action_view import ActionView
from tests.architecture.packages import PACKAGES

pytestmark = pytest.mark.everyday

BUILDS_A_TEXT_FIELD = re.compile(r"def .*(CharField|URLField|formfield|_field|\.inputs)\(", re.DOTALL)


def list_subclasses(base):
    get_resolver().url_patterns  # noqa: B018 (imports every view)
    return {base}.union(*map(list_subclasses, base.__subclasses__()))


def has_unlimited_text(form_class):
    """A field that a method adds cannot be inspected, so it counts as unlimited."""
    declared = getattr(form_class, "base_fields", {}).values()
    return any(map(get_default_limit, declared)) or bool(BUILDS_A_TEXT_FIELD.search(inspect.getsource(form_class)))


def test_every_form_with_text_has_the_default_limits():
    form_classes = list_subclasses(forms.BaseForm)
    limited = {form_class for form_class in form_classes if issubclass(form_class, TextLimitsMixin)}
    # These views add the mixin to their forms. A form that is only a base has a subclass with it.
    limited |= {view.form_class for view in list_subclasses(ActionView)}
    excused = {base for form_class in limited for base in form_class.__mro__}
    excused.add(UserTokenForm)  # It reads a password link, not what someone types.
    ours = {form_class for form_class in form_classes if form_class.__module__.partition(".")[0] in PACKAGES}

    unlimited = [form_class for form_class in ours - excused if has_unlimited_text(form_class)]

    names = sorted(f"{form_class.__module__}.{form_class.__name__}" for form_class in unlimited)
    assert not names, f"Add TextLimitsMixin to: {' '.join(names)}"


def test_every_page_type_has_the_default_limits():
    page_types = set(get_page_models()) - {Page}

    assert [
        page for page in page_types if not issubclass(page.get_edit_handler().get_form_class(), TextLimitsMixin)
    ] == []
