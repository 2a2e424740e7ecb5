"""Find each image's real source, alt text and caption, and drop icons."""

import re

from bs4 import Tag

from cms.launch.site_import.conversion.elements import get_attribute, get_class_words, get_text, is_inside
from signpost.word.notices import Notices

MAX_ICON_SIZE = 48
# The image block requires alt text.
MISSING_ALT = "Image with no description"

IMAGE_URL = re.compile(r"\.(?:jpe?g|png|gif|webp|avif)(?:[?#]|$)", re.IGNORECASE)
_ICON_URL = re.compile(r"[/_-](?:icons?|spacer)[/_.-]|/(?:bullet|pixel|blank|tick|cross)\.", re.IGNORECASE)
_LAZY_SOURCES = ("data-src", "data-lazy", "data-lazy-src", "data-original")
_ICON_WORDS = {"icon", "icons", "fa", "glyphicon", "bi", "symbols", "emoji"}
_SYMBOLS = {"check": "✓", "tick": "✓", "times": "✗", "cross": "✗", "xmark": "✗"}
_ORNAMENTS = set("!+−›»>▼▶→")


def remove_icons(body: Tag, notices: Notices) -> None:
    """Where an icon is all that a cell or a link holds, such as a tick, put its meaning in its place."""
    for icon in body.find_all(["img", "svg", "i", "span"]):
        if not _is_icon(icon) or not is_inside(icon, body):
            continue
        meaning = _get_meaning(icon)
        holder = icon.find_parent(["td", "th", "a"])
        if icon.name == "svg" and icon.find("text"):
            notices.add("picture", icon.get_text(" ", strip=True))
        icon.clear()
        is_alone = holder is not None and not get_text(holder)
        icon.replace_with(meaning if is_alone or "emoji" in get_class_words(icon) else "")


def _is_icon(tag: Tag) -> bool:
    if tag.name == "svg":
        return True
    words = get_class_words(tag)
    if tag.name == "img":
        sizes = re.findall(r"\b(\d{1,5})(?:px)? ", f"{tag.get('width')} {tag.get('height')} ")
        is_placeholder = "1" in sizes and bool(get_attribute(tag, *_LAZY_SOURCES))
        if sizes and not is_placeholder:
            return max(map(int, sizes)) <= MAX_ICON_SIZE or "1" in sizes
        return bool(words & _ICON_WORDS or _ICON_URL.search(_get_source(tag)))
    if not words & _ICON_WORDS or tag.find(["img", "svg"]):
        return False
    text = get_text(tag)
    # Google's icon font draws a word, such as "expand_more", as a picture.
    return not text or text in _ORNAMENTS or "material" in words


def _get_meaning(icon: Tag) -> str:
    for layer in [icon, *icon.find_all(True)]:
        symbols = "".join(_SYMBOLS.get(word, "") for word in get_class_words(layer))
        if meaning := get_attribute(layer, "alt", "aria-label", "title") or get_text(layer) or symbols:
            return meaning
    return ""


def normalise_images(body: Tag, notices: Notices) -> None:
    """Leave each `<img>` with a `src`, an `alt` and a `data-caption`."""
    for fallback in body.find_all("noscript"):
        _remove_lazy_copy(fallback)
    for image in body.find_all("img"):
        source = _get_source(image)
        alt = get_attribute(image, "alt", "aria-label", "title")
        if not alt and _is_decorative(image):
            image.extract()
        elif not source:
            notices.add("picture", alt)
            image.extract()
        else:
            caption = _extract_caption(image)
            if not alt and not caption:
                notices.add("alt_text", source.rpartition("/")[2])
            image.attrs = {"src": source, "alt": alt or caption or MISSING_ALT, "data-caption": caption}


def _remove_lazy_copy(noscript: Tag) -> None:
    fallback = noscript.find("img")
    if fallback is None:
        return
    for image in (fallback.find_previous("img"), fallback.find_next("img")):
        if image is None or image.find_parent("noscript"):
            continue
        has_same_alt = bool(image.get("alt")) and image.get("alt") == fallback.get("alt")
        if has_same_alt or _get_source(image) in ("", _get_source(fallback)):
            image.extract()
            return


def _get_source(image: Tag) -> str:
    sources = [get_attribute(image, name) for name in (*_LAZY_SOURCES, "src")]
    last_size = get_attribute(image, "data-srcset", "srcset").rpartition(", ")[2]
    sources.append(last_size.partition(" ")[0])
    return next((url for url in sources if url.lower().startswith(("http://", "https://"))), "")


def _is_decorative(image: Tag) -> bool:
    """Empty alt text is not enough, because many editors write it by default, even for a flowchart."""
    if image.get("role") in ("presentation", "none") or image.get("aria-hidden") == "true":
        return True
    link = image.find_parent("a", href=True)
    return link is not None and not IMAGE_URL.search(str(link["href"]))


def _extract_caption(image: Tag) -> str:
    """A caption is plain text, so one with a link stays as a paragraph."""
    figure = image.find_parent("figure")
    if figure is None or len(figure.find_all("img", limit=2)) > 1:
        return ""
    caption = figure.find("figcaption")
    if caption is None or caption.find(["a", "img"]):
        return ""
    for line in caption.find_all(["p", "div", "br"]):
        line.insert_before(" ")
    return get_text(caption.extract())
