"""Images and live blocks are fixed in a governed document's snapshot."""

import hashlib
import json
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from django.core.files.images import ImageFile
from django.test import Client
from docx import Document as WordFile
from PIL import Image as PillowImage
from pypdf import PdfReader
from wagtail.images.models import Image
from wagtail.models import Site

from cms.models import SiteSettings, StrategyPage
from governance.approvals.text_corrections.actions import preview_correction
from governance.audit import integrity
from governance.core.files import images, snapshot_html
from governance.core.ledger.canonical_json import canonical
from governance.core.redaction import actions as redaction_actions
from governance.documents import draft_diff, text_diff
from governance.documents.actions import snapshots
from governance.exceptions import ActionError
from governance.states import EditionState
from localoffer.models import SharedContact
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, PinnedText
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.indicators.tables import load, row

pytestmark = pytest.mark.django_db

ALT = 'Children at "Kite Club" & friends'


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


def picture(colour, size=(40, 30), file_format="PNG", **options):
    output = BytesIO()
    PillowImage.new("RGB", size, colour).save(output, file_format, **options)
    return ImageFile(output, name=f"picture.{file_format.lower()}")


@pytest.fixture
def image():
    return Image.objects.create(title="Kites", file=picture("red"))


def image_block(image):
    return {"type": "image", "value": {"image": image.pk, "alt": ALT, "caption": "Summer club"}}


def write(edition, *blocks):
    page = StrategyPage.objects.get(pk=edition.page_id)
    page.body = json.dumps(blocks)
    page.save_revision()


def snapshot(edition, *blocks):
    write(edition, *blocks)
    return snapshots.pin_edition(edition=edition, by=BY)


def approve(edition, *boards):
    for board in boards:
        making.decide(board, edition)
    edition.refresh_from_db()


def public_view(edition):
    """Return the public text and the bytes of each image in it."""
    text = BeautifulSoup(Client().get(edition.get_absolute_url()).content, "html.parser").select_one(".pinned-text")
    return text, [b"".join(Client().get(each["src"]).streaming_content) for each in text.find_all("img")]


@pytest.fixture
def draft(send_board):
    return making.draft(send_board, "Every child is heard.", slug="2030")


def test_replacing_or_deleting_an_image_changes_nothing_public(send_board, wellbeing, route, draft, image):
    write(draft, image_block(image))
    making.submit(draft, route, send_board)
    image.file = picture("blue")
    image.save()
    approve(draft, send_board, wellbeing)
    text, (data,) = approved = public_view(draft)

    image.delete()

    assert text.img["alt"] == ALT
    assert PillowImage.open(BytesIO(data)).getpixel((0, 0)) == (255, 0, 0)
    assert public_view(draft) == approved


def test_an_unapproved_image_is_not_served(client, send_board, route, draft, image):
    write(draft, image_block(image))
    pin = making.submit(draft, route, send_board).pin

    url = BeautifulSoup(snapshot_html.with_linked_images(pin), "html.parser").img["src"]

    assert client.get(url).status_code == 404
    assert not image.renditions.exists()


def test_an_image_is_served_although_an_unpublished_version_also_holds_it(send_board, wellbeing, route, draft, image):
    snapshot(draft, image_block(image))
    making.submit(draft, route, send_board)
    approve(draft, send_board, wellbeing)

    assert len(public_view(draft)[1]) == 1


def test_a_redacted_image_is_left_out_of_printed_papers(draft, image, monitoring):
    pin = snapshot(draft, image_block(image))

    redaction_actions.withhold(subject=pin.files.get(), ground="personal", by=monitoring)

    assert "<img" not in snapshot_html.with_embedded_images(pin)


def test_a_draft_cannot_be_submitted_if_its_image_file_is_missing(draft, image):
    image.file.storage.delete(image.file.name)

    with raises_code(ActionError, "file_missing"):
        snapshot(draft, image_block(image))


def test_the_stored_copy_of_a_photo_is_reduced_and_has_no_camera_metadata():
    exif = PillowImage.Exif()
    exif[0x013B] = "Pat Parent"
    photo = Image.objects.create(title="Photo", file=picture("red", (3200, 100), "JPEG", exif=exif))

    media_type, data = images.web_copy(photo)

    assert (media_type, PillowImage.open(BytesIO(data)).size) == ("image/jpeg", (1600, 50))
    assert b"Pat Parent" not in data


def test_the_stored_copy_of_a_photo_has_the_same_bytes_as_in_earlier_releases():
    original = BytesIO()
    PillowImage.effect_noise((3300, 40), 50).convert("RGB").save(original, "JPEG", icc_profile=b"profile")
    reduced = PillowImage.open(original).convert("RGB")
    reduced.thumbnail((1600, 1600))
    expected = BytesIO()
    reduced.save(expected, "JPEG", quality=85)
    photo = Image.objects.create(title="Photo", file=ImageFile(original, "photo.jpg"))

    assert images.web_copy(photo) == ("image/jpeg", expected.getvalue())


def test_the_stored_copy_of_a_16_bit_scan_keeps_its_greys():
    original = BytesIO()
    PillowImage.new("I;16", (4, 4), 0x8000).save(original, "PNG")
    scan = Image.objects.create(title="Scan", file=ImageFile(original, "scan.png"))

    _, data = images.web_copy(scan)

    assert PillowImage.open(BytesIO(data)).getpixel((0, 0)) == (128, 128, 128)


@pytest.mark.release
def test_new_readings_neither_alter_a_submitted_draft_nor_change_the_approved_text(send_board, wellbeing, route, draft):
    SiteSettings.objects.update_or_create(site=Site.objects.get(), defaults={"council_area_code": "E08000026"})
    indicator, _ = load(row(2022, 111), row(2023, 222))
    write(draft, {"type": "indicator_chart", "value": {"indicator": str(indicator.pk)}})
    making.submit(draft, route, send_board)

    load(row(2024, 777))
    assert draft_diff.compare(draft).is_same
    approve(draft, send_board, wellbeing)
    text, charts = approved = public_view(draft)
    load(row(2025, 888))

    assert draft.state == EditionState.IN_FORCE
    assert StrategyPage.objects.get(pk=draft.page_id).live
    assert ("222" in text.text, "777" in text.text, len(charts)) == (True, False, 1)
    assert public_view(draft) == approved
    assert integrity.verify().differences == ()


def test_comparing_versions_shows_a_replaced_image_and_new_blocks(draft, image):
    before = snapshot(draft, image_block(image))
    other = Image.objects.create(title="Kites", file=picture("blue"))
    after = snapshot(draft, image_block(other), {"type": "accordion", "value": [{"title": "Who pays?", "text": ""}]})

    replaced, added = text_diff.between(before, after).changed

    assert replaced.before != replaced.after
    assert ALT in replaced.after
    assert added.after == "Who pays?"


@pytest.fixture
def paper(draft, image):
    pin = snapshot(
        draft,
        image_block(image),
        {"type": "callout", "value": {"style": "warning", "text": "<p>Apply by May.</p>"}},
        {"type": "steps", "value": [{"title": "Ask", "text": "<p>Call us.</p>"}]},
        {"type": "accordion", "value": [{"title": "Who pays?", "text": "<p>The council.</p>"}]},
        {"type": "quote", "value": {"text": "<p>Listen.</p>", "attribution": "A parent"}},
    )
    return Outline("Agenda pack", "", (PinnedText(snapshot_html.with_embedded_images(pin)),))


def test_word_output_has_the_images_and_every_block(paper):
    word = WordFile(BytesIO(FORMATS["docx"].render(paper, Letterhead("", ""))))

    assert [shape._inline.docPr.get("descr") for shape in word.inline_shapes] == [ALT]
    assert [each.text for each in word.paragraphs if each.text][-7:] == [
        "Summer club",
        "Warning: Apply by May.",
        "Ask\nCall us.",
        "Who pays?",
        "The council.",
        "Listen.",
        "A parent",
    ]


def test_pdf_output_has_the_images_and_open_accordions(paper):
    if not FORMATS["pdf"].is_available():
        pytest.skip("Pango is not installed.")

    (page,) = PdfReader(BytesIO(FORMATS["pdf"].render(paper, Letterhead("", "")))).pages

    assert len(page.images) == 1
    assert "The council." in page.extract_text()


@pytest.mark.parametrize(("headings", "listed"), [(["Aims", "Money"], 0), (["Aims", "Q & A", "Aims"], 3)])
def test_a_long_document_has_a_contents_list(client, send_board, wellbeing, route, draft, headings, listed):
    write(draft, *({"type": "heading", "value": text} for text in headings))
    making.submit(draft, route, send_board)
    approve(draft, send_board, wellbeing)

    page = BeautifulSoup(client.get(draft.get_absolute_url()).content, "html.parser")

    links = page.select(".publication__unfolded a")
    assert [link.text for link in links] == [page.select_one(link["href"]).text for link in links] == headings[:listed]


RELEASE_1_BODY = [
    {"type": "heading", "value": "Aims & plans"},
    {"type": "paragraph", "value": '<h3 data-block-key="a">Early</h3><p>A <a href="https://example.org">link</a>.</p>'},
    {
        "type": "table",
        "value": {
            "columns": [{"type": "text", "heading": "Year"}],
            "rows": [{"values": ["2026"]}],
            "caption": "Places",
        },
    },
    {"type": "priorities", "value": [{"title": "Start early", "text": "Help before school."}]},
]


def test_a_release_1_page_produces_the_same_snapshot():
    """The expected hash was calculated with the blocks of release 1."""
    page = StrategyPage(title="Strategy", summary="In short.", body=json.dumps(RELEASE_1_BODY))

    stored = canonical([page.pinned_schema, page.pinned_content(), str(page.readable_html())])

    assert hashlib.sha256(stored).hexdigest() == "4675123c0737cc8f1ccec3b77aa9bec4d4de4c681ac84068d88bcce58a0a513d"


def test_a_changed_contact_alters_neither_a_snapshot_nor_its_correction(edition):
    SharedContact.objects.create(key="send-team", name="SEND team", phone="01632 960001")
    contact = {"type": "shared_contact", "value": "send-team"}
    pin = snapshot(edition, {"type": "heading", "value": "Contcat"}, contact)

    SharedContact.objects.update(phone="01632 960002", email="new@example.org")

    assert "01632 960001" in pin.html
    assert not integrity.verify().differences
    assert preview_correction(pin) is None

    write(edition, {"type": "heading", "value": "Contact"}, contact)
    pin.refresh_from_db()

    assert preview_correction(pin).html == pin.html.replace("Contcat", "Contact")
