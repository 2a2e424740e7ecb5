"""Reusing the HTML of components."""

import pytest
from markupsafe import Markup, escape

from cms.templating.environment import render_cached

pytestmark = pytest.mark.everyday


def test_component_is_rendered_once_for_the_same_parameters():
    calls = []

    def macro(params):
        calls.append(params)
        return escape(params["text"])

    rendered = [render_cached(macro, {"text": text}) for text in ("<b>", Markup("<b>"), "<b>")]

    assert rendered == ["&lt;b&gt;", "<b>", "&lt;b&gt;"]
    assert len(calls) == 2
