"""Build the WordprocessingML elements for which python-docx has no API."""

from typing import Any, TypeAlias

from docx.oxml import OxmlElement
from docx.oxml.ns import qn

# python-docx generates its elements' methods at run time, so a type checker cannot see them.
Element: TypeAlias = Any


def make(tag: str, /, *children: Element, **attributes: object) -> Element:
    element = OxmlElement(f"w:{tag}", {qn(f"w:{name}"): str(value) for name, value in attributes.items()})
    element.extend(children)
    return element


def remove_all(root: Element, xpath: str) -> None:
    for element in root.xpath(xpath):
        element.getparent().remove(element)


def make_content_control(tag: str, children: list[Element], *, is_locked: bool = True) -> Element:
    """Wrap content that an import ignores. The lock stops people making an edit that would be lost."""
    properties = [make("tag", val=tag)]
    if is_locked:
        properties = [make("alias", val="Edit this on the website"), *properties, make("lock", val="contentLocked")]
    # LibreOffice shows a control's first paragraph as plain text, with the field code of any link.
    spacer = make("p", make("pPr", make("keepNext"), make("spacing", after=0, line=20, lineRule="exact")))
    return make("sdt", make("sdtPr", *properties), make("sdtContent", spacer, *children))
