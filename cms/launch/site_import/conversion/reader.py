"""Read nested, untidy HTML into a flat list of items. An unknown element gives up its text, so none is lost."""

import re
from collections.abc import Callable, Iterable
from html import escape
from itertools import groupby
from string import ascii_lowercase

from bs4 import PageElement, Tag
from django.utils.html import format_html

from cms.launch.site_import.conversion import outline
from cms.launch.site_import.conversion.elements import HEADINGS, get_attribute, get_class_words, get_text
from cms.launch.site_import.conversion.outline import Item, Paragraph, Style, remove_bold, simplify_for_cell
from signpost.inputs import limits
from signpost.tables.html_grid import get_span, list_rows
from signpost.word.notices import Notices

Row = list[Tag]

_BOLD = re.compile("<b>.*?</b>")
BLOCK_TAGS = {
    *HEADINGS,
    *("p", "div", "section", "article", "main", "aside", "header", "footer", "nav", "address", "center", "pre", "hr"),
    *("ul", "ol", "li", "dl", "dt", "dd", "blockquote", "details", "summary", "form", "fieldset", "legend"),
    *("table", "caption", "tr", "td", "th", "figure", "figcaption", "img", "video"),
}
_WARNING_WORDS = {"warning", "danger", "urgent", "emergency"}
_BOX_WORDS = {"contact", "contacts", "vcard", "callout", "inset", "alert", "notice", "note", "highlight", "well"}
# A theme's CSS puts space between these, as in a download's title, type and size.
_SPACED_WORDS = {"title", "heading", "label", "type", "size", "meta", "description", "summary", "value"}


class Reader:
    def __init__(self, notices: Notices) -> None:
        self._notices = notices
        self._cells_left = limits.MAX_PAGE_CELLS

    def read(self, nodes: Iterable[PageElement], style: Style) -> list[Item]:
        found: list[Item | Paragraph] = [Paragraph()]
        self._collect(nodes, style, found)
        items = []
        for piece in found:
            if isinstance(piece, Item):
                items.append(piece)
            elif html := piece.render():
                items.append(Item("p", html))
        return outline.separate_lists(items)

    def _collect(self, nodes: Iterable[PageElement], style: Style, found: list[Item | Paragraph]) -> None:
        for node in nodes:
            paragraph = found[-1]
            assert isinstance(paragraph, Paragraph)
            if not isinstance(node, Tag):
                paragraph.add_text(node.get_text(), style)
            elif node.name in BLOCK_TAGS:
                found += [*self._read_block(node, style.apply(node)), Paragraph()]
            elif node.name == "br":
                if paragraph.ends_with_break:
                    found.append(Paragraph())
                paragraph.add_break()
            else:
                if isinstance(node.previous_sibling, Tag) and get_class_words(node) & _SPACED_WORDS:
                    paragraph.add_space()
                self._collect(node.contents, style.apply(node), found)

    def _read_block(self, tag: Tag, style: Style) -> list[Item]:
        match tag.name:
            case "img":
                caption = escape(str(tag.attrs.pop("data-caption")))
                return [Item("figure", f"{tag}<figcaption>{caption}</figcaption>")]
            case "video":
                return [Item("video", format_html('<a href="{src}">{title}</a>', **tag.attrs))]
            case "ul" | "ol":
                return self._read_list(tag, style)
            case "table":
                return self._read_table(tag, style)
            case "details":
                summary = tag.find("summary", recursive=False)
                label = self.read(summary.extract().contents, style) if summary else []
                return outline.make_section(label, self.read(tag.contents, style))
            case "blockquote":
                return outline.make_quote(self.read(tag.contents, style))
        box_style = _get_box_style(tag)
        items = self.read(tag.contents, style)
        if tag.name in HEADINGS:
            return outline.make_heading(items, int(tag.name[1]))
        return outline.make_box(items, box_style) if box_style else items

    def _read_list(self, tag: Tag, style: Style) -> list[Item]:
        entries: list[list[Item]] = []
        for is_entry, nodes in groupby(tag.contents, key=lambda node: getattr(node, "name", "") in ("li", "div")):
            if is_entry:
                entries += filter(None, (self.read([node], style) for node in nodes))
            elif entries:  # a sublist or text that follows its entry instead of being inside it
                entries[-1] += self.read(nodes, style)
            elif items := self.read(nodes, style):
                entries.append(items)
        numbers = _get_numbers(tag, len(entries))
        if numbers and _is_renumbered(tag, numbers):
            self._notices.add("numbering", get_text(tag))
        return outline.make_list(tag.name, entries, numbers)

    def _read_table(self, tag: Tag, style: Style) -> list[Item]:
        rows = get_rows(tag)
        if _is_layout(tag, rows):
            return self.read(tag.contents, style)
        size = _count_cells(rows)
        if size <= self._cells_left:
            self._cells_left -= size
            return make_table(tag, rows, lambda part: self.read(part.contents, style.apply(part)))
        self._notices.add("large_table")
        for row in rows:
            for cell in row:
                cell.name = "span"
            for cell in row[:-1]:
                cell.append(" | ")
        return self.read(tag.contents, style)


def _get_numbers(tag: Tag, count: int) -> list[str]:
    if tag.name != "ol":
        return []
    start = get_attribute(tag, "start")[:6]
    first = int(start) if start.isdecimal() else 1
    numbers = range(first, first + count)
    if tag.get("type") in ("a", "A") or "-alpha" in get_attribute(tag, "style"):
        return [ascii_lowercase[(number - 1) % 26] for number in numbers]
    return [str(number) for number in numbers]


def _is_renumbered(tag: Tag, numbers: list[str]) -> bool:
    if tag.has_attr("reversed") or tag.get("type") in ("i", "I") or "-roman" in get_attribute(tag, "style"):
        return True
    entries = tag.find_all("li", recursive=False)
    return any(entry.get("value", number) != number for entry, number in zip(entries, numbers, strict=False))


def _get_box_style(tag: Tag) -> str:
    """Return the style of callout that an element stands for, if any."""
    if tag.name not in ("div", "section", "aside", "address", "p", "dl"):
        return ""
    words = get_class_words(tag)
    if words & _WARNING_WORDS:
        return "warning"
    if words & _BOX_WORDS or tag.name in ("aside", "address") or tag.get("role") in ("note", "alert"):
        return "information"
    return ""


def get_rows(table: Tag) -> list[Row]:
    rows = list_rows(table)
    rows.sort(key=lambda row: row.parent is not None and row.parent.name == "tfoot")
    return [list(row.find_all(["td", "th"], recursive=False)) for row in rows]


def _is_layout(table: Tag, rows: list[Row]) -> bool:
    filled_rows = [[cell for cell in row if get_text(cell)] for row in rows]
    filled_rows = [row for row in filled_rows if row]
    cells = [cell for row in filled_rows for cell in row]
    if len(filled_rows) < 2:
        return True
    if any(cell.name == "th" for cell in cells):
        return False
    if table.get("role") in ("presentation", "none") or len(cells) == len(filled_rows):
        return True
    return any(map(_holds_page_content, cells))


def _holds_page_content(cell: Tag) -> bool:
    heading = cell.find(HEADINGS[:3])
    return bool(cell.find("table")) or (heading is not None and get_text(heading) != get_text(cell))


def _count_cells(rows: list[Row]) -> int:
    """Return the size of the grid without building it, because spans can make it huge."""
    widths = [0] * len(rows)
    for top, row in enumerate(rows):
        for cell in row:
            for y in range(top, min(top + get_span(cell, "rowspan"), len(rows))):
                widths[y] += get_span(cell, "colspan")
            if widths[top] * len(rows) > limits.MAX_PAGE_CELLS:
                return widths[top] * len(rows)
    return max(widths) * len(rows)


def make_table(table: Tag, rows: list[Row], read: Callable[[Tag], list[Item]]) -> list[Item]:
    """Return the table, after any text that was in it but in no cell. `read` returns an element's contents."""
    html = ""
    for number, row in enumerate(rows):
        contents = [simplify_for_cell(read(cell)) for cell in row]
        is_header = number == 0 and _is_header(row, contents)
        cells = [_render_cell(cell, items, is_header=is_header) for cell, items in zip(row, contents, strict=True)]
        html += f"<tr>{''.join(cells)}</tr>"
        for cell in row:
            cell.extract()
    before = read(table)
    if table.find("caption") and len(before) == 1 and before[0].name == "p" and "<a " not in before[0].html:
        html = f"<caption>{before.pop().html}</caption>{html}"
    return [*before, Item("table", html)]


def _is_header(row: Row, contents: list[list[Item]]) -> bool:
    for cell, items in zip(row, contents, strict=True):
        is_bold = not any(Item("p", _BOLD.sub("", item.html)).text.strip(" :") for item in items)
        if cell.name != "th" and not is_bold and not cell.find_parent("thead"):
            return False
    return True


def _render_cell(cell: Tag, items: list[Item], *, is_header: bool) -> str:
    html = ""
    for item in items:
        if cell.name == "th" and item.name == "p":  # the table block has no row headings
            item = Item("p", f"<b>{remove_bold(item.html)}</b>")
        html += item.render()
    spans = f' colspan="{get_span(cell, "colspan")}" rowspan="{get_span(cell, "rowspan")}"'
    return Item("th" if is_header else "td", html, attributes=spans).render()
