"""Convert HTML to Word paragraphs and tables, in the styles that `signpost.word` reads back."""

import re
from base64 import b64decode
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from io import BytesIO
from itertools import count, groupby
from urllib.parse import quote

from bs4 import BeautifulSoup
from bs4.element import NavigableString, PageElement, Tag
from django.conf import settings
from docx.document import Document as WordFile
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml.ns import qn
from docx.shared import Cm, Length, Pt, Twips

from signpost.exports.direction import RIGHT_TO_LEFT_LETTER, is_right_to_left
from signpost.exports.outline import CONTROL_ATTRIBUTE
from signpost.exports.page_text import PARAGRAPH_NUMBER
from signpost.exports.word.elements import Element, make, make_content_control
from signpost.exports.word.styles import LIST_INDENT, LIST_LEVELS, Styles, get_list_style, set_numbering
from signpost.exports.word.tables import make_table

MAX_PICTURE_HEIGHT = Cm(15)
_TWIPS_PER_PIXEL = 15
# The width of pictures that are shown smaller than they are stored, by class.
_PIXELS = {"indicator-chart": 320, "easy-read": 160}
# By the class of the picture's paragraph.
_MAX_HEIGHTS = {"cover__picture": Cm(8), "cover__logo": Cm(1.4), "foreword__portrait": Cm(3)}
_EMBEDDED = re.compile(r"data:image/(?:png|jpeg|gif);base64,")
_LINK = re.compile(r"https?://|mailto:|tel:|sms:|/|#.", re.IGNORECASE)
_ENGLISH = re.compile(r"([A-Za-z\u200e](?:[ -~]*[A-Za-z0-9])?)")
# In the order that Word's schema requires.
_SWITCHES = {"b": {"b", "strong", "summary"}, "i": {"i", "em"}, "strike": {"s", "del"}}
_COLOURS = {"del": "942514", "ins": "005A30"}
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


@dataclass(slots=True)
class Span:
    """Text or a picture, with the names of the tags around it."""

    text: str
    tags: frozenset[str]
    href: str
    picture: Tag | None = None


def _read_spans(nodes: Iterable[PageElement]) -> list[Span]:
    """Flatten inline HTML, collapsing white space as a browser does. A line break becomes a newline."""
    spans: list[Span] = []
    for span in _flatten(nodes, frozenset(), ""):
        if not spans or spans[-1].text.endswith((" ", "\n")):
            span.text = span.text.lstrip(" ")
        if span.text or span.picture:
            spans.append(span)
    while spans and not spans[-1].picture and not spans[-1].text.strip():
        spans.pop()
    if spans:
        spans[-1].text = spans[-1].text.rstrip(" ")
    return spans


def _flatten(nodes: Iterable[PageElement], tags: frozenset[str], href: str) -> Iterator[Span]:
    for node in nodes:
        if type(node) is NavigableString:
            yield Span(re.sub(r"[ \t\r\n]+", " ", node), tags, href)
        elif not isinstance(node, Tag):
            continue
        elif node.name == "br":
            yield Span("\n", tags, href)
        elif node.name != "img":
            yield from _flatten(node.children, tags | {node.name}, str(node.get("href", href)))
        elif _EMBEDDED.match(str(node.get("src"))):
            yield Span("", tags, href, node)
        else:
            yield Span(f"[Image: {node.get('alt') or 'not included'}]", tags, href)


def _split_by_direction(spans: list[Span]) -> Iterator[Span]:
    """Word needs English words in runs of their own within right-to-left text."""
    for span in spans:
        if RIGHT_TO_LEFT_LETTER.search(span.text):
            yield from (replace(span, text=text) for text in _ENGLISH.split(span.text) if text)
        else:
            yield span


def _get_max_height(picture: Tag) -> Length:
    classes = picture.parent.get_attribute_list("class") if picture.parent else []
    return next((_MAX_HEIGHTS[name] for name in classes if name in _MAX_HEIGHTS), MAX_PICTURE_HEIGHT)


class RunWriter:
    def __init__(self, document: WordFile, styles: Styles) -> None:
        self.part = document.part
        self.styles = styles

    def write(self, paragraph: Element, spans: list[Span], width: int) -> None:
        for href, group in groupby(
            _split_by_direction(spans), key=lambda span: span.href if _LINK.match(span.href) else ""
        ):
            runs = [self._make_run(span, width, is_link=bool(href)) for span in group]
            paragraph.extend([self._make_link(href, runs)] if href else runs)

    def _make_link(self, href: str, runs: list[Element]) -> Element:
        if href.startswith("#"):
            return make("hyperlink", *runs, anchor=href[1:])
        url = quote(settings.SITE_URL + href if href.startswith("/") else href, safe="%/:?#[]@!$&'()*+,;=")
        link = make("hyperlink", *runs)
        link.set(qn("r:id"), self.part.relate_to(url, RELATIONSHIP_TYPE.HYPERLINK, is_external=True))
        return link

    def _make_run(self, span: Span, width: int, *, is_link: bool) -> Element:
        if span.picture:
            return make("r", make("drawing", self._make_picture(span.picture, width)))
        properties = [make(name) for name, tags in _SWITCHES.items() if span.tags & tags]
        if is_link or "code" in span.tags:
            properties.insert(0, make("rStyle", val=self.styles.get_id("Hyperlink" if is_link else "HTML Code")))
        properties.extend(make("color", val=colour) for tag, colour in _COLOURS.items() if tag in span.tags)
        if "ins" in span.tags:
            properties.append(make("u", val="single"))
        if span.tags & {"sup", "sub"}:
            properties.append(make("vertAlign", val="superscript" if "sup" in span.tags else "subscript"))
        if is_right_to_left(span.text):
            properties.append(make("rtl"))
        run = make("r", make("rPr", *properties)) if properties else make("r")
        for text in filter(None, re.split(r"([\t\n])", span.text)):
            if text in "\t\n":
                run.append(make("tab" if text == "\t" else "br"))
            else:
                run.add_t(text)
        return run

    def _make_picture(self, tag: Tag, width: int) -> Element:
        """Return a picture at its size on a screen, reduced if necessary to fit."""
        file = BytesIO(b64decode(str(tag["src"]).partition(",")[2]))
        _, image = self.part.get_or_add_image(file)
        pixels = next((_PIXELS[name] for name in tag.get_attribute_list("class") if name in _PIXELS), image.px_width)
        fitted = min(pixels * _TWIPS_PER_PIXEL, width, _get_max_height(tag).twips * image.px_width // image.px_height)
        picture = self.part.new_pic_inline(file, Twips(fitted), None)
        picture.docPr.set("descr", str(tag.get("alt", "")))
        picture.attrib.update({"distL": "0", "distR": "0"})
        return picture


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
            elif spans := _read_spans(group):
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
            paragraph = self._make_paragraph(_read_spans(own), replace(context, style=style))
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
