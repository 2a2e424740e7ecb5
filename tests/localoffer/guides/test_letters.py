from io import BytesIO

import pytest
from docx import Document

from localoffer.guides.exporter import export_guides
from localoffer.guides.importer import import_guides
from localoffer.models import GuideLetter, GuidePage
from tests.localoffer.support.council import page

pytestmark = pytest.mark.usefixtures("council")

GUIDE, LINK = "/local-offer/guides/sleep/", "a[href$='.docx']"


def test_a_guide_offers_the_letter_that_its_editor_chose(client):
    assert not page(client, GUIDE).select(LINK)
    GuidePage.objects.update(letter=GuideLetter.EHC_NEEDS_ASSESSMENT)

    response = client.get(page(client, GUIDE).select_one(LINK)["href"])
    letter = "\n".join(each.text for each in Document(BytesIO(response.getvalue())).paragraphs)

    assert letter.startswith("[Your name]")
    assert "section 36(1) of the Children and Families Act 2014" in letter
    assert "#" not in letter
    assert not response.cookies


def test_an_unknown_letter_is_not_found(client):
    assert client.get("/local-offer/letters/other.docx").status_code == 404


def test_the_choice_survives_export_and_import(tmp_path):
    GuidePage.objects.update(letter=GuideLetter.EHC_NEEDS_ASSESSMENT)
    export_guides(tmp_path / "out")
    GuidePage.objects.update(letter="")

    import_guides(tmp_path / "out")

    assert GuidePage.objects.get(slug="sleep").letter == GuideLetter.EHC_NEEDS_ASSESSMENT
