"""The demo's topic pages, and the guides and services on the page for young people."""

import json
from typing import Any

from localoffer.models import (
    GuidePage,
    KeyGuide,
    KeyService,
    Service,
    Term,
    TopicIndexPage,
    TopicPage,
    YoungPeoplePage,
)
from signpost.resources import package_path


def load() -> None:
    data = json.loads(package_path("cms.demo", "data").joinpath("topics.json").read_text(encoding="utf-8"))
    index = TopicIndexPage.objects.get()
    for topic in data["topics"]:
        page = TopicPage(
            title=topic["title"],
            slug=topic["slug"],
            summary=topic["summary"],
            body=topic["body"],
            search_words=topic.get("search_words", ""),
            **{facet: Term.objects.of(facet).get(code=topic[facet]) for facet in ("topic", "need") if facet in topic},
        )
        index.add_child(instance=page)
        _publish_with_links(page, topic)
    _publish_with_links(YoungPeoplePage.objects.get(), data["young_people"])


def _publish_with_links(page: TopicPage, links: dict[str, Any]) -> None:
    page.key_guides = [
        KeyGuide(guide=GuidePage.objects.get(slug=slug), sort_order=position)
        for position, slug in enumerate(links["guides"])
    ]
    page.key_services = [
        KeyService(service=Service.objects.get(name=name), sort_order=position)
        for position, name in enumerate(links["services"])
    ]
    page.save_revision().publish()
