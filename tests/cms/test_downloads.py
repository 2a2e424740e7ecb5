"""Download a page's draft from the editor."""

from io import BytesIO

import pytest
from django.urls import reverse
from docx import Document
from wagtail.images.models import Image
from wagtail.images.tests.utils import get_test_image_file

from cms.models import StandardPage
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture
def page(home):
    image = Image.objects.create(title="Bus", file=get_test_image_file())
    page = home.add_child(instance=StandardPage(title="Travel", introduction="Getting to school."))
    page.body = [
        {"type": "image", "value": {"image": image.pk, "alt": "A bus"}},
        {"type": "easy_read", "value": [{"image": image.pk, "text": "Take the bus."}]},
        {"type": "video", "value": {"url": "https://vimeo.com/1", "title": "Travel training"}, "id": "film"},
    ]
    page.save_revision()
    return page


def test_the_editor_offers_the_latest_draft(page):
    editor, url = officers.of_role("Editor"), reverse("page-download", args=[page.pk, "docx"])

    file = Document(BytesIO(editor.get(url).content))

    by_style = {each.style.name: each.text for each in file.paragraphs}
    assert (by_style["Title"], by_style["Summary"]) == ("Travel", "Getting to school.")
    assert by_style["Document Status"].startswith("Draft, with changes that are not published.")
    assert file.element.xpath("//wp:docPr/@descr") == ["A bus", ""]
    assert "Travel training" in file.element.xpath("string(//w:sdt[.//w:tag/@w:val='signpost:block:film'])")
    assert url in editor.get(reverse("wagtailadmin_pages:edit", args=[page.pk])).text


def test_a_draft_needs_permission_to_edit_it(page):
    assert officers.of_role("Responder").get(reverse("page-download", args=[page.pk, "docx"])).status_code == 302
