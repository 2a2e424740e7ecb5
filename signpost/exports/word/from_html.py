"""Convert HTML to Word paragraphs and tables, in the styles that `signpost.word` reads back."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import count, groupby

from bs4 import BeautifulSoup
from bs4.element import PageElement, Tag
from docx.document import Document as WordFile
from docx.oxml.ns import qn
from docx.shared import Pt, Twips

from signpost.exports.direction import is_right_to_left
from signpost.exports.outline import CONTROL_ATTRIBUTE
from signpost.exports.page_text import PARAGRAPH_NUMBER
from signpost.exports.word.elements import Element, make, make_content_control
from signpost.exports.word.runs import RunWriter, Span, read_spans
from signpost.exports.word.styles import LIST_INDENT, LIST_LEVELS, Styles, get_list_style, set_numbering
from signpost.exports.word.tables import make_table

BODY = "Body Text"
_HEADINGS = {"h1": 1, "h2": 1, "h3": 2, "h4": 3, "h5": 4, "h6": 4}
_BLOCKS = {
    *_HEADINGS,
    "p",
    "div",
    "ul",
    "ol",
    "li",
    "table",
    "hr",
    "blockquote",
    "figure",
    "figcaption",
    "details",
    "pre",
}
# By tag or class.
_STYLES = {
    "blockquote": "Quote",
    "figcaption": "Caption",
    ".callout": "Callout",
    ".govuk-warning-text": "Callout",
    ".summary": "Summary",
    ".note": "Document Status",
    ".key-figures": "Key Figure",
    ".foreword": "Foreword Text",
    ".foreword__portrait": "Foreword Author",
    ".foreword__author": "Foreword Author",
    ".cover__picture": "Cover Picture",
    ".cover__logo": "Cover Picture",
}
# Word would draw two neighbouring blocks in one of these styles as one.
_BOXES = ("Callout", "Quote", "Priority Card", "Key Figure", "Foreword Text")
# A list in rich text has `<b>`, not `<strong>`.
_PRIORITIES = "ol:not([class]):has(> li > strong:first-child + br)"
_LOGO_GAP = "\N{EM SPACE}" * 2
# Where the text of these styles starts in styles.xml, so that a list can line up with it.
_INDENTS = {"Numbered Text": 794, "Numbered Text 2": 1361, "Callout": 220, "Quote": 567, "Foreword Text": 220}


@dataclass(frozen=True, slots=True)
class _Context:
    width: int
    heading_offset: int = 0
    style: str = BODY
    list_level: int = 0
    list_indent: int = 0


class BodyWriter:
    """Append to a document's body. Call `finish()` before saving."""

    def __init__(self, document: WordFile, styles: Styles, width: int) -> None:
        self.body = document.element.body
        self.styles = styles
        self.width = width
        self.runs = RunWriter(document, styles)
        self._ids = count(100_000)  # clear of the template's own
        self._last_style = BODY

    def add_text(self, text: str, style: str) -> None:
        if text:
            self.body[-1].addprevious(
                self._make_paragraph([Span(text, frozenset(), "")], _Context(self.width, style=style))
            )

    def add_html(self, html: str, heading_offset: int = 0) -> None:
        """Append HTML. An h2 becomes Heading 1, or a lower one by `heading_offset`."""
        soup = BeautifulSoup(html, "html.parser")
        for warning in soup.find_all(class_="govuk-warning-text"):
            for label in warning.select(".govuk-warning-text__icon, .govuk-visually-hidden"):
                label.decompose()
            (warning.find(["p", "li"]) or warning).insert(0, "Warning: ")
        _join_logos(soup)
        for element in self._convert_all(soup.contents, _Context(self.width, heading_offset)):
            self.body[-1].addprevious(element)

    def finish(self) -> None:
        for picture in self.body.xpath(".//wp:docPr"):
            picture.set("id", str(next(self._ids)))
        spaced = {self.styles.get_id(f"Heading {level}") for level in _HEADINGS.values()}
        for table in self.body.xpath(".//w:tbl"):
            following = table.getnext()
            if following is None or following.tag != qn("w:p"):
                # Word joins adjacent tables, and a cell must end with a paragraph.
                table.addnext(make("p"))
            elif following.style not in spaced:
                following.get_or_add_pPr().spacing_before = Pt(12)

    def _convert_all(self, nodes: Iterable[PageElement], context: _Context) -> Iterator[Element]:
        for is_block, group in groupby(nodes, key=lambda node: isinstance(node, Tag) and node.name in _BLOCKS):
            if is_block:
                for tag in group:
                    assert isinstance(tag, Tag)
                    yield from self._convert(tag, context)
            elif spans := read_spans(group):
                yield self._make_paragraph(spans, context)

    def _convert(self, tag: Tag, context: _Context) -> list[Element]:
        if tag.name == "table":
            return self._convert_table(tag, context)
        if tag.name == "hr":
            return [self._make_paragraph([], replace(context, style="Horizontal Line"))]
        style = _get_style(tag, context)
        is_next_box = style in _BOXES and context.style != style == self._last_style
        gap = [make("p")] if is_next_box else []
        if tag.name in ("ul", "ol") and style != "Key Figure":
            return [*gap, *self._convert_list(tag, replace(context, style=style))]
        elements = [*gap, *self._convert_all(tag.contents, replace(context, style=style))]
        if tag.name == "figure":
            _keep_with_next(elements[:-1])
        if tag.name in _HEADINGS and tag.get("id") and elements:
            number = next(self._ids)
            elements[0].extend([make("bookmarkStart", id=number, name=tag["id"]), make("bookmarkEnd", id=number)])
        if control := tag.get(CONTROL_ATTRIBUTE):
            return [make_content_control(str(control), elements)]
        return elements

    def _make_paragraph(self, spans: list[Span], context: _Context) -> Element:
        style = context.style
        if style == BODY and (number := PARAGRAPH_NUMBER.match("".join(span.text for span in spans))):
            style = "Numbered Text 2" if number["sub"] else "Numbered Text"
            first = next(span for span in spans if " " in span.text)
            first.text = first.text.replace(" ", "\t", 1)
        self._last_style = style
        paragraph = make("p", make("pPr", make("pStyle", val=self.styles.get_id(style))))
        if is_right_to_left("".join(span.text for span in spans)):
            paragraph.pPr.append(make("bidi"))
        self.runs.write(paragraph, spans, context.width)
        return paragraph

    def _convert_list(self, tag: Tag, context: _Context) -> Iterator[Element]:
        is_numbered = tag.name == "ol"
        level = min(context.list_level, LIST_LEVELS - 1)
        start = str(tag.get("start"))
        number = self.styles.start_list(is_numbered, level, int(start) if start.isdecimal() else 1)
        # Bullets in a cell, callout or quote keep its style, so that they stay part of it.
        style = get_list_style(is_numbered, level) if is_numbered or context.style == BODY else context.style
        if context.style in ("Priority Card", "Foreword Text"):
            style = context.style
        above = self._last_style if context.style == BODY and "Numbered" in self._last_style else context.style
        indent = context.list_indent if level else _INDENTS.get(above, 0)
        for item in tag.find_all("li", recursive=False):
            own, nested = _split_item(item)
            paragraph = self._make_paragraph(read_spans(own), replace(context, style=style))
            set_numbering(paragraph, number, level)
            if indent:
                paragraph.pPr.ind_left = Twips(indent + LIST_INDENT * (level + 1))
                paragraph.pPr.first_line_indent = Twips(-LIST_INDENT)
            yield paragraph
            yield from self._convert_all(nested, replace(context, list_level=level + 1, list_indent=indent))

    def _convert_table(self, tag: Tag, context: _Context) -> list[Element]:
        def write_cell(cell: Tag, style: str, width: int) -> list[Element]:
            inside = _Context(width, context.heading_offset, style)
            elements = list(self._convert_all(cell.contents, inside)) or [self._make_paragraph([], inside)]
            # LibreOffice copies a table style's bold to the text, which an import would otherwise take for an edit.
            if cell.get("scope") == "row":
                for run in (run for element in elements for run in element.iter(qn("w:r"))):
                    run.get_or_add_rPr().get_or_add_b()
            return elements

        caption = list(self._convert_all(tag.find_all("caption", recursive=False), replace(context, style="Caption")))
        _keep_with_next(caption)
        table = make_table(tag, self.styles.get_id("Report Table"), context.width, write_cell)
        return caption if table is None else [*caption, table]


def _get_style(tag: Tag, context: _Context) -> str:
    if tag.name in _HEADINGS:
        return f"Heading {min(_HEADINGS[tag.name] + context.heading_offset, 4)}"
    if tag.name == "ol" and tag.css.match(_PRIORITIES):
        return "Priority Card"
    selectors = tag.name, *(f".{name}" for name in tag.get_attribute_list("class"))
    return next((_STYLES[selector] for selector in selectors if selector in _STYLES), context.style)


def _join_logos(soup: BeautifulSoup) -> None:
    """Put a cover's logos side by side, in one paragraph."""
    logos = soup.find_all("p", class_="cover__logo")
    for logo in logos[1:]:
        logos[0].extend([_LOGO_GAP, *logo.extract().contents])


def _split_item(item: Tag) -> tuple[list[PageElement], list[PageElement]]:
    """Return a list item's opening text, with a line for each of its paragraphs, and whatever follows that."""
    own: list[PageElement] = []
    for position, child in enumerate(item.contents):
        name = child.name if isinstance(child, Tag) else ""
        if name in _BLOCKS and name != "p":
            return own, item.contents[position:]
        own += [child, Tag(name="br")] if name == "p" else [child]
    return own, []


def _keep_with_next(elements: list[Element]) -> None:
    for element in elements:
        if element.tag == qn("w:p"):
            element.pPr.keepNext_val = True
