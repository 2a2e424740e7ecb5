"""Read the links and addresses in a page or an XML sitemap (sitemaps.org), which may not be well formed.

lxml is used directly, for speed.
"""

import hashlib
import html
import re
import zlib
from dataclasses import dataclass, field
from datetime import date
from itertools import islice

from lxml import etree

from cms.launch.site_import.extraction.dates import read_timestamp
from cms.launch.site_import.sources.base import Failure, report_too_large
from signpost.inputs import limits
from signpost.inputs.text import decode_html

_ROOT = re.compile(r"<(\w+:|)(urlset|sitemapindex)[\s>/]")
_COMMENT = re.compile(r"<!--.*?(-->|\Z)", re.DOTALL)
# Without the semicolon, the "&sect" of an unescaped "&section=" would be read as an entity.
_ENTITY = re.compile(r"&#?\w{1,8};")
SNIFFED_BYTES = 4096
_HTML_START = re.compile(r"\s*(?=<).*?(?<=<)(!doctype html|html|head|body|title|main|div|h1|p)[\s>]", re.I | re.S)
# The comments that Chrome and Edge, HTTrack and SingleFile add.
_SAVED_FROM = re.compile(r"<!--\s*(?:saved from url=\(\d+\)|Mirrored from |Page saved with SingleFile\s+url: )(\S+)")
# A long delay is a session timeout, not a redirect.
_REFRESH = re.compile(r"\s*(?:\d|10)\s*[;,]\s*url\s*=\s*['\"]?([^'\"]+)", re.IGNORECASE)
_START_TAG = re.compile(r"<[a-zA-Z]")


@dataclass(frozen=True, slots=True)
class Markup:
    """URLs are as the page writes them. Copies of a page have the same `fingerprint`."""

    links: list[str]
    base: str
    canonical: str
    short_link: str
    saved_from: str
    redirect: str
    heading: str
    fingerprint: str
    titles: frozenset[str] = frozenset()


def is_html(content: bytes) -> bool:
    return bool(_HTML_START.match(decode_html(content[:SNIFFED_BYTES])))


def read_markup(content: bytes, content_type: str = "") -> Markup:
    html = _cut_at_element_limit(decode_html(content, content_type))
    root = etree.fromstring(html.encode(errors="replace"), etree.HTMLParser(encoding="utf-8", huge_tree=True))
    if root is None:
        root = etree.Element("html")
    etree.strip_elements(root, "script", "style", "noscript", with_tail=False)

    def select(path: str) -> list[str]:
        return [str(value).strip() for value in root.xpath(path)]

    def select_first(path: str) -> str:
        return next(iter(select(path)), "")

    refresh = _REFRESH.match(select_first("//meta[translate(@http-equiv, 'REFSH', 'refsh')='refresh']/@content"))
    visible = " ".join(select("//text()") + select("//img/@src"))
    titles = [element.xpath("normalize-space()") for element in root.xpath("//head/title | //h1")]
    return Markup(
        links=select("//a/@href | //area/@href | //frame/@src"),
        base=select_first("//base/@href"),
        canonical=select_first("//link[@rel='canonical']/@href") or select_first("//meta[@property='og:url']/@content"),
        short_link=select_first("//link[contains(@rel, 'shortlink')]/@href"),
        saved_from=_find_saved_from(html),
        redirect=refresh[1] if refresh else "",
        heading=" ".join(select("//title/text() | //h1//text()")),
        fingerprint=hashlib.sha256(visible.encode()).hexdigest(),
        titles=frozenset(filter(None, titles)),
    )


def _find_saved_from(html: str) -> str:
    match = _SAVED_FROM.search(html[:SNIFFED_BYTES])
    if not match:
        return ""
    if "Mirrored" in match[0] and "://" not in match[1]:
        return f"https://{match[1]}"
    return match[1]


def check_page_size(url: str, content: bytes) -> Failure | None:
    if len(content) > limits.MAX_SITE_PAGE_BYTES:
        return report_too_large(url, limits.MAX_SITE_PAGE_BYTES)
    html = decode_html(content)
    if _cut_at_element_limit(html) != html:
        reason = f"It has more than {limits.MAX_SITE_PAGE_ELEMENTS:,} HTML elements. Copy what you need by hand."
        return Failure(url, reason, "too_many_elements")
    return None


def _cut_at_element_limit(html: str) -> str:
    excess_tags = islice(_START_TAG.finditer(html), limits.MAX_SITE_PAGE_ELEMENTS, None)
    if first := next(excess_tags, None):
        return html[: first.start()]
    return html


@dataclass(frozen=True, slots=True)
class Sitemap:
    """The URLs of pages or, in an index, of other sitemaps."""

    urls: list[str]
    is_index: bool
    # The lastmod of each page that has one, by its entry in `urls`.
    dates: dict[str, date] = field(default_factory=dict)


def read_sitemap(content: bytes) -> Sitemap | None:
    """Return None unless this is a whole sitemap, which may be compressed."""
    if content.startswith(b"\x1f\x8b"):
        decompressor = zlib.decompressobj(wbits=zlib.MAX_WBITS + 16)
        try:
            content = decompressor.decompress(content, limits.MAX_SITEMAP_BYTES)
        except zlib.error:
            return None
    text = _COMMENT.sub("", decode_html(content))
    root = _ROOT.search(text)
    if not root:
        return None
    prefix, name = root.groups()
    if f"</{prefix}{name}" not in text:
        return None
    text = text.replace("<![CDATA[", "").replace("]]>", "")
    dates = {}
    for entry in text.split(f"</{prefix}url>"):
        urls = _read_values(entry, f"{prefix}loc")
        stamps = _read_values(entry, f"{prefix}lastmod")
        if len(urls) == 1 and stamps and (day := read_timestamp(stamps[0])):
            dates[urls[0]] = day
    return Sitemap(_read_values(text, f"{prefix}loc"), is_index=name == "sitemapindex", dates=dates)


def _read_values(text: str, tag: str) -> list[str]:
    values = re.findall(rf"<{tag}\s*>([^<]+)", text)
    return [_ENTITY.sub(lambda entity: html.unescape(entity[0]), value).strip() for value in values]
