"""Prepare links: give each one text and a usable URL, and point links within the page at its new anchors."""

import re
from collections import Counter
from urllib.parse import unquote

from bs4 import NavigableString, Tag
from django.utils.text import slugify

from cms.launch.site_import.conversion.elements import HEADINGS, get_attribute, get_text, make_tag, wrap_contents
from cms.launch.site_import.conversion.images import IMAGE_URL
from signpost.inputs.wrapped_links import unwrap_links
from signpost.word.notices import Notices

LINK_SCHEMES = {"http", "https", "mailto", "tel"}

_PROTECTED_EMAIL = "/cdn-cgi/l/email-protection"
_BACK_TO_TOP = re.compile(r"\W*(?:(?:back|return|go) to )?(?:the )?(?:top|contents)(?: of (?:the )?page)?\W*", re.I)
_CONTENTS_LABEL = re.compile(r"(?:(?:page |table of )?contents|[oi]n this page|(?:jump|skip) to(?: section)?):?", re.I)
_NEW_WINDOW = re.compile(r"\W*(?:(?:link )?opens (?:in )?(?:a )?new (?:tab|window)|link is external)\W*", re.I)


def normalise_links(body: Tag, notices: Notices) -> dict[str, str]:
    """Return the new anchor for each old one that leads to a heading."""
    unwrap_links(body)
    for email in body.find_all(True, attrs={"data-cfemail": True}):
        email.string = _decode_email(get_attribute(email, "data-cfemail"))
    links = body.find_all("a", href=True)
    urls_with_text = {link["href"] for link in links if get_text(link)}
    for link in links:
        if link["href"] not in urls_with_text:
            _add_text(link)
        for hint in link.find_all(string=lambda text: bool(_NEW_WINDOW.fullmatch(text or ""))):
            hint.extract()
        url = _get_url(link)
        del link["href"]
        if not url.startswith("#") and url.partition(":")[0].lower() not in LINK_SCHEMES:
            if get_text(link):
                notices.add("link", get_text(link))
        elif heading := link.find(HEADINGS):  # a card
            wrap_contents(heading, make_tag("a", "", href=url))
        else:
            link["href"] = url
    return _retarget_anchors(body)


def _get_url(link: Tag) -> str:
    url = get_attribute(link, "href")
    if _PROTECTED_EMAIL in url:
        return f"mailto:{_decode_email(url.partition('#')[2]) or get_text(link)}"
    return url


def _decode_email(code: str) -> str:
    """Cloudflare hides an address from scrapers by XOR with the first byte."""
    try:
        key, *data = bytes.fromhex(code)
    except ValueError:
        return ""
    return bytes(byte ^ key for byte in data).decode(errors="replace")


def _add_text(link: Tag) -> None:
    """An image block cannot be a link, so a linked image is followed by a text link."""
    url = get_attribute(link, "href")
    if url.startswith("#") or IMAGE_URL.search(url):
        return
    text = get_attribute(link, "aria-label", "title")
    name = unquote(url.partition("?")[0].rstrip("/").rpartition("/")[2])
    if image := link.find("img"):
        text = text or get_attribute(image, "alt") or name
    elif link.get("class"):  # stretched over a card, unlike the empty links that editing leaves behind
        text = text or name
    link.append(text)


def _retarget_anchors(body: Tag) -> dict[str, str]:
    links = body.find_all("a", href=re.compile("^#"))
    targets = {get_attribute(tag, "id", "name"): tag for tag in body.find_all(True)}
    targets.pop("", None)
    for link in links:
        text = get_text(link)
        if _BACK_TO_TOP.fullmatch(text) or text in ("#", "¶"):
            link.extract()
    anchors = {}
    for name, target in targets.items():
        if heading := _find_heading(target):
            anchors[name] = slugify(get_text(heading))
    for link in links:
        anchor = anchors.get(unquote(str(link["href"])[1:]))
        if anchor is None or link.find_parent(HEADINGS):
            del link["href"]
        else:
            link["href"] = f"#{anchor}"
    if links:
        _remove_contents_lists(body)
    return anchors


def _find_heading(target: Tag) -> Tag | None:
    """Return the heading that a link to this element brings into view."""
    for node in target.next_elements:
        if isinstance(node, NavigableString) and node.get_text().strip():
            return node.find_parent([*HEADINGS, "summary"])
    return None


def _remove_contents_lists(body: Tag) -> None:
    """The new page makes its own."""
    for contents in body.find_all(["ul", "ol"]):
        links = contents.find_all("a", href=re.compile("^#"))
        linked_text = "".join(link.get_text(strip=True) for link in links)
        if len(links) < 2 or linked_text != contents.get_text(strip=True):
            continue
        label = contents.find_previous(string=re.compile(r"\w"))
        if label is not None and _CONTENTS_LABEL.fullmatch(label.get_text().strip()):
            label.extract()
        contents.extract()


def find_usable_anchors(page: Tag) -> set[str]:
    """Return the anchors that belong to exactly one heading."""
    counts = Counter(slugify(get_text(heading)) for heading in page.find_all(["h2", "h3"], recursive=False))
    return {anchor for anchor, count in counts.items() if anchor and count == 1}


def remove_unusable_links(page: Tag, anchors: set[str]) -> None:
    """Unlink text that lost its URL in sanitising, or whose anchor is not among `anchors`."""
    for link in page.find_all("a"):
        url = str(link.get("href", "#"))
        if url.startswith("#") and url[1:] not in anchors:
            link.unwrap()
