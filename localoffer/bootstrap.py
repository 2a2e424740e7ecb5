"""Create the initial data: vocabularies, calendar, rules and index pages."""

import csv
from collections.abc import Iterator
from typing import Any

import yaml
from django.db import transaction
from wagtail.models import Page, Site

from localoffer.lib.markdown_blocks import MarkdownConverter
from localoffer.lib.safe_markdown import to_html
from localoffer.models import (
    AgePage,
    ChangeRule,
    ConsultedGroup,
    CoverageRow,
    GlossaryEntry,
    GlossaryPage,
    GuideIndexPage,
    Kind,
    LocalOfferPage,
    ReviewRule,
    SchoolTerm,
    Term,
    TopicIndexPage,
    Vocabulary,
    YoungPeoplePage,
    YoungPeopleTopicPage,
)
from localoffer.models.schedules import TO_CONFIRM
from localoffer.providers.editable_fields import FIELDS
from signpost.pages.indexing import skip_wagtail_indexing
from signpost.resources import package_path

DATA = package_path("localoffer", "data")
VOCABULARIES = {"need": "SEND needs", "topic": "Topics", "access": "Access", "language": "Languages"}


@transaction.atomic
def set_up() -> None:
    """Create whatever is missing. Idempotent, and preserves editors' changes."""
    set_up_vocabularies()
    set_up_calendar()
    set_up_coverage()
    set_up_consulted_groups()
    set_up_review_rules()
    set_up_change_rules()
    set_up_pages()


def set_up_vocabularies() -> None:
    for code, name in VOCABULARIES.items():
        Vocabulary.objects.get_or_create(code=code, defaults={"name": name})
    vocabularies = {vocabulary.code: vocabulary for vocabulary in Vocabulary.objects.all()}
    terms = {(term.vocabulary.code, term.code): term for term in Term.everything.select_related("vocabulary")}
    retired = set(Term.history.filter(history_type="-").values_list("vocabulary__code", "code"))
    for position, row in enumerate(read_csv("vocabularies.csv")):
        key = row["vocabulary"], row["code"]
        if key not in terms and key not in retired:
            terms[key] = Term.objects.create(
                vocabulary=vocabularies[row["vocabulary"]],
                code=row["code"],
                name=row["name"],
                plain_name=row["plain_name"],
                parent=terms.get((row["vocabulary"], row["parent"])),
                aliases=[alias for alias in row["aliases"].split("|") if alias],
                position=position,
            )


def set_up_calendar() -> None:
    """Load school terms if there are none yet."""
    if not SchoolTerm.objects.exists():
        terms = (SchoolTerm(**row, note=TO_CONFIRM) for row in read_csv("school_terms.csv"))
        SchoolTerm.objects.bulk_create(terms)


def set_up_coverage() -> None:
    """Load the coverage checklist rows that the site has never had, so that one which an editor deleted stays deleted."""
    known = set(CoverageRow.objects.values_list("code", flat=True))
    if known:
        known.update(CoverageRow.history.values_list("code", flat=True))
    for position, row in enumerate(read_csv("coverage.csv")):
        if row["code"] not in known:
            CoverageRow.objects.create(position=position, **row)


def set_up_consulted_groups() -> None:
    """Load the consultees for the Local Offer review if there are none."""
    if not ConsultedGroup.objects.exists():
        for position, row in enumerate(read_csv("consultees.csv")):
            ConsultedGroup.objects.create(position=position, **row)


def set_up_review_rules() -> None:
    """Create the default review rule for each listing type that has none."""
    for kind in Kind.values:
        ReviewRule.objects.get_or_create(kind=kind)


def set_up_change_rules() -> None:
    """Create the default change rule for each provider-editable field that has none."""
    for field in FIELDS:
        if field.code != "photo":  # a photo always needs review
            ChangeRule.objects.get_or_create(code=field.code, defaults={"name": field.label, **field.rule})


def set_up_pages() -> None:
    """Create the Local Offer page and its sections, once the site has a home page."""
    site = Site.objects.filter(is_default_site=True).select_related("root_page").first()
    if site is None or site.root_page.depth < 2:
        return
    offer = _get_or_create_child(
        site.root_page,
        LocalOfferPage(
            title="Local Offer",
            slug="local-offer",
            show_in_menus=True,
            introduction="Support, places to go and things to do for children and young people, from birth to 25, "
            "with special educational needs or disabilities.",
        ),
    )
    _get_or_create_child(
        offer,
        GuideIndexPage(
            title="Guides",
            slug="guides",
            introduction="Money, rights and how things work, step by step.",
        ),
    )
    _set_up_browse_pages(offer)


def _set_up_browse_pages(offer: Page) -> None:
    """Create the topic index, young people's pages, age pages and glossary. Renamed pages are recognised by type."""
    if not TopicIndexPage.objects.exists():
        introduction = "Choose a topic to find out where to start and who can help."
        _get_or_create_child(offer, TopicIndexPage(title="Topics", slug="topics", introduction=introduction))
    if not YoungPeoplePage.objects.exists():
        _get_or_create_child(offer, YoungPeoplePage(**_read_yaml("young_people.yaml")["landing"]))
    if not YoungPeopleTopicPage.objects.exists() and (young_people := YoungPeoplePage.objects.first()):
        for page in _build_young_people_topics():
            page.live = young_people.live  # a section that the council unpublished stays hidden
            _get_or_create_child(young_people, page)
    if not AgePage.objects.exists():
        for fields in _read_yaml("ages.yaml"):
            _get_or_create_child(offer, AgePage(**fields))
    if not GlossaryPage.objects.exists():
        glossary = GlossaryPage(
            title="A to Z of SEND terms",
            slug="glossary",
            introduction="What the words and abbreviations used about special educational needs and disabilities "
            "(SEND) mean.",
            entries=[GlossaryEntry(**row) for row in read_csv("glossary.csv")],
        )
        _get_or_create_child(offer, glossary)


def _build_young_people_topics() -> Iterator[YoungPeopleTopicPage]:
    for fields in _read_yaml("young_people.yaml")["pages"]:
        topic = Term.everything.of("topic").filter(code=fields.pop("topic", "")).first()
        sections = [
            {"type": "section", "value": section | {"text": MarkdownConverter().rich_text(to_html(section["text"]))}}
            for section in fields.pop("sections")
        ]
        yield YoungPeopleTopicPage(topic=topic, sections=sections, **fields)


def _get_or_create_child(parent: Page, page: Page) -> Page:
    """Return the child of `parent` with this page's slug, adding `page` if there is none."""
    existing = parent.get_children().filter(slug=page.slug).first()
    if existing is not None:
        return existing
    with skip_wagtail_indexing():  # saving its first revision indexes it
        parent.add_child(instance=page)
    revision = page.save_revision()
    if page.live:
        revision.publish()
    return page


def read_csv(name: str) -> Iterator[dict[str, str]]:
    with (DATA / name).open(encoding="utf-8", newline="") as file:
        yield from csv.DictReader(file)


def _read_yaml(name: str) -> Any:
    return yaml.safe_load((DATA / name).read_text(encoding="utf-8"))
