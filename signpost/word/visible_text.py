"""Reduce a document to the text that Word prints: changes accepted, fields resolved and hidden text removed."""

import re
from dataclasses import dataclass

from lxml import etree

from signpost.word.appearance.concealed import remove_concealed
from signpost.word.appearance.legibility import Page
from signpost.word.appearance.palette import Palette
from signpost.word.elements import (
    Element,
    find,
    find_all,
    get_text,
    get_value,
    is_on,
    make,
    make_text,
    remove_all,
    replace,
    w,
)
from signpost.word.notices import Notices
from signpost.word.styles import Styles

_LINK_FIELD = re.compile(r'\s*HYPERLINK\s+(?:"([^"]*)"|([^\\\s]+))?(?:.*?\\l\s+"([^"]*)")?', re.IGNORECASE)
_CONTENTS_STYLE = re.compile(r"toc \d|toc heading|contents heading|table of figures")
_CONTENTS_TITLE = re.compile(r"(table of )?contents( page)?:?", re.IGNORECASE)
_PLAIN_PAGE = Page(Palette(make("theme")))


def reduce_to_visible(root: Element, styles: Styles, notices: Notices, page: Page = _PLAIN_PAGE) -> None:
    # Newer content comes with a second copy for older programs.
    for alternatives in reversed(find_all(root, ".//mc:AlternateContent")):
        is_known = find_all(alternatives, "mc:Choice[1]//w:drawing") or not find_all(alternatives, "mc:Fallback")
        replace(alternatives, *find_all(alternatives, "mc:Choice[1]/*" if is_known else "mc:Fallback/*"))
    _accept_changes(root, notices)
    _remove_hidden_text(root, styles, notices)
    remove_concealed(root, styles, page, notices)
    # Word does not show or count what is in the lower part of a merged cell.
    remove_all(root, ".//w:tr[preceding-sibling::w:tr[1]]/w:tc[w:tcPr/w:vMerge[not(@w:val='restart')]]/w:p[not(w:r)]")
    if find_all(root, ".//w:commentReference"):
        notices.add("comments")
    _resolve_fields(root, styles, notices)
    etree.strip_elements(root, *map(w, ("commentReference", "bookmarkStart", "permStart", "permEnd", "smartTagPr")))
    etree.strip_elements(root, *map(w, ("softHyphen", "customXmlPr", "tblPrEx")))
    etree.strip_tags(root, *map(w, ("smartTag", "customXml", "dir", "bdo")))
    for separator in find_all(root, ".//w:ptab | .//w:cr | .//w:br[@w:type='page' or @w:type='column']"):
        replace(separator, make("tab" if separator.tag == w("ptab") else "br"))


def _accept_changes(root: Element, notices: Notices) -> None:
    if next(root.iter(*map(w, ("ins", "del", "moveFrom", "moveTo", "cellDel"))), None) is not None:
        notices.add("tracked_changes")
    remove_all(root, ".//w:tr[w:trPr/w:del] | .//w:tc[w:tcPr/w:cellDel]")
    joined = find_all(root, ".//w:p[w:pPr/w:rPr[w:del or w:moveFrom]]")
    etree.strip_elements(root, *map(w, ("del", "moveFrom", "pPrChange", "rPrChange", "tcPrChange")))
    etree.strip_tags(root, w("ins"), w("moveTo"))
    for paragraph in joined:
        following = next(paragraph.itersiblings(w("p"), w("tbl"), w("sdt")), None)
        if not find_all(paragraph, ".//w:r"):
            replace(paragraph)
        elif following is not None and following.tag == w("p"):
            start = len(find_all(following, "w:pPr"))
            following[start:start] = find_all(paragraph, "*[not(self::w:pPr)]")
            replace(paragraph)


def _remove_hidden_text(root: Element, styles: Styles, notices: Notices) -> None:
    """Empty the hidden runs. Their paragraphs stay, because Word uses hidden ones to skip numbers."""
    for run in find_all(root, ".//w:r"):
        style = styles.get_id(next(run.iterancestors(w("p")), run))
        if is_on(styles.get_run_values(run, style, "vanish")["vanish"]):
            if get_text(run) or find_all(run, "w:drawing | w:pict"):
                notices.add("hidden_text")
            remove_all(run, "*[not(self::w:fldChar or self::w:instrText)]")


@dataclass(slots=True)
class _Field:
    start: Element
    code: str = ""
    has_result: bool = False

    @property
    def name(self) -> str:
        return self.code.strip().partition(" ")[0].upper()


def _resolve_fields(root: Element, styles: Styles, notices: Notices) -> None:
    for simple in find_all(root, ".//w:fldSimple"):
        begin, separate, end = (make("fldChar", fldCharType=step) for step in ("begin", "separate", "end"))
        code = make("instrText")
        code.text = simple.get(w("instr"))
        replace(simple, make("r", begin, code, separate), *simple, make("r", end))
    fields: list[_Field] = []
    contents = []
    for element in list(root.iter(w("fldChar"), w("instrText"), w("t"))):
        step = element.get(w("fldCharType"))
        if step == "begin":
            fields.append(_Field(element))
        elif not fields:
            continue
        elif step == "separate":
            fields[-1].has_result = True
        elif step == "end":
            _finish_field(fields.pop(), notices)
        elif not fields[-1].has_result:
            fields[-1].code += element.text or ""
            replace(element)
        elif fields[0].name == "TOC":
            contents.append(element)
    # A field that never ends would take the rest of the document with it.
    _remove_contents([] if fields else contents, styles, notices)


def _finish_field(field: _Field, notices: Notices) -> None:
    """Write the values that Word does not store as text, and leave a code that mammoth reads correctly."""
    code = make("instrText")
    code.text = field.code
    field.start.addnext(code)
    if link := _LINK_FIELD.match(field.code):
        code.text = f'HYPERLINK "{link[1] or link[2] or ""}{"#" + link[3] if link[3] else ""}"'
    elif field.name == "FORMDROPDOWN":
        options = dict(enumerate(find_all(field.start, ".//w:listEntry/@w:val")))
        chosen = get_value(field.start, ".//w:result") or get_value(field.start, ".//w:default") or 0
        field.start.addprevious(make_text(options.get(int(chosen), "")))
    elif field.name.startswith(("LISTNUM", "AUTONUM", "SEQ")) and not field.has_result:
        notices.add("number", get_text(find(field.start, "ancestor::w:p[1]")))


def _remove_contents(texts: list[Element], styles: Styles, notices: Notices) -> None:
    """Remove the text of contents fields, and the title above them."""
    entries = list(dict.fromkeys(find(text, "ancestor::w:p[1]") for text in texts))
    for text in texts:
        replace(text)
    for entry in entries:
        notices.add("contents")
        title = find(entry, "preceding::w:p[.//w:t][1]")
        if title is not None and (
            _CONTENTS_TITLE.fullmatch(get_text(title)) or _CONTENTS_STYLE.fullmatch(styles.get_name(title))
        ):
            remove_all(title, ".//w:t")
