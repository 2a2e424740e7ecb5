import pytest
from wagtail import hooks

from signpost.internals.registered_hooks import replace_hook

pytestmark = pytest.mark.everyday


def test_only_the_named_function_is_replaced():
    hooks.register("test_replace_hook", min)
    hooks.register("test_replace_hook", max)

    replace_hook("test_replace_hook", max, sum)

    assert hooks.get_hooks("test_replace_hook") == [min, sum]
