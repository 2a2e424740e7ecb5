"""The model field for page content."""

import json
from functools import cached_property
from typing import Any

from django.db import models
from django.utils.module_loading import import_string
from wagtail.blocks import StreamBlock, StreamValue
from wagtail.fields import StreamField
from wagtail.rich_text import RichText

from signpost.blocks.rich_text import blocks_from_html

DEFAULT_BLOCK = "signpost.blocks.ContentStreamBlock"


class ContentField(StreamField):
    """A StreamField of the shared blocks, or of the subclass at the dotted path `block`.

    Migrations record only the path, so changing a block needs no migration. Assigning a string of HTML converts
    it to heading and text blocks.
    """

    def __init__(self, block: str = DEFAULT_BLOCK, **kwargs: Any) -> None:
        self.block_path = block
        super().__init__(block, **kwargs)

    @cached_property
    def stream_block(self) -> StreamBlock:
        block = import_string(self.block_path)()
        block.set_meta_options(self.block_opts)
        return block

    def deconstruct(self) -> tuple[str, str, list[Any], dict[str, Any]]:
        name, _, _, kwargs = models.Field.deconstruct(self)
        return name, "signpost.blocks.ContentField", [self.block_path], kwargs

    def to_python(self, value: Any) -> StreamValue:
        if isinstance(value, RichText):
            value = value.source
        if isinstance(value, str):
            value = _parse(value)
        return super().to_python(value)


def _parse(value: str) -> list[Any]:
    """Read a string as a JSON list of blocks, which is how revisions store them, or else as HTML."""
    try:
        parsed = json.loads(value)
    except ValueError:
        parsed = None
    is_stream = isinstance(parsed, list) and all(isinstance(child, dict) for child in parsed)
    return parsed if is_stream else blocks_from_html(value)
