"""The demo's Word template, with an invented logo."""

from io import BytesIO

from django.core.files.base import ContentFile
from PIL import Image, ImageDraw

from cms.models import SiteSettings


def add_to(site: SiteSettings) -> None:
    """Give the site a template, unless it has one. The caller saves the settings."""
    if site.word_template:
        return
    from docx.shared import Pt  # noqa: PLC0415 (slow to import)

    from signpost.exports.word.template import open_blank  # noqa: PLC0415 (slow to import)

    logo = Image.new("RGB", (120, 120), site.theme_colour)
    draw = ImageDraw.Draw(logo)
    draw.rectangle((52, 16, 62, 104), "white")
    draw.polygon([(22, 30), (84, 30), (102, 46), (84, 62), (22, 62)], "white")
    logo.save(png := BytesIO(), "PNG", dpi=(300, 300))
    template = open_blank()
    header = template.sections[0].header.paragraphs[0]
    header.add_run().add_picture(png)._inline.docPr.set("descr", "Logo")
    header.add_run(f"  {site.site_name}").bold = True
    header.paragraph_format.space_after = Pt(12)
    template.save(file := BytesIO())
    site.word_template.save("template.docx", ContentFile(file.getvalue()), save=False)
