"""Read XML sitemaps (sitemaps.org), including hand-edited ones that are not well formed."""

import html
import re
import zlib
from dataclasses import dataclass, field
from datetime import date

from cms.launch.site_import.extraction.dates import read_timestamp
from signpost.inputs import limits
from signpost.inputs.text import decode_html

_ROOT = re.compile(r"<(\w+:|)(urlset|sitemapindex)[\s>/]")
_COMMENT = re.compile(r"<!--.*?(-->|\Z)", re.DOTALL)
# Without the semicolon, the "&sect" of an unescaped "&section=" would be read as an entity.
_ENTITY = re.compile(r"&#?\w{1,8};")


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
