"""Render an outline as an accessible PDF (PDF/UA-1). Importing this module needs Pango; without it no PDF is
offered.
"""

import re
import threading
from functools import cache
from pathlib import Path

from bs4 import BeautifulSoup
from django.conf import settings
from django.template.loader import render_to_string
from PIL import ImageFile
from weasyprint import CSS, HTML, Document
from weasyprint.text.fonts import FontConfiguration
from weasyprint.urls import URLFetcher

from signpost.exports.cover import take_cover
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, PinnedText
from signpost.exports.wide_tables import fit_tables
from signpost.resources import package_path

# Importing WeasyPrint turns this on for the whole process, which would then accept half-uploaded photos.
ImageFile.LOAD_TRUNCATED_IMAGES = False

STYLE = package_path("signpost.exports", "print.css")
PUBLICATION_STYLE = package_path("signpost.exports", "publication.css")
_FETCHER = URLFetcher(allowed_protocols={"data"})
_thread = threading.local()


def render(outline: Outline, letterhead: Letterhead) -> bytes:
    return typeset(outline, letterhead).write_pdf(pdf_variant="pdf/ua-1")


def typeset(outline: Outline, letterhead: Letterhead, *extra_styles: Path) -> Document:
    """Lay out the pages. Only data URLs are allowed, so nothing is fetched."""
    if outline.cover:
        html = _render_publication(outline, letterhead)
        extra_styles = (PUBLICATION_STYLE, *extra_styles)
    else:
        html = render_to_string("exports/standalone.html", {"outline": outline, "letterhead": letterhead})
    # WeasyPrint would log the whole of a picture that has no alt text, even from an exempt draft.
    html = re.sub(r'(<img [^>]*alt=)""', r'\1"Picture with no description"', html)
    styles = [_read_style(path) for path in (STYLE, *extra_styles)]

    def lay_out(text: str) -> Document:
        source = HTML(string=text, url_fetcher=_FETCHER, base_url=settings.SITE_URL)
        return source.render(stylesheets=styles, font_config=_get_fonts())

    return fit_tables(html, lay_out)


def _render_publication(outline: Outline, letterhead: Letterhead) -> str:
    (text,) = outline.parts
    assert isinstance(text, PinnedText)
    soup = BeautifulSoup(text.html, "html.parser")
    cover = take_cover(soup)
    contents = []
    for number, heading in enumerate(soup.find_all(["h2", "h3"]), 1):
        anchor = heading.attrs.setdefault("id", f"heading-{number}")
        contents.append((heading.name, heading.get_text(), anchor))
    context = {"outline": outline, "letterhead": letterhead, "cover": cover, "contents": contents, "body": str(soup)}
    return render_to_string("exports/publication.html", context)


@cache
def _read_style(path: Path) -> CSS:
    return CSS(string=path.read_text(), url_fetcher=_FETCHER)


def _get_fonts() -> FontConfiguration:
    """Load the installed fonts once for each thread, because Pango cannot share them between threads."""
    if not hasattr(_thread, "fonts"):
        _thread.fonts = FontConfiguration()
    return _thread.fonts


def list_missing_characters(document: Document) -> list[str]:
    """Return the characters that no installed font has. They are known only once the PDF has been written."""
    code_points: set[int] = set()
    for font in document.fonts.values():
        code_points.update(font.missing)
    return [chr(code_point) for code_point in sorted(code_points)]
