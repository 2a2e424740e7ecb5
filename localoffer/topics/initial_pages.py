"""Build the age pages and young people's pages that a site starts with. None of them is saved here."""

from collections.abc import Iterator
from typing import Any

import yaml

from localoffer.lib.markdown_blocks import MarkdownConverter
from localoffer.models import AgePage, Term, YoungPeoplePage, YoungPeopleTopicPage
from signpost.resources import package_path


def build_age_pages() -> list[AgePage]:
    return [AgePage(**fields) for fields in _read("ages.yaml")]


def build_young_people_page() -> YoungPeoplePage:
    return YoungPeoplePage(**_read("young_people.yaml")["landing"])


def build_young_people_topics() -> Iterator[YoungPeopleTopicPage]:
    for fields in _read("young_people.yaml")["pages"]:
        topic = Term.everything.of("topic").filter(code=fields.pop("topic", "")).first()
        sections = [
            {"type": "section", "value": section | {"text": MarkdownConverter().rich_text(section["text"])}}
            for section in fields.pop("sections")
        ]
        yield YoungPeopleTopicPage(topic=topic, sections=sections, **fields)


def _read(name: str) -> Any:
    return yaml.safe_load(package_path("localoffer", f"data/{name}").read_text(encoding="utf-8"))
