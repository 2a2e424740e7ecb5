"""Replace drawings and embedded objects with their pictures and text, and name those that cannot be shown."""

from django.utils.html import format_html, format_html_join

from signpost.word.appearance.concealed import COVERED
from signpost.word.elements import Element, find, find_all, get_text, replace, w
from signpost.word.notices import Notices
from signpost.word.package import Package
from signpost.word.pictures import Pictures
from signpost.word.placeholders import Placeholders

_LEFT_OUT = {
    "chart": "A chart",
    "equation": "An equation",
    "file": "An embedded file",
    "picture": "A picture",
    "covered_picture": "A partly covered picture",
}
# Word adds one of these to alt text that it guessed. Nobody has checked such text.
_GENERATED_ALT = ("automatically generated", "AI-generated content")


class DrawingReader:
    def __init__(self, package: Package, placeholders: Placeholders, notices: Notices) -> None:
        self.package = package
        self.placeholders = placeholders
        self.notices = notices
        self.pictures = Pictures(package)

    def replace_all(self, root: Element) -> None:
        for chunk in find_all(root, ".//w:altChunk"):
            replace(chunk, self.placeholders.add_block(self._leave_out("file", chunk)))
        for paragraph in find_all(root, ".//w:p[.//w:drawing | .//w:pict | .//w:object | .//m:oMath]"):
            following: list[Element] = []
            while (
                drawing := find(paragraph, ".//w:drawing | .//w:pict | .//w:object | .//m:oMathPara | .//m:oMath")
            ) is not None:
                following += self._replace(drawing)
            for block in reversed(following):
                paragraph.addnext(block)

    def _replace(self, drawing: Element) -> list[Element]:
        """Replace a drawing with its pictures, and return what must follow its paragraph."""
        boxes = find_all(drawing, ".//w:txbxContent")
        following = []
        for box in boxes:
            replace(box)
            if text := get_text(box):
                self.notices.add("text_box", text)
            following += self.placeholders.wrap('<div class="callout">', list(box))
        kind = _get_unsupported_kind(drawing)
        images = []
        blocks = [self._leave_out(kind, drawing)] if kind else self._read_text(drawing)
        for reference in () if kind else find_all(drawing, ".//a:blip | .//v:imagedata[@r:id or @r:href]"):
            if reference.get(COVERED):
                blocks.append(self._leave_out("covered_picture", drawing))
            elif url := self.pictures.to_data_url(reference):
                images.append(format_html('<img src="{}" alt="{}">', url, _get_alt_text(drawing)))
            else:
                blocks.append(self._leave_out("picture", drawing))
        if not (boxes or blocks or images):
            self.notices.add("shape", _get_nearby_text(drawing), prefix="near ")
        replace(drawing, *map(self.placeholders.add_inline, images))
        return [*map(self.placeholders.add_block, blocks), *following]

    def _read_text(self, drawing: Element) -> list[str]:
        """Return the text of SmartArt or WordArt as HTML."""
        lines = find_all(drawing, ".//v:textpath/@string")
        if part := self.package.parts.get(find(drawing, ".//dgm:relIds/@r:dm")):
            self.notices.add("diagram", _get_nearby_text(drawing), prefix="near ")
            lines = [
                "".join(paragraph.itertext()) for paragraph in find_all(self.package.read_xml(part), ".//a:p[.//a:t]")
            ]
        paragraphs = format_html_join("", "<p>{}</p>", ((line,) for line in lines))
        return [format_html('<div class="callout">{}</div>', paragraphs)] if lines else []

    def _leave_out(self, kind: str, element: Element) -> str:
        self.notices.add(kind, _get_nearby_text(element), prefix="near ")
        return f'<p class="left-out">[{_LEFT_OUT[kind]} in the Word file cannot be shown here.]</p>'


def _get_unsupported_kind(drawing: Element) -> str | None:
    if "oMath" in drawing.tag:
        return "equation"
    if drawing.tag == w("object"):
        return "file"
    return "chart" if find_all(drawing, ".//*[local-name()='chart']") else None


def _get_alt_text(drawing: Element) -> str:
    text = " ".join((find(drawing, ".//wp:docPr/@descr | .//v:shape/@alt") or "").split())
    is_file_name = text.lower().endswith((".png", ".jpg", ".jpeg", ".gif")) or text.startswith(("cid:", "http"))
    return "" if is_file_name or any(mark in text for mark in _GENERATED_ALT) else text


def _get_nearby_text(element: Element) -> str:
    paragraphs = find_all(element, "ancestor::w:p[1][.//w:t]") or find_all(
        element, "preceding::w:t[1]/ancestor::w:p[1]"
    )
    return get_text(paragraphs[0]) if paragraphs else ""
