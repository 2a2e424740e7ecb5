"""Photos and logos for a few demo listings."""

from io import BytesIO

from django.core.files.images import ImageFile
from PIL import Image as PillowImage
from PIL import ImageFont
from PIL.ImageDraw import ImageDraw
from wagtail.images.models import Image

from cms.demo.images import NAVY, PLUM, TEAL, WHITE, illustration
from localoffer.models import Service

# Listing name: its illustration, and the text and colour of its logo.
PICTURES = {
    "Ripple swimming lessons": ("swimming", "Ripple", TEAL),
    "Six Bridges Parent Carer Forum": ("meeting", "Six Bridges", PLUM),
    "Copperbeech Park playground and Changing Places toilet": ("park", "Copperbeech", NAVY),
}


def load() -> None:
    for name, (scene, text, colour) in PICTURES.items():
        photo = illustration(scene)
        Service.objects.filter(name=name).update(photo=photo, photo_alt=photo.description, logo=_logo(text, colour))


def _logo(text: str, colour: str) -> Image:
    canvas = PillowImage.new("RGB", (400, 140), WHITE)
    draw = ImageDraw(canvas)
    draw.rounded_rectangle((0, 0, 399, 139), radius=36, fill=colour)
    draw.text((200, 70), text, fill=WHITE, font=ImageFont.load_default(54), anchor="mm")
    output = BytesIO()
    canvas.save(output, "PNG")
    return Image.objects.create(title=f"{text} logo", file=ImageFile(output, name="logo.png"))
