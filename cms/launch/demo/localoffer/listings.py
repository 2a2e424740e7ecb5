"""An editor's work on the demo's listings, once they have been imported."""

import json
from datetime import date, timedelta
from io import BytesIO

from django.core.files.images import ImageFile
from PIL import Image as PillowImage
from PIL import ImageFont
from PIL.ImageDraw import ImageDraw
from wagtail.images.models import Image

from cms.models import User
from localoffer.models import Service, SharedContact, Term, WebLink
from localoffer.taxonomy.actions import merge
from signpost.resources import package_path

PLACES_FILE = package_path("cms.launch.demo", "data/services/places-to-go.json")
# Places among the listings in the other files.
OTHER_PLACES = (
    "Clamberdown soft play: SEND sessions",
    "Copperbeech Park playground and Changing Places toilet",
    "Libraries: story bags and calm corners",
    "The Glow Room: a sensory room to yourselves",
)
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
BROKEN_CONTACT_URL = "https://example.org/roundwindow/old-home-page"


def mark_places_to_go() -> None:
    """Give the editor's answers to which listings are places to go."""
    names = [*OTHER_PLACES, *(place["name"] for place in json.loads(PLACES_FILE.read_text()))]
    Service.objects.filter(name__in=names).update(is_place_to_go=True)
    Service.history.filter(name__in=names).update(is_place_to_go=True)


def add_logos() -> None:
    for name, (text, colour) in LOGOS.items():
        Service.objects.filter(name=name).update(logo=_draw_logo(text, colour))


def _draw_logo(text: str, colour: str) -> Image:
    canvas = PillowImage.new("RGB", (400, 140), WHITE)
    draw = ImageDraw(canvas)
    draw.rounded_rectangle((0, 0, 399, 139), radius=36, fill=colour)
    draw.text((200, 70), text, fill=WHITE, font=ImageFont.load_default(54), anchor="mm")
    output = BytesIO()
    canvas.save(output, "PNG")
    return Image.objects.create(title=f"{text} logo", file=ImageFile(output, name="logo.png"))


def merge_term() -> None:
    """Merge a term that no listing uses, so that there is a merge to inspect and undo."""
    into = Term.objects.get(vocabulary__code="topic", code="short-breaks-and-respite")
    term = Term.objects.create(vocabulary=into.vocabulary, name="Short break schemes", position=99)
    merge(term=term, into=into, by=User.objects.get(email="editor@example.org"))


def add_broken_links(day: date) -> None:
    """The URLs are invented and are never requested."""
    urls = Service.objects.published().exclude(url="").order_by("name").values_list("url", flat=True)
    SharedContact.objects.filter(key="mediation").update(url=BROKEN_CONTACT_URL)
    for url in dict.fromkeys([*urls[:2], BROKEN_CONTACT_URL]):
        WebLink.objects.create(address=url, failures=3, answered="HTTP 404", checked_on=day - timedelta(days=1))
