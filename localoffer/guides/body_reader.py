"""Read a guide's Markdown into blocks, with its images and documents."""

from pathlib import Path
from typing import Any

import yaml
from django.core.exceptions import ValidationError
from wagtail import blocks
from wagtail.contrib.typed_table_block.blocks import TypedTableBlock
from wagtail.documents.blocks import DocumentChooserBlock
from wagtail.images.blocks import ImageChooserBlock

from localoffer.guides.files import UnreadableFileError, import_document, import_image
from localoffer.imports.exceptions import InvalidRowError
from localoffer.lib.markdown_blocks import MarkdownConverter, RawBlock
from localoffer.lib.safe_markdown import to_bounded_html
from localoffer.lib.text import strip_control_characters
from localoffer.models import GuidePage
from signpost.inputs import bounded_readers
from signpost.inputs.limits import LimitError


class BodyReader(MarkdownConverter):
    """Converter for one guide. Raises InvalidRowError for an invalid block, and lists skipped images in `problems`."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.problems: list[str] = []

    def image_block(self, src: str, alt: str, caption: str) -> RawBlock | None:
        try:
            if not alt:
                raise UnreadableFileError("has no alt text", code="no_alt_text")
            image = import_image(self.folder, src, title=alt)
        except UnreadableFileError as error:
            self.problems.append(f"“{(src or alt)[:100]}” {error}")
            return None
        return {"type": "image", "value": {"image": image.pk, "alt": alt, "caption": caption}}

    def fenced_block(self, name: str, source: str) -> RawBlock | None:
        block = GuidePage.body.field.stream_block.child_blocks.get(name)
        if block is None:
            return None
        try:
            bounded_readers.check_front_matter(source)
            # BaseLoader builds only strings, lists and mappings, so "No" and "10:30" stay as they were written.
            raw = self._raw(block, yaml.load(source, Loader=yaml.BaseLoader))  # noqa: S506
            cleaned = block.clean(block.to_python(raw))
        except (yaml.YAMLError, LimitError, ValueError) as error:
            raise InvalidRowError(
                "body", f"the {name} block cannot be read: {error}", code="unreadable_block"
            ) from None
        except ValidationError as error:
            raise InvalidRowError(
                "body", f"the {name} block is not valid: {_describe(error)}", code="invalid_block"
            ) from None
        return {"type": name, "value": block.get_prep_value(cleaned)}

    def _raw(self, block: blocks.Block, data: Any) -> Any:
        """Return the stored form of YAML `data`. Raises ValueError if it does not have the block's shape."""
        match block, data:
            case blocks.StructBlock(), dict():
                if unknown := set(data) - set(block.child_blocks):
                    raise ValueError(f"“{min(unknown)[:40]}” is not one of {', '.join(block.child_blocks)}")
                return {name: self._raw(block.child_blocks[name], value) for name, value in data.items()}
            case blocks.ListBlock(), list():
                return [self._raw(block.child_block, item) for item in data]
            case TypedTableBlock(), {"columns": list(), "rows": list()}:
                return self._table(block, data)
            case blocks.RichTextBlock(), str():
                return self._nested_text(data)
            case ImageChooserBlock(), str():
                return import_image(self.folder, data, title=Path(data).stem).pk
            case DocumentChooserBlock(), str():
                return import_document(self.folder, data).pk
            case blocks.ChooserBlock(), str():
                return block.model_class._meta.pk.clean(data, None)
            case blocks.FieldBlock(), str():
                return block.field.to_python(strip_control_characters(data))
        raise ValueError(f"“{block.name or block.label}” has the wrong structure")

    def _nested_text(self, text: str) -> str:
        try:
            html = to_bounded_html(strip_control_characters(text))
        except LimitError as error:
            raise ValueError(f"the text {error}") from None
        if "<img" in html:
            self.problems.append(f"the image in “{text[:40]}” cannot go inside another block")
        return self.rich_text(html)

    def _table(self, block: TypedTableBlock, data: dict[str, Any]) -> dict[str, Any]:
        text = block.child_blocks["text"]
        columns = []
        cells = []
        for column in data["columns"]:
            if not isinstance(column, dict) or str(column.get("type")) not in block.child_blocks:
                raise ValueError(f"each column needs a heading and a type ({', '.join(block.child_blocks)})")
            columns.append({"type": column["type"], "heading": self._raw(text, column.get("heading", ""))})
            cells.append(block.child_blocks[column["type"]])
        if not all(isinstance(row, list) and len(row) == len(cells) for row in data["rows"]):
            raise ValueError("each row needs one value for each column")
        rows = [{"values": list(map(self._raw, cells, row))} for row in data["rows"]]
        return {"columns": columns, "rows": rows, "caption": self._raw(text, data.get("caption", ""))}


def _describe(error: ValidationError) -> str:
    if nested := getattr(error, "block_errors", None):
        key, inner = next(iter(nested.items()))
        return f"{f'item {key + 1}' if isinstance(key, int) else key}: {_describe(inner)}"
    return " ".join(error.messages)
