"""The admin's JSON lists of pages, documents and images answer staff only."""

import pytest
from django.core.files.base import ContentFile
from wagtail.documents.models import Document

from cms.demo.images import illustration
from cms.models import StandardPage
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


def test_staff_can_list_documents_and_images():
    Document.objects.create(title="Travel policy", file=ContentFile(b"Buses", name="policy.txt"))
    illustration("bus")
    editor = officers.of_role("Editor")

    (document,) = editor.get("/admin/api/main/documents/").json()["items"]
    (image,) = editor.get("/admin/api/main/images/").json()["items"]

    assert editor.get(document["meta"]["detail_url"]).json()["title"] == "Travel policy"
    assert image["thumbnail"]["width"] == 165


@pytest.fixture
def draft(home):
    return home.add_child(instance=StandardPage(title="Travel", slug="travel", live=False))


def test_an_editor_finds_a_draft_by_its_slug(draft, home):
    editor = officers.of_role("Editor")

    listing = editor.get("/admin/api/main/pages/?slug=travel").json()
    (page,) = listing["items"]
    detail = editor.get(page["meta"]["detail_url"]).json()

    assert page["admin_display_title"] == "Travel"
    assert page["meta"]["status"] == {"status": "draft", "live": False, "has_unpublished_changes": False}
    assert page["meta"]["parent"]["id"] == home.pk
    assert "cms.StandardPage" in listing["__types"]
    assert detail["meta"]["ancestors"][-1]["id"] == home.pk
    assert detail["meta"]["descendants"]["count"] == 0


def test_a_pages_children_are_linked_and_can_be_filtered(draft, home):
    editor = officers.of_role("Editor")
    children = editor.get(f"/admin/api/main/pages/{home.pk}/").json()["meta"]["children"]

    def list_ids(query):
        return [page["id"] for page in editor.get(children["listing_url"] + query).json()["items"]]

    assert len(list_ids("&for_explorer=1")) == children["count"]
    assert draft.pk in list_ids("&has_children=false")
    assert draft.pk not in list_ids("&has_children=true")


def test_staff_without_the_explorer_see_no_pages(draft):
    moderator = officers.of_role("Moderator")

    assert moderator.get("/admin/api/main/pages/").json()["items"] == []
    assert moderator.get(f"/admin/api/main/pages/{draft.pk}/").status_code == 404


@pytest.mark.parametrize("kind", ["pages", "documents", "images"])
def test_a_visitor_must_sign_in(client, kind):
    assert client.get(f"/admin/api/main/{kind}/").url.startswith("/account/login/")
