"""Pictures for the demo's activities and events, and a few logos."""

from io import BytesIO

from django.core.files.images import ImageFile
from PIL import Image as PillowImage
from PIL import ImageFont
from PIL.ImageDraw import ImageDraw
from wagtail.images.models import Image

from cms.demo.images import NAVY, PLUM, TEAL, WHITE, illustration
from localoffer.listings.facets import SESSION_KINDS
from localoffer.models import Service

# Each illustration, and a pattern for the names of the listings that it suits.
SCENES = {
    "swimming": "swim|warm water|leisure pool",
    "sport": "football|sports day",
    "cycling": "cycles|trike|bikes",
    "art": "art afternoons|art club|artists",
    "museum": "museum",
    "music": "music|dance|disco|late club",
    "theatre": "drama|relaxed show",
    "farm": "pony|farm",
    "play": "stay and play|sensory play|soft play|play barn|play day|brick",
    "cooking": "saucepan|ladle",
    "screen": "film|gaming",
    "park": "playground|country park|forest|fun day|waymarkers|sibling",
    "meeting": "forum|workshop|evening|money morning|next steps|sign language",
}
# Listing name: the text and colour of its logo.
LOGOS = {
    "Ripple swimming lessons": ("Ripple", TEAL),
    "Six Bridges Parent Carer Forum": ("Six Bridges", PLUM),
    "Copperbeech Park playground and Changing Places toilet": ("Copperbeech", NAVY),
}


def load() -> None:
    for scene, pattern in SCENES.items():
        photo = illustration(scene)
        listings = Service.objects.filter(kind__in=SESSION_KINDS, name__iregex=pattern)
        listings.update(photo=photo, photo_alt=photo.description)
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
