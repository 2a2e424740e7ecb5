"""Demo pages that show the content blocks."""

from typing import Any

from django.core.files.base import ContentFile
from wagtail.documents.models import Document

from cms.demo.images import image_block
from cms.models import FooterSettings, HomePage, StandardPage
from governance.models import Indicator
from governance.plan import selectors as plan_selectors

CHECKLIST = b"""Questions to ask at a meeting with school

1. What is going well?
2. What does my child find hard?
3. What support will you put in place, and who will give it?
4. When will we meet again to see if it is working?
"""


def load() -> None:
    """Add a "Start here" page, and link to it from the footer and the home page."""
    home = HomePage.objects.get()
    page = StandardPage(
        title="Start here",
        slug="start-here",
        introduction="What to do first if you think your child needs extra support.",
        body=_start_here_blocks(),
    )
    home.add_child(instance=page)
    page.save_revision().publish()

    home.start_page = page
    home.save_revision().publish()

    footer = FooterSettings.load()
    footer.links.insert(0, ("page", {"page": page, "text": ""}))
    footer.save()


def _block(block_type: str, value: Any) -> dict[str, Any]:
    return {"type": block_type, "value": value}


def _sections(texts: dict[str, str]) -> list[dict[str, str]]:
    return [{"title": title, "text": f"<p>{text}</p>"} for title, text in texts.items()]


def _start_here_blocks() -> list[dict[str, Any]]:
    checklist = Document.objects.create(
        title="Questions to ask at a meeting with school", file=ContentFile(CHECKLIST, name="questions-to-ask.txt")
    )
    steps = {
        "Write down what you have noticed": "Include what your child enjoys as well as what they find hard.",
        "Talk to the nursery, school or college": "Ask for the special educational needs coordinator (SENCO).",
        "Agree a plan": "Agree what support your child will get and when you will review it.",
    }
    who_to_ask = {
        "caption": "Who to talk to first",
        "columns": [{"type": "text", "heading": "Age"}, {"type": "rich", "heading": "Who to ask"}],
        "rows": [
            {"values": ["0 to 4", "<p>Your <b>health visitor</b> or nursery</p>"]},
            {"values": ["5 to 16", "<p>The class teacher or <b>SENCO</b></p>"]},
            {"values": ["17 to 25", "<p>The college’s <b>learning support team</b></p>"]},
        ],
    }
    questions = {
        "What is an EHC plan?": "An education, health and care (EHC) plan is a legal document. It describes a child "
        "or young person’s needs and the support they must get.",
        "Can I take someone to a meeting?": "Yes. Tell the school beforehand that you are bringing someone.",
    }
    blocks = [
        image_block("school"),
        _block("heading", "Your first steps"),
        _block("steps", _sections(steps)),
        _block("callout", {"style": "information", "text": "<p>You do not need a diagnosis to ask for support.</p>"}),
        _block("table", who_to_ask),
        _block("attachment", checklist.pk),
        _block("heading", "Common questions"),
        _block("accordion", _sections(questions)),
        _block("heading", "Meet other families"),
        _block(
            "quote",
            {"text": "<p>Saturday swimming is where we met people who understood.</p>", "attribution": "A parent"},
        ),
        image_block("swimming", "Many clubs run quieter sessions with smaller groups."),
        _block("listings_by_topic", {"topic": "things-to-do"}),
        _block("heading", "How we are improving support"),
    ]
    if (year := plan_selectors.current_year()) and (priority := plan_selectors.priorities(year).first()):
        blocks.append(_block("plan_priority", {"priority": str(priority.pk)}))
    if indicator := Indicator.objects.public().first():
        blocks.append(_block("indicator_chart", {"indicator": str(indicator.pk)}))
    return blocks
