"""Download a page's draft from the editor, and upload the Word template."""

from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from docx import Document
from wagtail.images import get_image_model
from wagtail.images.models import Image
from wagtail.images.tests.utils import get_test_image_file

from cms.downloads.presenters import build_outline
from cms.models import ActionPlanPage, StandardPage
from governance.documents import exports as edition_export
from signpost.exports import to_docx, to_html
from signpost.exports.letterhead import Letterhead, get_letterhead
from signpost.exports.outline import Outline
from tests import accounts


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
    editor, url = accounts.signed_in("Editor"), reverse("page-download", args=[page.pk, "docx"])

    file = Document(BytesIO(editor.get(url).content))

    by_style = {each.style.name: each.text for each in file.paragraphs}
    assert (by_style["Title"], by_style["Summary"]) == ("Travel", "Getting to school.")
    assert by_style["Document Status"].startswith("Draft, with changes that are not published.")
    assert file.element.xpath("//wp:docPr/@descr") == ["A bus", ""]
    assert "Travel training" in file.element.xpath("string(//w:sdt[.//w:tag/@w:val='signpost:block:film'])")
    assert url in editor.get(reverse("wagtailadmin_pages:edit", args=[page.pk])).text


def test_a_draft_needs_permission_to_edit_it(page):
    assert accounts.signed_in("Responder").get(reverse("page-download", args=[page.pk, "docx"])).status_code == 302


def test_an_administrator_uploads_and_removes_the_word_template(site_settings):
    client = accounts.signed_in("Administrator")
    url = reverse("wagtailsettings:edit", args=["cms", "sitesettings", site_settings.site_id])
    names = {"site_name": "Anytown SEND", "council_name": "Anytown"}
    template = Document()
    template.sections[0].header.paragraphs[0].text = "Civic Centre"
    template.save(file := BytesIO())

    def get_header():
        sample = client.get(reverse("word-template-sample"))
        return Document(BytesIO(sample.content)).sections[0].header.paragraphs[0].text

    client.post(url, names | {"word_template": SimpleUploadedFile("ours.docx", file.getvalue())})
    rejected = client.post(url, names | {"word_template": SimpleUploadedFile("ours.pdf", b"%PDF-1.7")})
    assert rejected.context["form"].has_error("word_template", "pdf")
    assert get_header() == "Civic Centre"

    client.post(url, names | {"word_template-clear": "on"})
    assert get_header() == "Anytown"


def test_an_action_plan_sets_its_priorities_apart_from_its_text(demonstration):
    page = ActionPlanPage.objects.live().filter(slug__startswith="action-plan").latest("pk")

    for outline in (build_outline(page), edition_export.for_officer(page.edition)):
        file = Document(BytesIO(to_docx.render(outline, Letterhead(""))))
        generated = file.element.xpath("string(//w:sdt[.//w:tag/@w:val='signpost:generated'])")
        assert "Priority 1:" in generated
        assert page.body[0].value not in generated


@pytest.mark.parametrize(("council", "expected"), [("York Council", "York Council"), ("The council", "York SEND")])
def test_letterhead_names_the_council_once_it_is_entered(site_settings, council, expected):
    site_settings.site_name = "York SEND"
    site_settings.council_name = council
    site_settings.save()

    assert get_letterhead(None).name == expected


def test_documents_have_the_logo_unless_its_file_is_lost(site_settings):
    site_settings.logo = get_image_model().objects.create(title="Logo", file=get_test_image_file())
    site_settings.save()
    outline = Outline("Agenda", "", ())
    letterhead = get_letterhead(None)

    header = Document(BytesIO(to_docx.render(outline, letterhead))).sections[0].header
    assert header.part.element.xpath(".//wp:docPr/@descr") == [f"{letterhead.name} logo"]
    assert b'<img src="data:image/png;base64,iVBOR' in to_html.render(outline, letterhead)

    site_settings.logo.renditions.get().file.delete(save=False)
    assert get_letterhead(None).logo == b""
