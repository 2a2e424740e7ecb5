"""Every way into the document library checks for hidden content."""

import os
import re
from pathlib import Path
from unittest import mock

import pytest
from bs4 import BeautifulSoup
from django.contrib.staticfiles import finders
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from wagtail.documents.models import Document
from wagtail.models import UploadedFile

from cms.media.documents import delete_held_uploads
from tests.factories.files import pdf
from tests.signpost.hidden_content.support import read_case, tick


@pytest.fixture(autouse=True)
def signed_in(client, administrator):
    client.force_login(administrator)


def upload(case="sticky-note.pdf"):
    return SimpleUploadedFile("<b>report.pdf", read_case(case))


def test_tick_covers_only_the_file_that_it_was_shown_for(client):
    url = reverse("wagtaildocs:add")
    page = client.post(url, {"title": "Report", "file": upload()}).text
    assert "“&lt;b&gt;report.pdf” contains comments" in page
    assert "cannot detect" in page

    client.post(url, {"title": "Report", "file": upload("layer-off.pdf"), **tick(page)})
    assert not Document.objects.exists()

    client.post(url, {"title": "Report", "file": upload(), **tick(page)})
    assert Path(Document.objects.get().file.path).read_bytes() == read_case("sticky-note.pdf")


def test_clean_file_needs_no_tick_but_its_replacement_does(client):
    client.post(reverse("wagtaildocs:add"), {"title": "Report", "file": SimpleUploadedFile("a.pdf", pdf("Clean"))})
    document = Document.objects.get()
    url = reverse("wagtaildocs:edit", args=[document.pk])

    page = client.post(url, {"title": "Report", "file": upload()}).text
    forgotten = client.post(url, {"title": "Report", **tick(page)})

    assert document.url in page
    assert forgotten.context["form"].has_error("file", "required")
    assert Document.objects.get().file == document.file


def test_chooser_upload_needs_the_tick(client):
    data = {"document-chooser-upload-title": "Report", "document-chooser-upload-file": upload()}

    assert tick(client.post(reverse("wagtaildocs_chooser:create"), data).json()["htmlFragment"])
    assert not Document.objects.exists()


def test_the_rule_that_hides_upload_successful_matches_a_held_upload(client):
    held = client.post(reverse("wagtaildocs:add_multiple"), {"files[]": upload()}).json()
    page = BeautifulSoup(client.get(reverse("wagtaildocs:add_multiple")).text, "html.parser")
    row = page.find(id="upload-list-item").li  # newer selector engines do not look inside a template
    page.select_one("#upload-list").append(row)
    selector = re.search(r"#upload-list[^{]+", Path(finders.find("cms/admin.css")).read_text())[0]
    assert page.select(selector) == []

    row.append(BeautifulSoup(held["form"], "html.parser"))

    assert "Upload successful" in str(page.select_one(selector))


@pytest.mark.everyday
def test_multiple_upload_is_held_until_it_is_ticked(client):
    held = client.post(reverse("wagtaildocs:add_multiple"), {"files[]": upload()}).json()
    pk = held["uploaded_file_id"]
    url = reverse("wagtaildocs:create_multiple_from_uploaded_document", args=[pk])
    data = {f"uploaded-document-{pk}-title": "Report"}

    client.post(url, data)
    assert not Document.objects.exists()

    with mock.patch.object(Document, "save", autospec=True, side_effect=Document.save) as save:
        client.post(url, data | tick(held["form"]))
    assert Document.objects.exists()
    assert save.call_args.args[0].file.closed


def test_abandoned_upload_is_deleted():
    path = Path(UploadedFile.objects.create(file=upload()).file.path)
    now = timezone.now().timestamp()
    os.utime(path, (now, now))
    assert delete_held_uploads() == 0

    os.utime(path, (0, 0))

    assert delete_held_uploads() == 1
    assert not path.exists()
