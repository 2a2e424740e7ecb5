"""The base class of blocks that show current data. The `LIVE_BLOCKS` setting lists them."""

from typing import Any

from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe
from wagtail import blocks


class LiveBlock(blocks.StructBlock):
    """A block that renders from plain data, so that a governed document can store what it showed."""

    def snapshot_value(self, value: Any) -> dict[str, Any]:
        """Return what the block shows now as JSON-serialisable public data; empty if it has nothing to show."""
        raise NotImplementedError

    def render_snapshot(self, snapshot: dict[str, Any]) -> SafeString:
        """Render the result of `snapshot_value()` without reading the database."""
        if not snapshot:
            return SafeString()
        return mark_safe(render_to_string(self.meta.template, snapshot))  # noqa: S308 (autoescaped)

    def render(self, value: Any, context: Any = None) -> SafeString:
        return self.render_snapshot(self.snapshot_value(value))

    def get_searchable_content(self, value: Any) -> list[str]:
        return []

    class Meta:
        group = "Live data"
