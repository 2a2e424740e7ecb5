"""An outline as a PDF that a screen reader can follow (PDF/UA-1). Importing this module needs the system's
text layout; where that is missing, the pages offer no PDF."""

from django.template.loader import render_to_string
from weasyprint import CSS, HTML
from weasyprint.urls import URLFetcher

from governance.exports.letterhead import Letterhead
from governance.exports.outline import Outline
from signpost.resources import package_path

STYLE = package_path("governance.exports", "print.css")


def written(outline: Outline, letterhead: Letterhead) -> bytes:
    """The bytes of a PDF. Fetches nothing: all that is in it comes from the outline."""
    html = render_to_string("governance/exports/standalone.html", {"outline": outline, "letterhead": letterhead})
    page = HTML(string=html, url_fetcher=URLFetcher(allowed_protocols={"data"}))
    return page.write_pdf(stylesheets=[CSS(string=STYLE.read_text())], pdf_variant="pdf/ua-1")
