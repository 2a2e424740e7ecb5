"""Split the Word reader's HTML into parts, each of which is a block or one paragraph of a text block."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from bs4 import Tag

from cms.word.tables import flatten_nested_tables, read_table
from signpost.word.notices import Notices
from signpost.word.text import get_plain_text

# The type of a part that stands for a block of the existing draft. Its value is the block's ID.
KEPT = "kept"


@dataclass(frozen=True, slots=True)
class Part:
    """A block's type and stored value. An image's value has a data URL until the picture is in the library."""

    type: str
    value: Any


def split_into_parts(parent: Tag, notices: Notices) -> Iterator[Part]:
    for tag in parent.find_all(True, recursive=False):
        if tag.has_attr("data-block"):
            yield Part(KEPT, tag["data-block"])
        elif tag.name == "figure":
            yield _read_figure(tag)
        elif tag.name == "div" and tag.find(["h2", "table", "figure", "div"]):
            # A callout cannot hold these.
            yield from split_into_parts(tag, notices)
        else:
            figures = [figure.extract() for figure in tag.find_all("figure")]
            if text := get_plain_text(tag):
                if figures:
                    notices.add("moved_picture", text)
                yield _read_text(tag, notices)
            yield from map(_read_figure, figures)


def _read_figure(figure: Tag) -> Part:
    image, caption = figure.find_all("img")[0], figure.find("figcaption")
    return Part(
        "image", {"image": image["src"], "alt": image["alt"], "caption": get_plain_text(caption) if caption else ""}
    )


def _read_text(tag: Tag, notices: Notices) -> Part:
    _simplify_contents(tag)
    match tag.name:
        case "h2":
            if tag.find("a"):
                notices.add("heading_link", get_plain_text(tag))
            return Part("heading", get_plain_text(tag))
        case "table":
            flatten_nested_tables(tag, notices)
            return Part("table", read_table(tag))
        case "div":
            return Part("callout", {"style": "information", "text": tag.decode_contents()})
        case "blockquote":
            attribution = "".join(get_plain_text(each.extract()) for each in tag.find_all("figcaption"))
            return Part("quote", {"text": tag.decode_contents(), "attribution": attribution})
    return Part("paragraph", str(tag))


def _simplify_contents(tag: Tag) -> None:
    """Leave only what the editor of a cell or a callout can show."""
    for box in tag.find_all(["div", "blockquote"]):
        box.unwrap()
    for attribution in tag.find_all("figcaption") if tag.name != "blockquote" else ():
        attribution.name = "p"
    for heading in tag.find_all(["h2", "h3", "h4"]):
        heading.name = "b"
        heading.wrap(Tag(name="p"))
