"""Write the inside of a paragraph: formatted text, links and pictures."""

import re
from base64 import b64decode
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from io import BytesIO
from itertools import groupby
from urllib.parse import quote

from bs4.element import NavigableString, PageElement, Tag
from django.conf import settings
from docx.document import Document as WordFile
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml.ns import qn
from docx.shared import Cm, Length, Twips

from signpost.exports.direction import RIGHT_TO_LEFT_LETTER, is_right_to_left
from signpost.exports.word.elements import Element, make
from signpost.exports.word.styles import Styles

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


@dataclass(slots=True)
class Span:
    """Text or a picture, with the names of the tags around it."""

    text: str
    tags: frozenset[str]
    href: str
    picture: Tag | None = None


def read_spans(nodes: Iterable[PageElement]) -> list[Span]:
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
