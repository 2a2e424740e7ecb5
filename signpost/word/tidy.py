"""Tidy mammoth's HTML: remove empty markup and unusable links, and join pictures and tables to their captions."""

import re

import nh3
from bs4 import BeautifulSoup, Tag

from signpost.inputs.wrapped_links import unwrap_links
from signpost.word.appearance.concealed import REDACTED
from signpost.word.notices import Notices

_TAGS = {
    *("h2", "h3", "h4", "p", "br", "ul", "ol", "li", "blockquote", "div", "img"),
    *("b", "i", "s", "sup", "sub", "a", "table", "thead", "tbody", "tr", "th", "td"),
}
_ATTRIBUTES = {
    "a": {"href"},
    "img": {"src", "alt"},
    "p": {"class", "data-part"},
    "div": {"class", "data-block", "data-part"},
    **{name: {"data-part"} for name in ("ul", "ol")},
    **{cell: {"colspan", "rowspan"} for cell in ("th", "td")},
}
_LINK_SCHEMES = {"http", "https", "mailto", "tel", "sms"}
_TEXT_TAGS = ["p", "h2", "h3", "h4"]
_INLINE = r"(?:</?(?:b|i|s|sup|sub)>)"
_LEADING_SPACE = re.compile(rf"(<(?:p|h\d|li)\b[^>]*>)((?:\s|<br />|{_INLINE})+)")
_TRAILING_SPACE = re.compile(rf"((?:\s|<br />|{_INLINE})+)(</(?:p|h\d|li)>)?")


def tidy(html: str, notices: Notices) -> BeautifulSoup:
    html = re.sub(r"<input\b[^>]*>", lambda box: "☒" if "checked" in box[0] else "☐", html)
    clean = nh3.clean(html, tags=_TAGS, attributes=_ATTRIBUTES, url_schemes=_LINK_SCHEMES | {"data"}, link_rel=None)
    soup = BeautifulSoup(clean, "html.parser")
    unwrap_links(soup)
    for link in soup.find_all("a"):
        if REDACTED in link.get_text().lower():  # its URL often repeats the hidden words
            link.unwrap()
        elif str(link.get("href", "")).partition(":")[0].lower() not in _LINK_SCHEMES:
            if link.get_text().strip():
                notices.add("link", link.get_text())
            link.unwrap()
    for heading in soup.find_all(["h2", "h3", "h4", "th"]):
        for bold in heading.find_all("b"):
            bold.unwrap()
    for item in soup.select("[data-part] > li"):
        if not item.get_text().strip() and not item.find("img"):
            item.decompose()
    _make_figures(soup)
    _remove_empty(soup)
    _attach_captions(soup)
    for struck in soup.find_all("s"):
        notices.add("crossed_out", struck.get_text())
    return soup


def trim_spaces(html: str) -> str:
    """Remove the spaces, tabs and line breaks that people use for layout."""

    def keep_tags(text: str) -> str:
        return "".join(re.findall(_INLINE, text))

    html = re.sub(r"\s{2,}|[\t\n]", " ", html)
    html = _LEADING_SPACE.sub(lambda match: match[1] + keep_tags(match[2]), html)
    return _TRAILING_SPACE.sub(lambda match: keep_tags(match[1]) + match[2] if match[2] else match[0], html)


def _make_figures(soup: BeautifulSoup) -> None:
    for image in reversed(soup.find_all("img")):
        paragraph = image.find_parent(_TEXT_TAGS)
        figure = image.wrap(soup.new_tag("figure"))
        if paragraph:
            paragraph.insert_after(figure)


def _remove_empty(soup: BeautifulSoup) -> None:
    for tag in reversed(soup.find_all([*_TEXT_TAGS, "div", "table", "b", "i", "s", "sup", "sub", "a"])):
        if tag.get_text().strip() or tag.find("img") or tag.has_attr("data-block"):
            continue
        if tag.name in (*_TEXT_TAGS, "div", "table"):
            tag.decompose()
        else:
            tag.unwrap()


def _attach_captions(soup: BeautifulSoup) -> None:
    """Word puts a caption below a picture and above a table, unless its author chooses otherwise.

    A caption below a quotation is its attribution.
    """
    for caption in soup.find_all("p", class_="caption"):
        is_above = "above" in caption.attrs.pop("class")
        before = caption.find_previous_sibling()
        after = caption.find_next_sibling()
        places = [(before, "figure"), (before, "blockquote"), (after, "table"), (after, "figure"), (before, "table")]
        if is_above or caption.get_text().startswith("Fig"):
            places.pop(1)
        if is_above:
            places.sort(key=lambda place: place[0] is before)
        if caption.get_text().startswith("Table"):
            places.sort(key=lambda place: place[1] != "table")
        owner = next((tag for tag, name in places if _lacks_caption(tag, name)), None)
        if owner and not caption.find("a"):
            caption.name = "caption" if owner.name == "table" else "figcaption"
            owner.insert(0 if owner.name == "table" else len(owner.contents), caption)


def _lacks_caption(tag: Tag | None, name: str) -> bool:
    return tag is not None and tag.name == name and not tag.find(["caption", "figcaption"], recursive=False)
