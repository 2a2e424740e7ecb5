"""Render an outline as an accessible PDF (PDF/UA-1). Importing this module needs Pango; without it no PDF is
offered.
"""

import re
from pathlib import Path

from django.conf import settings
from django.template.loader import render_to_string
from PIL import ImageFile
from weasyprint import CSS, HTML, Document
from weasyprint.urls import URLFetcher

from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline
from signpost.exports.wide_tables import fit_tables
from signpost.resources import package_path

# Importing WeasyPrint turns this on for the whole process, which would then accept half-uploaded photos.
ImageFile.LOAD_TRUNCATED_IMAGES = False

STYLE = package_path("signpost.exports", "print.css")


def render(outline: Outline, letterhead: Letterhead) -> bytes:
    return typeset(outline, letterhead).write_pdf(pdf_variant="pdf/ua-1")


def typeset(outline: Outline, letterhead: Letterhead, *extra_styles: Path) -> Document:
    """Lay out the pages. Only data URLs are allowed, so nothing is fetched."""
    html: str = render_to_string("exports/standalone.html", {"outline": outline, "letterhead": letterhead})
    # WeasyPrint would log the whole of a picture that has no alt text, even from an exempt draft.
    html = re.sub(r'(<img [^>]*alt=)""', r'\1"Picture with no description"', html)
    fetcher = URLFetcher(allowed_protocols={"data"})
    styles = [CSS(string=each.read_text(), url_fetcher=fetcher) for each in (STYLE, *extra_styles)]

    def lay_out(text: str) -> Document:
        return HTML(string=text, url_fetcher=fetcher, base_url=settings.SITE_URL).render(stylesheets=styles)

    return fit_tables(html, lay_out)


def list_missing_characters(document: Document) -> list[str]:
    """Return the characters that no installed font has. They are known only once the PDF has been written."""
    code_points: set[int] = set()
    for font in document.fonts.values():
        code_points.update(font.missing)
    return [chr(each) for each in sorted(code_points)]
