"""Split the Word reader's HTML into parts, each of which is a block or one paragraph of a text block."""

from collections.abc import Iterator
from copy import copy
from dataclasses import dataclass
from typing import Any

from bs4 import Tag
from bs4.element import PageElement

from signpost.blocks.media import MAX_EASY_READ_LENGTH
from signpost.blocks.tables import MERGE_LEFT, MERGE_UP
from signpost.exports.page_text import PARAGRAPH_NUMBER
from signpost.tables.html_grid import place_cells
from signpost.word.notices import Notices
from signpost.word.text import get_plain_text

# Longer text is hard to edit in a plain cell, which has one line.
MAX_PLAIN_LENGTH = 80
# The type of a part that stands for a block of the existing draft. Its value is the block's ID.
KEPT = "kept"
_AUTHOR = "p[data-part=author]"
# The field that holds the bold words of each item, by block.
_TITLE_FIELDS = {"priorities": "title", "key_figures": "figure"}


@dataclass(frozen=True, slots=True)
class Part:
    """A block's type and stored value. An image's value has a data URL until the picture is in the library."""

    type: str
    value: Any


def split_into_parts(parent: Tag, notices: Notices, *, has_easy_read: bool = True) -> Iterator[Part]:
    """`has_easy_read` is whether the page can hold an Easy read block."""
    for tag in parent.find_all(dir=True):  # added again when the page is shown
        del tag["dir"]
    for tag in parent.find_all(True, recursive=False):
        if tag.has_attr("data-block"):
            yield Part(KEPT, tag["data-block"])
        elif tag.name == "figure":
            yield _read_figure(tag)
        elif tag.get("data-part") == "foreword":
            yield from _split_foreword(tag, notices)
        elif tag.name == "div" and tag.find(["h2", "table", "figure", "div"]):
            # A callout cannot hold these.
            yield from split_into_parts(tag, notices, has_easy_read=has_easy_read)
        elif tag.name == "table" and _is_easy_read(tag):
            yield from _split_easy_read(tag, notices, as_block=has_easy_read)
        else:
            figures = [figure.extract() for figure in tag.find_all("figure")]
            if text := get_plain_text(tag):
                if figures:
                    notices.add("moved_picture", text)
                yield _read_text(tag, notices)
            yield from map(_read_figure, figures)


def _split_easy_read(table: Tag, notices: Notices, *, as_block: bool) -> list[Part]:
    """Keep each picture with its text: beside it in an Easy read block, or else just above it."""
    parts = [Part("paragraph", f"<p>{caption.decode_contents()}</p>") for caption in table.find_all("caption")]
    for row in table.find_all("tr"):
        value = _read_easy_read_row(row) if as_block else None
        if value is None:
            for cell in _get_cells(row):
                parts += split_into_parts(cell, notices)
            continue
        if row.find("b"):
            notices.add("easy_read_bold", value["text"])
        if not parts or parts[-1].type != "easy_read":
            parts.append(Part("easy_read", []))
        parts[-1].value.append(value)
    return parts


def _split_foreword(foreword: Tag, notices: Notices) -> list[Part]:
    """The first picture is the portrait, and any others follow the foreword. With no author, it is ordinary text."""
    if not foreword.select_one(_AUTHOR):
        return list(split_into_parts(foreword, notices))
    pictures = [_read_figure(figure.extract()) for figure in foreword.find_all("figure")]
    portrait = pictures.pop(0).value["image"] if pictures else None
    first, *others = [line.extract() for line in foreword.select(_AUTHOR)]
    name, role = split_item(first)
    role = " ".join([role, *map(get_plain_text, others)]).strip()
    value = {"text": foreword.decode_contents(), "name": name, "role": role, "portrait": portrait}
    return [Part("foreword", value), *pictures]


def _read_cards(tag: Tag, block_type: str, notices: Notices) -> Part:
    for link in tag.find_all("a"):
        notices.add("card_link", get_plain_text(link))
    items = map(split_item, tag.find_all("li"))
    return Part(block_type, [{_TITLE_FIELDS[block_type]: title, "text": text} for title, text in items])


def _read_figure(figure: Tag) -> Part:
    image = figure.find_all("img")[0]
    caption = figure.find("figcaption")
    return Part(
        "image", {"image": image["src"], "alt": image["alt"], "caption": get_plain_text(caption) if caption else ""}
    )


def _read_text(tag: Tag, notices: Notices) -> Part:
    if (block_type := str(tag.get("data-part"))) in _TITLE_FIELDS:
        return _read_cards(tag, block_type, notices)
    _simplify_contents(tag)
    match tag.name:
        case "h2":
            if tag.find("a"):
                notices.add("heading_link", get_plain_text(tag))
            return Part("heading", get_plain_text(tag))
        case "table":
            _flatten_nested_tables(tag, notices)
            return Part("table", read_table(tag))
        case "div":
            return Part("callout", {"style": "information", "text": tag.decode_contents()})
        case "blockquote":
            attribution = "".join(get_plain_text(caption.extract()) for caption in tag.find_all("figcaption"))
            return Part("quote", {"text": tag.decode_contents(), "attribution": attribution})
    return Part("paragraph", str(tag))


def _simplify_contents(tag: Tag) -> None:
    """Leave only what the editor of a cell or a callout can show."""
    for marked in tag.select("[data-part]"):
        del marked["data-part"]
    for box in tag.find_all(["div", "blockquote"]):
        box.unwrap()
    for attribution in tag.find_all("figcaption") if tag.name != "blockquote" else ():
        attribution.name = "p"
    for heading in tag.find_all(["h2", "h3", "h4"]):
        heading.name = "b"
        heading.wrap(Tag(name="p"))


def _is_easy_read(table: Tag) -> bool:
    """Word authors lay out Easy Read as a table with a picture beside each sentence."""
    rows = table.find_all("tr")
    pictured = [row for row in rows if row.find("figure")]
    if table.find("table") or not pictured or len(pictured) * 3 < len(rows):
        return False
    if table.select_one("tr > :nth-child(4), :has(> figure) ~ :has(> figure)"):  # a grid of icons
        return False
    # A row of column headings may come first.
    body = rows if rows[0].find("figure") else rows[1:]
    return all(sum(map(_has_text, _get_cells(row))) <= 1 for row in body)


def _get_cells(row: Tag) -> list[Tag]:
    """Return a row's cells, with the picture's first."""
    return sorted(row.find_all(["td", "th"]), key=_has_text)


def _read_easy_read_row(row: Tag) -> dict[str, str] | None:
    """Return a row of an Easy read block, or None if the block's one line of plain text would lose something."""
    pictures = row.find_all("img")
    text = get_plain_text(row)
    if len(pictures) != 1 or row.find(["a", "li", "s"]) or not 0 < len(text) <= MAX_EASY_READ_LENGTH:
        return None
    if _has_text(_get_cells(row)[0]):  # the picture is above or below its text
        return None
    if not all(get_plain_text(line).endswith(tuple(".?!:,")) for line in row.find_all("p")[:-1]):
        return None
    return {"image": str(pictures[0]["src"]), "text": text}


def _has_text(cell: Tag) -> bool:
    return bool(cell.get_text().strip())


def split_item(item: Tag, *, starts_with_number: bool = False) -> tuple[str, str]:
    """Return the bold opening words, or else the first line, and then the rest. Both are plain text."""
    nodes = _find_bold_opening(item, starts_with_number) or _find_first_line(item)
    opening = Tag(name="p")
    opening.extend([copy(node) for node in nodes])
    title = get_plain_text(opening)
    return title, get_plain_text(item).removeprefix(title).strip()


def get_number(text: str) -> str:
    """Return the number or letter that starts a paragraph, such as "4.2" or "(a)", or else an empty string."""
    match = PARAGRAPH_NUMBER.match(f"{text.lower()} ")
    return text[: match.end()].strip() if match else ""


def _find_bold_opening(item: Tag, starts_with_number: bool) -> list[PageElement]:
    nodes: list[PageElement] = []
    has_bold_words = False
    for node in item.contents:
        text = node.text.strip()
        is_number = starts_with_number and text == get_number(text)  # often not bold
        has_words = bool(text) and not is_number
        is_bold = isinstance(node, Tag) and node.name == "b"
        if has_words and not is_bold:
            break
        nodes.append(node)
        has_bold_words |= has_words
    return nodes if has_bold_words else []


def _find_first_line(item: Tag) -> list[PageElement]:
    end = item.find(["br", "ul", "ol"], recursive=False)
    return item.contents[: item.index(end)] if end else item.contents


def read_table(table: Tag) -> dict[str, Any]:
    rows = _read_grid(table)
    caption = table.find("caption")
    # A column heading is plain text, so one with a link or struck-out words stays in the body.
    has_headings = table.find("th") and not table.select_one("th a, th s")
    headings = rows.pop(0) if has_headings else [""] * len(rows[0])
    rich = [any(_needs_rich_text(row[x]) for row in rows) for x in range(len(headings))]
    return {
        "caption": get_plain_text(caption) if caption else "",
        "columns": [
            {"type": "rich" if rich[x] else "text", "heading": _as_text(heading)} for x, heading in enumerate(headings)
        ],
        "rows": [{"values": [(_as_html if rich[x] else _as_text)(cell) for x, cell in enumerate(row)]} for row in rows],
    }


def _flatten_nested_tables(table: Tag, notices: Notices) -> None:
    for inner in reversed(table.find_all("table")):
        notices.add("nested_table", get_plain_text(inner))
        for cell in inner.find_all(["td", "th"]):
            if cell.find_next_sibling():
                cell.append("|")
        for tag in inner.find_all(["thead", "tbody", "td", "th", "p", "ul", "ol", "li"]):
            tag.append(" ")
            tag.unwrap()
        for row in inner.find_all(["tr", "caption"]):
            row.name = "p"
        inner.unwrap()


def _read_grid(table: Tag) -> list[list[Tag | str]]:
    """Return equally long rows, with a marker in each position that a merged cell covers."""
    rows = table.find_all("tr")
    cells: dict[tuple[int, int], Tag | str] = {}
    for (y, x), placed in place_cells(rows).items():
        if y > placed.rows.start:
            cells[y, x] = MERGE_UP
        elif x > placed.columns.start:
            cells[y, x] = MERGE_LEFT
        else:
            cells[y, x] = placed.tag
    # Word adds grid columns where borders do not quite line up. No cell starts in those.
    columns = sorted({x for (_, x), cell in cells.items() if isinstance(cell, Tag)})
    return [[cells.get((y, x), "") for x in columns] for y in range(len(rows))]


def _needs_rich_text(cell: Tag | str) -> bool:
    return isinstance(cell, Tag) and (len(cell.find_all()) > 1 or len(cell.get_text()) > MAX_PLAIN_LENGTH)


def _as_text(cell: Tag | str) -> str:
    return get_plain_text(cell) if isinstance(cell, Tag) else cell


def _as_html(cell: Tag | str) -> str:
    return cell.decode_contents() if isinstance(cell, Tag) else cell and f"<p>{cell}</p>"
