"""Render an outline as an accessible PDF (PDF/UA-1). Importing this module needs Pango; without it no PDF is
offered.
"""

from django.template.loader import render_to_string
from weasyprint import CSS, HTML
from weasyprint.urls import URLFetcher

from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline
from signpost.resources import package_path

STYLE = package_path("signpost.exports", "print.css")


def render(outline: Outline, letterhead: Letterhead) -> bytes:
    """Return the bytes of a PDF. Only data URLs are allowed, so nothing is fetched."""
    html = render_to_string("exports/standalone.html", {"outline": outline, "letterhead": letterhead})
    fetcher = URLFetcher(allowed_protocols={"data"})
    page = HTML(string=html, url_fetcher=fetcher)
    return page.write_pdf(stylesheets=[CSS(string=STYLE.read_text(), url_fetcher=fetcher)], pdf_variant="pdf/ua-1")
