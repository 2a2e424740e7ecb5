"""Two people edit at once, on the screens that test_every_edit_screen.py cannot try from their HTML."""

import pytest
from django.contrib.auth.models import Group
from django.core.files.base import ContentFile
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from wagtail.documents.models import Document
from wagtail.models import GroupPagePermission
from wagtail.test.utils.form_data import nested_form_data, streamfield

from cms.models import FooterSettings, HomePage, StandardPage
from tests.cms.admin.support import sign_in
from tests.localoffer.support.editors import form_of, read_form

pytestmark = pytest.mark.django_db


def type_link(text):
    return nested_form_data({"links": streamfield([("url", {"text": text, "url": "/news/"})])})


def test_footer_links_clash():
    client = sign_in("Superuser")
    url = reverse("wagtailsettings:edit", args=["cms", "footersettings", FooterSettings.load().pk])
    opened = form_of(client, url)
    client.post(url, opened | type_link("Theirs"))

    clash = client.post(url, opened | type_link("Mine"))

    assert "Theirs, /news/" in clash.context["form"].errors["links"][0]
    assert FooterSettings.objects.get().links[0].value["text"] == "Theirs"
    client.post(url, read_form(clash) | type_link("Mine"))
    assert FooterSettings.objects.get().links[0].value["text"] == "Mine"


def test_a_groups_page_permissions_are_not_replaced_without_a_warning():
    client = sign_in("Superuser")
    group = Group.objects.create(name="Helpers")
    url = reverse("wagtailusers_groups:edit", args=[group.pk])
    opened = form_of(client, url)
    GroupPagePermission.objects.create(group=group, page=HomePage.objects.first(), permission_type="change")

    warned = client.post(url, opened | {"name": "Volunteers"})

    assert "permissions were changed after you opened the page" in warned.text
    assert group.page_permissions.exists()
    assert client.post(url, read_form(warned)).status_code == 302


def test_a_page_keeps_both_versions():
    """Wagtail's own check: the editor is told of the newer version, and autosave will not replace it."""
    client = sign_in("Superuser")
    page = HomePage.objects.first().add_child(instance=StandardPage(title="Travel", slug="travel"))
    opened_revision = page.save_revision()
    url = reverse("wagtailadmin_pages:edit", args=[page.pk])
    opened = form_of(client, url) | nested_form_data({"body": streamfield([])})
    client.post(url, opened | {"title": "Theirs"})

    autosave = client.post(url, opened | {"title": "Mine"}, headers={"Accept": "application/json"})
    ping_url = reverse("wagtailadmin_editing_sessions:ping", args=["wagtailcore", "page", page.pk, 0])
    ping = client.post(ping_url, {"revision_id": opened_revision.pk})
    client.post(url, opened | {"title": "Mine"})

    assert autosave.json()["error_code"] == "invalid_revision"
    assert [session["revision_id"] > opened_revision.pk for session in ping.json()["other_sessions"]] == [True]
    assert [revision.content["title"] for revision in page.revisions.order_by("pk")] == ["Travel", "Theirs", "Mine"]


def test_a_second_upload_does_not_delete_the_first_unseen(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    client = sign_in("Superuser")
    document = Document.objects.create(title="Leaflet", file=ContentFile(b"Old", "leaflet.txt"))
    url = reverse("wagtaildocs:edit", args=[document.pk])
    opened = {name: values for name, values in form_of(client, url).items() if name != "file"}
    client.post(url, opened | {"file": SimpleUploadedFile("leaflet.txt", b"Theirs")})

    refused = client.post(url, opened | {"file": SimpleUploadedFile("leaflet.txt", b"Mine")})

    assert "Choose your file again." in refused.text
    assert (tmp_path / Document.objects.get().file.name).read_bytes() == b"Theirs"
