"""The agenda pack as a PDF, from publication to redaction."""

import hashlib
from contextlib import closing
from io import BytesIO
from unittest.mock import Mock

import pytest
from django.db import connection
from django.urls import reverse
from pypdf import PdfReader, PdfWriter
from pypdf.generic import RectangleObject

from governance.core.files.actions import store_file
from governance.core.redaction.actions import withhold
from governance.meetings.actions import agenda, papers, private_session
from governance.meetings.packs import storage
from governance.models import Access, ErasureRequest, Post, Withholding
from governance.privacy.actions import erase
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, PinnedText
from tests import accounts
from tests.background import run_tasks
from tests.factories import files
from tests.factories import governance as making
from tests.governance.meetings.packs.support import admin_pack_url, build_word_file, download_pack, read_pages
from tests.governance.support import officers

pytestmark = pytest.mark.usefixtures("pack_folder")


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def pdf(*pages):
    html = "".join(f'<p style="break-after: page">{text}</p>' for text in pages)
    return FORMATS["pdf"].render(Outline("Report", "", (PinnedText(html),)), Letterhead(""))


def make_exempt(paper, by):
    private_session.make_item_private(
        agenda_item=paper.agenda_item,
        access=Access.NOT_FOR_PUBLICATION,
        public_title="A case",
        closed_reason="Personal.",
        by=by,
    )


def redact(paper, by):
    officer = making.council_officer(Post.MONITORING_OFFICER)
    withhold(subject=paper, ground=Withholding.Ground.PERSONAL, by=officer)


def erase_paper(paper, by):
    asks, agrees = map(making.council_officer, (Post.DATA_PROTECTION_OFFICER, Post.MONITORING_OFFICER))
    withhold(subject=paper.file, ground=Withholding.Ground.PERSONAL, by=agrees)
    request = erase.request_erasure(
        subject=paper.file, basis=ErasureRequest.Basis.PERSON, reason="They asked.", by=asks
    )
    erase.approve_erasure(request=request, by=agrees)


def test_pack_holds_every_paper_with_contents_bookmarks_and_page_numbers(client, meeting, by, attach, submission):
    agenda.list_item(meeting=meeting, submission=submission, by=by)
    attach("<b>costs.pdf", pdf("Income", "Spending"))
    attach("waits.docx", build_word_file())
    attach("data.csv", b"a,b")
    papers.publish_papers(meeting=meeting, by=by)

    pages, data = read_pages(download_pack(client, meeting)), download_pack(client, meeting).getvalue()

    expected = ["Every child is heard.", "Income", "Spending", "Waiting times fell.", "/papers/4/"]
    assert all(text in page for text, page in zip(expected, list(pages.values())[-5:], strict=True))
    assert all(f"Page {number}" in page for number, page in enumerate(pages.values(), 1))
    assert "Purpose of the report" in list(pages.values())[-6]
    assert str(pages).count("Audit trail:") == 1
    assert "Secret" not in str(pages)
    assert not files.has_location(data)
    reader, title, number = PdfReader(BytesIO(data)), "Item 2, paper 2: <b>costs.pdf", len(pages) - 3
    assert f"{title} {number}" in pages["1"]
    bookmark = next(each for each in reader.outline if getattr(each, "title", "") == title)
    assert bookmark.page == reader.pages[0]["/Annots"][2]["/Dest"][0] == reader.pages[number - 1].indirect_reference


def test_pack_keeps_its_checkpoint_as_the_ledger_grows(client, meeting, by, attach):
    attach("costs.pdf", files.pdf())
    papers.publish_papers(meeting=meeting, by=by)
    data = download_pack(client, meeting).getvalue()
    making.council_officer(Post.MONITORING_OFFICER)

    assert storage.find(meeting.pk, "pack").path.exists()
    link = PdfReader(BytesIO(data)).pages[0]["/Annots"][-1]["/A"]["/URI"]
    assert "has not been rewritten" in client.get(link).text


def test_corrected_paper_makes_a_supplement_once_published_and_moves_no_page(client, meeting, by, attach):
    paper = attach("costs.pdf", pdf("Wrong sum"))
    papers.publish_papers(meeting=meeting, by=by)
    before = read_pages(download_pack(client, meeting))
    file = store_file(name="new.pdf", data=pdf("Right sum", "Workings"), by=by)
    papers.correct_paper(paper=paper, file=file, why="A slip.", by=by)

    assert read_pages(download_pack(client, meeting)) == before
    assert download_pack(client, meeting, "supplement-1").status_code == 404

    papers.publish_papers(meeting=meeting, by=by)
    after = read_pages(download_pack(client, meeting))

    assert list(after) == list(before)
    assert "replaced by paper 2 in supplement 1" in after["2"]
    assert "Right sum" in read_pages(download_pack(client, meeting, "supplement-1"))["2"]
    assert b"supplement-1.pdf" in client.get(f"/meetings/{meeting.pk}/").content


def test_longer_agenda_gets_lettered_pages(client, meeting, by, attach, pack_folder):
    attach("costs.pdf", files.pdf())
    papers.publish_papers(meeting=meeting, by=by)
    read_pages(download_pack(client, meeting))
    agenda.list_item(meeting=meeting, title="Flood", recommendation="Act.\n" * 25, urgent_reason="Rain.", by=by)

    assert list(read_pages(download_pack(client, meeting))) == ["1", "1a", "2"]
    assert len(list(pack_folder.glob("*.pdf"))) == 1


@pytest.mark.parametrize("remove", [redact, erase_paper, make_exempt])
def test_removal_deletes_and_rebuilds_the_pack_without_renumbering(
    client, meeting, by, attach, pack_folder, queued, django_capture_on_commit_callbacks, remove
):
    paper = attach("case.pdf", pdf("Sam Jones", "More"))
    attach("costs.pdf", pdf("Income"))
    papers.publish_papers(meeting=meeting, by=by)
    run_tasks()
    assert "Sam Jones" in read_pages(download_pack(client, meeting))["2"]

    with django_capture_on_commit_callbacks(execute=True):
        remove(paper, by)

    assert list(pack_folder.iterdir()) == []
    run_tasks()
    pages = read_pages(download_pack(client, meeting))
    assert "Sam Jones" not in str(pages)
    assert "The next page is 4" in pages["2"]
    assert "Income" in pages["4"]


def test_exempt_paper_is_only_in_a_marked_pack_for_the_board(client, send_board, meeting, by, attach):
    paper = attach("case.pdf", pdf("Sam Jones"))
    make_exempt(paper, by)
    member = officers.signed_in(send_board.chair, role="Board member")
    urls = (
        admin_pack_url(meeting, "exempt-pack"),
        reverse("governance_admin:pack-original", args=[meeting.pk, paper.file.sha256]),
    )
    assert not any(member.get(url).streaming for url in urls)
    papers.publish_papers(meeting=meeting, by=by)

    pages = read_pages(member.get(urls[0]))

    assert "Sam Jones" in pages["2"]
    assert all("NOT FOR PUBLICATION" in page for page in pages.values())
    assert member.get(urls[1]).getvalue().startswith(b"%PDF")
    assert list(read_pages(download_pack(client, meeting))) == ["1"]
    assert download_pack(client, meeting, "exempt-pack").status_code == 404
    for outsider in (client, accounts.signed_in("Board member"), accounts.signed_in(officers.GROUPS["clerk"])):
        assert not any(outsider.get(url).streaming for url in urls)


def test_link_leads_to_the_papers_until_the_pack_is_built(client, meeting, by, attach, queued):
    attach("costs.pdf", files.pdf())
    papers.publish_papers(meeting=meeting, by=by)

    response = download_pack(client, meeting)

    assert response.status_code == 202
    assert f"/meetings/{meeting.pk}/papers/1/" in response.text


def test_program_gets_the_pdf_before_the_worker_has_built_it(client, meeting, by, attach, queued):
    attach("costs.pdf", files.pdf())
    papers.publish_papers(meeting=meeting, by=by)

    assert client.get(f"/meetings/{meeting.pk}/pack.pdf").getvalue().startswith(b"%PDF")


def test_other_requests_get_503_while_one_waits(client, meeting, by, attach, queued, monkeypatch, caplog):
    attach("costs.pdf", files.pdf())
    papers.publish_papers(meeting=meeting, by=by)
    url = f"/meetings/{meeting.pk}/pack.pdf"
    others = []
    build = Mock(side_effect=lambda *_: others.extend([client.get(url), download_pack(client, meeting)]))
    monkeypatch.setattr(storage, "build", build)

    client.get(url)

    build.assert_called_once()
    for response in others:
        assert (response.status_code, response["Retry-After"]) == (503, "30")
        assert f"/meetings/{meeting.pk}/papers/1/" in response.text
    assert "ERROR" not in caplog.text
    assert download_pack(client, meeting).status_code == 202


def test_pack_stored_by_release_3_is_replaced(client, meeting, by, attach, pack_folder):
    attach("costs.pdf", files.pdf())
    papers.publish_papers(meeting=meeting, by=by)
    digest = hashlib.sha256(repr(storage.find(meeting.pk, "pack").content).encode()).hexdigest()
    pack_folder.mkdir()
    old = pack_folder / f"{meeting.pk}.pack.{digest}.pdf"
    old.write_text("Sam Jones")

    assert download_pack(client, meeting).getvalue().startswith(b"%PDF")
    assert not old.exists()


def test_link_leads_to_the_papers_if_the_build_fails(client, meeting, by, attach, monkeypatch, pack_folder):
    attach("costs.pdf", files.pdf())
    papers.publish_papers(meeting=meeting, by=by)
    monkeypatch.setattr("governance.meetings.packs.pdf.builder.write", Mock(side_effect=OSError("The disk is full.")))

    assert f"/meetings/{meeting.pk}/papers/1/" in download_pack(client, meeting).text
    assert list(pack_folder.iterdir()) == []


def test_redacting_a_submitted_paper_hides_its_text(client, meeting, by, submission):
    item = agenda.list_item(meeting=meeting, submission=submission, by=by)
    papers.publish_papers(meeting=meeting, by=by)

    redact(item.papers.get(), by)

    assert "Every child is heard." not in str(read_pages(download_pack(client, meeting)))
    assert "Every child is heard." not in client.get(f"/meetings/{meeting.pk}/papers/1/").text


def test_redaction_during_a_build_discards_it(meeting, monkeypatch, pack_folder):
    def write(*arguments):
        storage.delete_all()
        return {}, {}

    monkeypatch.setattr("governance.meetings.packs.pdf.builder.write", write)
    storage.build(meeting.pk, "pack")

    assert list(pack_folder.iterdir()) == []


def test_pdf_that_cannot_be_merged_becomes_a_link(client, meeting, by, attach):
    writer, output = PdfWriter(), BytesIO()
    writer.add_blank_page(595, 842).mediabox = RectangleObject((0, 0, 0, 0))
    writer.write(output)
    attach("odd.pdf", output.getvalue())
    papers.publish_papers(meeting=meeting, by=by)

    assert "/papers/1/" in read_pages(download_pack(client, meeting))["2"]
    assert "could not be added" in storage.find(meeting.pk, "pack").read_notices()["paper-1"][0]


@pytest.mark.only_on("postgresql", reason="only PostgreSQL can be shared")
def test_a_pack_is_not_built_while_another_machine_builds_one(meeting, monkeypatch):
    monkeypatch.setattr(storage, "LOCK_SECONDS", 0)
    with closing(connection.copy()) as other_machine, other_machine.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_lock(%s)", [storage.LOCK_ID])

        with pytest.raises(TimeoutError):
            storage.build(meeting.pk, "pack")
