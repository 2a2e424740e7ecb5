"""The demo's topic pages, and the guides and services on the age pages and young people's pages."""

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
            illustration=topic["illustration"],
            body=topic["body"],
            search_words=topic.get("search_words", ""),
            **{facet: Term.objects.of(facet).get(code=topic[facet]) for facet in ("topic", "need") if facet in topic},
        )
        index.add_child(instance=page)
        _publish_with_links(page, topic)
    for slug, links in data["initial_pages"].items():
        _publish_with_links(TopicPage.objects.not_exact_type(TopicPage).get(slug=slug).specific, links)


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
