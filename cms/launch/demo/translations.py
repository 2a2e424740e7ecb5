"""Easy Reads of the strategy and its next draft, and a page with machine-written Polish and Urdu translations."""

from typing import Any

from wagtail.images.models import Image

from cms.launch.demo import starter
from cms.models import HomePage, StandardPage
from cms.starter.files import LANGUAGE_HELP, read_files
from cms.translations.versions.actions import add_drawings
from governance.models import Edition
from governance.states import EditionState
from signpost.blocks.media import EASY_READ_RENDITION

STRATEGY_SLUG = "strategy"
EASY_READ = {
    "What this is about": [
        ("plan", "This is a plan for children and young people who need extra help. We call it a strategy."),
        ("family-talking", "Families told us what to put in it."),
    ],
    "What we want to change": [
        ("early-help", "You get help early, before you start school."),
        ("training", "The people who work with you learn how to help."),
        ("school-ramp", "Your school makes changes so that you feel you belong."),
        ("school-places", "There are enough special school places in the city."),
        ("joining-in", "You can join in at clubs, pools and parks."),
        ("future", "We help you plan for a job, friends and a home."),
    ],
}
# The slug of the Easy Read for the strategy's edition in each state.
SLUGS = {EditionState.IN_FORCE: "easy-read-strategy", EditionState.IN_GOVERNANCE: "easy-read-draft-strategy"}


def load() -> None:
    """Load last: each language adds an alias of the home page."""
    home = HomePage.objects.get()
    drawings = add_drawings()
    for edition in Edition.objects.filter(document__slug=STRATEGY_SLUG, state__in=SLUGS):
        easy_read = StandardPage(
            title=f"{edition.title}: Easy Read",
            slug=SLUGS[EditionState(edition.state)],
            edition=edition,
            is_easy_read=True,
            body=_build_body(drawings),
        )
        home.add_child(instance=easy_read)
        easy_read.save_revision().publish()

    starter.publish([file for file in read_files() if file.key == LANGUAGE_HELP or file.kind == "translations"])


def _build_body(drawings: dict[str, Image]) -> list[dict[str, Any]]:
    blocks: list[dict[str, Any]] = []
    for heading, rows in EASY_READ.items():
        sentences = []
        for name, text in rows:
            drawings[name].get_rendition(EASY_READ_RENDITION)  # so that the first visitor does not wait for it
            sentences.append({"image": drawings[name].pk, "text": text})
        blocks.append({"type": "heading", "value": heading})
        blocks.append({"type": "easy_read", "value": sentences})
    return blocks
