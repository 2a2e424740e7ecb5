"""Skip template rendering in tests."""

from collections.abc import Iterator
from contextlib import contextmanager
from unittest import mock

from django.template import Template
from django.utils.safestring import SafeString


@contextmanager
def skip_rendering() -> Iterator[None]:
    """Run views without rendering templates, which is most of their time. For tests that check only writes."""
    with mock.patch.object(Template, "render", return_value=SafeString("")):
        yield
