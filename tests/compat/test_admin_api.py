"""The admin's JSON lists of documents and images answer staff only."""

import pytest
from django.core.files.base import ContentFile
from wagtail.documents.models import Document

from cms.demo.images import illustration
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


@pytest.mark.parametrize("kind", ["documents", "images"])
def test_a_visitor_must_sign_in(client, kind):
    assert client.get(f"/admin/api/main/{kind}/").url.startswith("/account/login/")
