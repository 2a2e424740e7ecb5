"""Normalise and sanitise a page's content, then split it into parts as a Word file is split."""

import re
from copy import copy
from dataclasses import dataclass
from itertools import groupby
from typing import cast

import nh3
from bs4 import BeautifulSoup, NavigableString, Tag

from cms.launch.site_import.conversion import images, links, outline, sections
from cms.launch.site_import.conversion.elements import get_attribute, get_class_words, get_text
from cms.launch.site_import.conversion.outline import MARKS, Style
from cms.launch.site_import.conversion.reader import BLOCK_TAGS, Reader
from cms.word.parts import Part, split_into_parts
from signpost.word import notices as word_notices
from signpost.word.notices import Notices
from signpost.word.text import get_plain_text

# Unclosed tags can nest deeper than Python can recurse.
MAX_DEPTH = 60

MESSAGES = {
    "form": "Forms were left out. Link to each form, or say how else to get in touch",
    "embed": "Embedded content, such as a map or a form, was left out. Link to it instead",
    "button": "Buttons were left out",
    "picture": "Images that have no file of their own were left out",
    "link": "Links that do not lead to a web page, email address or phone number are shown as ordinary text",
    "hidden": "Text that was hidden on the old page is now shown. Check that it still applies",
    "alt_text": "Some images had no alt text. Describe them in the page editor",
    "numbering": "Some lists are numbered differently now. Check them against the old page",
    "large_table": "Tables that are too large for the page editor are shown as one line for each row",
    "nested_table": word_notices.MESSAGES["nested_table"],
    "moved_picture": word_notices.MESSAGES["moved_picture"],
}

_CLEANER = nh3.Cleaner(
    tags={
        *MARKS.values(),
        *("h2", "h3", "h4", "p", "br", "a", "ul", "ol", "li", "div", "blockquote", "details", "summary"),
        *("table", "caption", "tr", "th", "td", "figure", "img", "figcaption", "video"),
    },
    attributes={
        "a": {"href"},
        "img": {"src", "alt"},
        "div": {"title"},
        "td": {"colspan", "rowspan"},
        "th": {"colspan", "rowspan"},
    },
    url_schemes=links.LINK_SCHEMES,
    link_rel=None,
)


@dataclass(frozen=True, slots=True)
class Conversion:
    """Links and images in `parts` still have their old URLs. `left_out` has sentences for the editor."""

    parts: list[Part]
    left_out: list[str]
    # The new anchor for each old one that still leads to a heading.
    anchors: dict[str, str]


def convert(body: Tag) -> Conversion:
    """Convert content whose URLs are absolute, except for links within the page. `body` is not changed."""
    notices = Notices(MESSAGES)
    root = Tag(name="div")
    content = copy(body)
    content.attrs = {}  # a class such as "contact-page" does not make the whole page a box
    root.append(content)
    _limit_depth(root)
    _tidy(root)
    images.remove_icons(root, notices)
    sections.replace_embeds(root, notices)
    sections.normalise_sections(root)
    sections.remove_forms(root, notices)
    sections.note_hidden_text(root, notices)
    anchors = links.normalise_links(root, notices)
    images.normalise_images(root, notices)
    _join_definitions(root)

    html = outline.render_page(Reader(notices).read(root.contents, Style()))
    page = BeautifulSoup(_CLEANER.clean(html), "html.parser")
    usable = links.find_usable_anchors(page)
    anchors = {old: new for old, new in anchors.items() if new in usable}
    links.remove_unusable_links(page, usable)
    for figure in page.find_all("figure"):
        if not figure.find("img", src=True):  # its URL was malformed
            notices.add("picture")
            figure.extract()
    parts = _split(page, notices)
    return Conversion(parts, notices.as_list(), anchors)


def _limit_depth(root: Tag) -> None:
    depths = {id(root): 0}
    for tag in root.find_all(True):
        depth = depths[id(tag.parent)] + 1
        depths[id(tag)] = depth
        is_wrapper = tag.name in ("div", "span", "font", *MARKS)
        if depth > MAX_DEPTH or (is_wrapper and depth > MAX_DEPTH - 10):
            if tag.name in BLOCK_TAGS:
                tag.insert_before(Tag(name="hr"))
                tag.insert_after(Tag(name="hr"))
            tag.unwrap()


def _tidy(root: Tag) -> None:
    for tag in root.find_all(True):
        if _is_not_content(tag):
            tag.extract()
        elif tag.get("role") == "heading":
            level = get_attribute(tag, "aria-level")
            tag.name = f"h{level}" if re.fullmatch("[1-6]", level) else "h2"
        elif tag.name == "q":
            tag.insert(0, "“")
            tag.append("”")
        elif tag.name == "pre":
            _keep_line_breaks(tag)


def _is_not_content(tag: Tag) -> bool:
    if tag.name in ("script", "style", "template", "head", "xml"):
        return True
    # A warning callout adds this word for screen readers itself.
    return bool(get_class_words(tag) & {"hidden", "assistive"}) and get_text(tag) == "Warning"


def _keep_line_breaks(tag: Tag) -> None:
    for text in list(tag.strings):
        first, *lines = text.split("\n")
        pieces: list[Tag | str] = [first]
        for line in lines:
            pieces += [Tag(name="br"), line]
        cast(NavigableString, text).replace_with(*pieces)


def _join_definitions(root: Tag) -> None:
    """Put each term in bold on the line above its definition."""
    for term in root.find_all("dt"):
        definition = term.find_next_sibling()
        if definition is not None and definition.name == "dd":
            term.name = "b"
            definition.insert(0, term, Tag(name="br"))


def _split(page: Tag, notices: Notices) -> list[Part]:
    """Read the blocks that Word has no equivalent for, and pass the rest to the Word importer."""
    parts = []
    for name, tags in groupby(page.find_all(True, recursive=False), key=lambda tag: tag.name):
        if name == "details":
            parts.append(Part("accordion", [_read_section(tag) for tag in tags]))
        elif name == "video":
            for tag in tags:
                parts += [Part("video", {"url": link["href"], "title": get_text(link)}) for link in tag.find_all("a")]
        elif name == "div":
            parts += [Part("callout", {"style": tag["title"], "text": tag.decode_contents()}) for tag in tags]
        else:
            run = Tag(name="div")
            run.extend(list(tags))
            parts += split_into_parts(run, notices, has_easy_read=False)
    return parts


def _read_section(details: Tag) -> dict[str, str]:
    summary = details.find_all("summary")[0].extract()
    return {"title": get_plain_text(summary), "text": details.decode_contents()}
