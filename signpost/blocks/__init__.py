"""The StreamField blocks that every page type shares. Their templates are in `templates/blocks/`."""

from signpost.blocks.fields import ContentField
from signpost.blocks.live import LiveBlock
from signpost.blocks.rich_text import blocks_from_html
from signpost.blocks.stream import ContentStreamBlock, contents

__all__ = ["ContentField", "ContentStreamBlock", "LiveBlock", "blocks_from_html", "contents"]
