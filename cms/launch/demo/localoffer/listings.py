"""An editor's work on the demo's listings once they have been imported, with an invented short breaks statement."""

import json
from datetime import date, timedelta
from io import BytesIO

from django.core.files.images import ImageFile
from PIL import Image as PillowImage
from PIL import ImageFont
from PIL.ImageDraw import ImageDraw
from wagtail.images.models import Image

from cms.launch.demo.governance.steps import BOARD, COMMAND, get_body
from cms.models import User
from governance.documents.actions import editions
from governance.models import Document
from localoffer.models import Service, SharedContact, ShortBreakKind, ShortBreaksStatement, Term, WebLink
from localoffer.reports.actions import create_statement_draft
from localoffer.taxonomy.actions import merge
from signpost.resources import package_path

KINDS = {
    "Thistledown House overnight stays": [ShortBreakKind.OVERNIGHT, ShortBreakKind.WEEKEND],
    "Second Hearth: a night with a linked family": [ShortBreakKind.OVERNIGHT],
    "Sit-In: a trained sitter in your own home": [ShortBreakKind.DAY, ShortBreakKind.EVENING],
    "Alongside befriending": [ShortBreakKind.WEEKEND, ShortBreakKind.ACTIVITY],
}
STATEMENT = {
    "about": "A short break is time when somebody else looks after your disabled child, or helps them do something they "
    "enjoy. Your child has a good time, and you get a rest.",
    "universal": "Anyone. You just book.",
    "targeted": "A child or young person under 18 with a disability who lives in our area and needs trained staff to join "
    "in. You fill in a short form. You do not need a diagnosis.",
    "specialist": "A child who needs care at home, one-to-one help or a night away. A social worker talks with you first "
    "about what your family needs.",
    "how_to_ask": "Call the children’s disability team: 01632 960481. Or write to childrens-disability-team@example.org.\n"
    "We will call you back within 2 working days.\nYou can ask for money to arrange a break yourself. This is a direct payment.",
    "how_it_suits_carers": "Most of you told us that weekends and holidays are hardest. Half of our money goes there.\n"
    "There are breaks in the evening, so that those who work or learn can rest too.",
    "carers_said": "In spring we asked all 212 carers who had a break, and 74 answered. Nine came to an evening with us.\n"
    "They asked for more for teenagers, and for one form instead of three. Both are done.",
    "if_we_say_no": "We will write to explain why. You can ask for a review.",
}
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


def load_short_breaks(day: date) -> None:
    """Run after the listings and boards have been loaded."""
    for name, kinds in KINDS.items():
        service = Service.objects.get(name=name)
        service.short_break_kinds = kinds
        service.save()
    reviewed_on = day - timedelta(days=70)
    ShortBreaksStatement.objects.create(
        **STATEMENT, reviewed_on=reviewed_on, review_by=reviewed_on + timedelta(days=365)
    )
    editions.create_document(
        title="Short breaks statement",
        slug="short-breaks",
        kind=Document.Kind.SHORT_BREAKS,
        overseen_by=get_body(BOARD),
        summary="The short breaks available, who is eligible and how to apply.",
        review_months=12,
        by=COMMAND,
    )
    create_statement_draft(by=User.objects.get(email="editor@example.org"))
