"""Logos for a few of the demo's listings."""

from io import BytesIO

from django.core.files.images import ImageFile
from PIL import Image as PillowImage
from PIL import ImageFont
from PIL.ImageDraw import ImageDraw
from wagtail.images.models import Image

from localoffer.models import Service

NAVY = "#23395b"
TEAL = "#1b8a8f"
PLUM = "#7b4b94"
WHITE = "#ffffff"
# Listing name: the text and colour of its logo.
LOGOS = {
    "Ripple swimming lessons": ("Ripple", TEAL),
    "Six Bridges Parent Carer Forum": ("Six Bridges", PLUM),
    "Copperbeech Park playground and Changing Places toilet": ("Copperbeech", NAVY),
}


def load() -> None:
    for name, (text, colour) in LOGOS.items():
        Service.objects.filter(name=name).update(logo=_logo(text, colour))


def _logo(text: str, colour: str) -> Image:
    canvas = PillowImage.new("RGB", (400, 140), WHITE)
    draw = ImageDraw(canvas)
    draw.rounded_rectangle((0, 0, 399, 139), radius=36, fill=colour)
    draw.text((200, 70), text, fill=WHITE, font=ImageFont.load_default(54), anchor="mm")
    output = BytesIO()
    canvas.save(output, "PNG")
    return Image.objects.create(title=f"{text} logo", file=ImageFile(output, name="logo.png"))
