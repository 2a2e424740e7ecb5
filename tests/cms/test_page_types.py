"""Every page type follows the site's rules, and reaches each place that its attributes name."""

from io import BytesIO

import pytest
from django.db import models
from django.test.utils import isolate_apps
from django.urls import reverse
from django.utils.html import strip_tags
from docx import Document
from wagtail.fields import RichTextField, StreamField
from wagtail.models import PAGE_MODEL_CLASSES, Locale, Page, get_page_models

from cms.find.pages import _iter_texts
from cms.integrations.page_search import _iter_text
from cms.links.sources import _read_page
from cms.models import HomePage
from cms.models.approval import turn_on_approval
from cms.models.checks import check_page_types
from search.indexing import actions as indexing_actions
from signpost.pages.base import BasePage, get_rich_fields
from tests.cms.find.support import find

pytestmark = [pytest.mark.django_db]
PAGE_TYPES = [each for each in get_page_models() if issubclass(each, BasePage)]
TITLE = "Marmalade wombats"
SUMMARY = "They juggle kumquats."
TEXT = "They play the zither."


def get_or_add(page_type):
    return page_type.objects.exact_type(page_type).first() or add(page_type)


def add(page_type):
    parents = [each for each in page_type.allowed_parent_page_models() if each is not page_type]
    parent_type = HomePage if HomePage in parents else parents[0]
    page = page_type(title=page_type.__name__)
    required = [field for field in page_type._meta.fields if not (field.blank or field.has_default())]
    for number, field in enumerate(required):
        if field.model is Page or field.is_relation:
            continue
        setattr(page, field.name, number if isinstance(field, models.IntegerField) else "Text")
    return get_or_add(parent_type).add_child(instance=page)


def fill(page):
    page.title = TITLE
    if page.summary_field:
        setattr(page, page.summary_field, SUMMARY)
    if field := get_text_field(page):
        html = f"<p>{TEXT}</p>"
        setattr(page, field.name, [("paragraph", html)] if isinstance(field, StreamField) else html)


def get_text_field(page):
    for field in get_rich_fields(page):
        if isinstance(field, RichTextField) or "paragraph" in field.stream_block.child_blocks:
            return field
    return None


def list_words(page):
    words = ["marmalade wombats"]
    if page.summary_field:
        words.append("kumquats")
    if get_text_field(page):
        words.append("zither")
    return words


@pytest.fixture(params=PAGE_TYPES, ids=lambda page_type: page_type.__name__)
def page(request, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    page = get_or_add(request.param)
    fill(page)
    page.save_revision().publish()
    return type(page).objects.get(pk=page.pk)


def test_the_public_can_read_it(client, page):
    response = client.get(page.url)

    assert response.status_code == 200
    assert TITLE in response.text or isinstance(page, HomePage)  # the home page has its own heading
    assert SUMMARY in response.text or not page.summary_field
    assert TEXT in response.text or not get_text_field(page)


def test_it_needs_a_second_editors_approval(page, signed_in_editor):
    assert page.permissions_for_user(signed_in_editor).can_publish()

    turn_on_approval()

    assert not page.permissions_for_user(signed_in_editor).can_publish()
    assert page.permissions_for_user(signed_in_editor).can_submit_for_moderation()


def test_both_searches_find_its_text(client, page, signed_in_editor):
    indexing_actions.rebuild()

    for words in list_words(page):
        results = client.get("/local-offer/search.json", {"q": words}).json()["results"]
        assert [each["title"].startswith(TITLE) for each in results] == [True] * page.is_searchable, words
        assert [strip_tags(each.title) for each in find(signed_in_editor, words)["pages"]] == [TITLE], words


@pytest.mark.everyday
def test_it_is_in_the_sitemap_until_it_is_private(client, page):
    for child_type in page.creatable_subpage_models() if page.lists_children else ():
        get_or_add(child_type)  # an empty list may stay out of the sitemap
    location = f"{page.url}</loc>"
    assert location in client.get("/sitemap-pages.xml").text

    page.view_restrictions.create(restriction_type="login")

    assert location not in client.get("/sitemap-pages.xml").text
    assert client.get(page.url).status_code == 302


def test_it_can_be_translated_if_it_says_so(client, page, signed_in_editor):
    polish = Locale.objects.create(language_code="pl")

    client.post(f"/admin/translation/submit/page/{page.pk}/", {"locales": [polish.pk]})

    assert page.has_translation(polish) == page.is_translatable
    if page.is_translatable:
        page.get_translation(polish).save_revision().publish()
        assert f'href="/pl{page.url}"' in client.get(page.url).text
        assert '<html lang="pl"' in client.get(f"/pl{page.url}").text


def test_it_can_be_downloaded_if_it_is_an_article(client, page, signed_in_editor):
    response = client.get(reverse("page-download", args=[page.pk, "docx"]))

    assert response.status_code == (200 if page.is_article else 404)
    if page.is_article:
        paragraphs = {each.text for each in Document(BytesIO(response.content)).paragraphs}
        assert {SUMMARY, TEXT} <= paragraphs


def test_every_page_type_has_a_base_that_applies_the_rules():
    assert check_page_types() == []


@pytest.fixture
def tutorial_type():
    """A page type as Wagtail's tutorial writes one. It has no table, so it must not stay registered."""
    with isolate_apps("cms"):

        class TutorialPage(Page):
            body = RichTextField()

            class Meta:
                app_label = "cms"

    yield TutorialPage
    PAGE_MODEL_CLASSES.remove(TutorialPage)


def test_a_system_check_names_a_type_with_another_base(tutorial_type):
    assert [(warning.id, warning.obj) for warning in check_page_types()] == [("cms.W001", tutorial_type)]


def test_rich_text_is_searched_and_its_links_are_checked(tutorial_type):
    page = tutorial_type(pk=1, body='<p>A <a href="https://example.org/">zither</a></p>')

    assert list(_iter_text(page)) == ["A zither"]
    assert [text.split() for text in _iter_texts(page, vars(page))] == [["A", "zither"]]
    assert [link.url for link in _read_page(page)] == ["https://example.org/"]
