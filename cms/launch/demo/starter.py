"""Publish starter pages with the demo's invented local details."""

import json
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

import yaml
from wagtail.models import Page
from wagtail.signal_handlers import disable_reference_index_auto_update

from cms.launch.demo.dates import resolve_text
from cms.launch.demo.images import illustration, image_block
from cms.launch.starter_pages import actions
from cms.starter import answers, local_section, outlines
from cms.starter.files import START_HERE, StarterFile, read_files
from cms.starter.selectors import get_progress
from governance.models import Indicator
from governance.plan import selectors as plan_selectors
from localoffer.models import GuidePage, GuideService, KeyService, Service, TopicPage
from signpost.blocks.media import IMAGE_RENDITIONS
from signpost.pages.indexing import skip_wagtail_indexing
from signpost.resources import package_path

# This guide is added as if from an earlier release, so that the editor has an update to check.
OUTDATED_GUIDE = "blue-badge"
# The other questions on the form for local details are left for the editor to try.
LOCAL_DETAILS = {
    "Say how to reach health visitors.": "<p>Call the family hubs on 01632 960145 (invented), Monday to Friday.</p>",
    "Say what SEND training you offer to staff in nurseries, schools and colleges, and how they get advice from specialists.": (
        "<p>Our specialist teachers run free courses each term, and each school has one to ask for advice (invented).</p>"
    ),
    "Say how to reach school nurses.": "<p>Ask your school’s office for its nurse, or call 01632 960432 (invented).</p>",
}
# As if from the council's old website, by the slug of the guide.
LOCAL_TEXT = {
    "sleep-and-eating": "<h3>Sleep workshops</h3><p>Larkfield family hub (invented) runs a free one each month.</p>",
}


def publish(files: list[StarterFile], customise: Callable[[Page], None] = lambda page: None) -> None:
    actions.add_drafts(files, customise=customise)
    _publish_drafts()


def _publish_in_bulk(files: list[StarterFile], customise: Callable[[Page], None]) -> None:
    """Leave the pages' references to `index_links`. Wagtail would index them again for each term, guide and service."""
    with skip_wagtail_indexing():  # publishing adds them to the admin's search
        actions.add_drafts(files, customise=customise)
    with disable_reference_index_auto_update():
        _publish_drafts()


def _publish_drafts() -> None:
    for starter in get_progress().to_read:
        if not outlines.needs_answers(starter):
            starter.page.latest_revision.publish()


def load_guides(today: date) -> None:
    for name in ("bus", "school"):
        illustration(name).get_renditions(*IMAGE_RENDITIONS)  # so that the first visitor does not wait for them
    text = package_path("cms.launch.demo", "data/guides.yaml").read_text("utf-8")
    details = yaml.safe_load(resolve_text(text, today))
    files = [_get_demo_version(file) for file in read_files() if file.kind == "guides"]
    _publish_in_bulk(files, partial(_add_local_details, details))


def _get_demo_version(file: StarterFile) -> StarterFile:
    if file.name != OUTDATED_GUIDE:
        return file
    without_last_source, _, _ = file.text.rstrip().rpartition("\n")
    return replace(file, text=without_last_source)


def _add_local_details(details: dict[str, Any], guide: GuidePage) -> None:
    _fill_local_section(guide)
    local = details[guide.slug]
    guide.reviewed_on = date.fromisoformat(local["reviewed_on"])
    if "review_by" in local:
        guide.review_by = date.fromisoformat(local["review_by"])
    guide.looked_after_by = local["owner"]
    guide.statutory += local.get("statutory", [])
    services = Service.objects.in_bulk(local["services"], field_name="slug")
    guide.key_services = [
        GuideService(service=services[slug], sort_order=position) for position, slug in enumerate(local["services"])
    ]


def _fill_local_section(guide: Page) -> None:
    body = list(guide.body.raw_data)
    asked = {question for block in body for question in answers.get_questions(block)}
    for question, html in LOCAL_DETAILS.items():
        if question in asked:
            answers.set_answer(body, question, html)
    if guide.slug in LOCAL_TEXT:
        local_section.add_blocks(body, [{"type": "paragraph", "value": LOCAL_TEXT[guide.slug]}])
    guide.body = body


def load_topics() -> None:
    """Publish the topic pages, and put services on them, on the age pages and on the young people's pages."""
    services = json.loads(package_path("cms.launch.demo", "data").joinpath("topics.json").read_text(encoding="utf-8"))
    files = [file for file in read_files() if file.kind == "topics"]
    _publish_in_bulk(files, partial(_add_services, services["topics"]))
    with disable_reference_index_auto_update():  # the loader indexes every page's references at the end
        actions.add_age_guides()
        for page in TopicPage.objects.not_exact_type(TopicPage).filter(slug__in=services["initial_pages"]).specific():
            _add_services(services["initial_pages"], page)
            page.save_revision().publish()


def _add_services(names_by_slug: dict[str, list[str]], page: TopicPage) -> None:
    page.key_services = [
        KeyService(service=Service.objects.get(name=name), sort_order=position)
        for position, name in enumerate(names_by_slug.get(page.slug, []))
    ]


def load_start_here() -> None:
    """Publish "Start here", with additions that show the rest of the content blocks."""
    publish([file for file in read_files() if file.key == START_HERE], _add_local_blocks)


def _add_local_blocks(page: Page) -> None:
    quote = {"text": "<p>Saturday swimming is where we met people who understood.</p>", "attribution": "A parent"}
    priority = plan_selectors.priorities(plan_selectors.current_years()[0])[0]
    indicator = Indicator.objects.public()[0]
    page.body = [
        *page.body.get_prep_value(),
        {"type": "quote", "value": quote},
        image_block("swimming", "Many clubs run quieter sessions with smaller groups."),
        {"type": "listings_by_topic", "value": {"topic": "things-to-do"}},
        {"type": "heading", "value": "How we are improving support"},
        {"type": "plan_priority", "value": {"priority": str(priority.pk)}},
        {"type": "indicator_chart", "value": {"indicator": str(indicator.pk)}},
    ]
