"""A report's private figures reach its own board, in an exempt annex, and nobody else."""

import hashlib
import re
from datetime import timedelta
from decimal import Decimal
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.urls import reverse
from django.utils import timezone
from docx import Document as WordFile

from governance.bodies.actions import memberships
from governance.core.files import storage
from governance.core.files.actions import store_file
from governance.core.ledger import visibility
from governance.core.ledger.serializers import subject_of
from governance.core.redaction import report_files
from governance.core.redaction.actions import withhold
from governance.indicators import actions as indicator_actions
from governance.indicators.areas import Area
from governance.indicators.periods import parse_period
from governance.meetings.actions import agenda, papers, private_session, schedule, takedowns
from governance.meetings.actions.papers import correct_paper
from governance.meetings.volumes import list_volumes
from governance.models import Access, BoardReport, Indicator, LegalKind, Paper, Reading, Seat
from governance.reports import actions, annex, briefing_note, formats, highlight, inspection_pack
from governance.rules.exempt_information import describe_ground
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import as_text
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.reports.conftest import save
from tests.governance.support import officers

SECRET = "Tribunal appeals lost"
COVENTRY = Area("E08000026", "Coventry")


@pytest.fixture(autouse=True)
def word_papers(monkeypatch):
    """A Word file is quicker to make than a PDF."""
    monkeypatch.setattr(formats, "paper_extension", lambda: "docx")


@pytest.fixture
def private_indicator(send_board):
    indicator = Indicator(slug="appeals", title=SECRET, is_public=False)
    indicator_actions.save_indicator(indicator=indicator, by=BY)
    period = parse_period("2024", "December")
    indicator_actions.add_reading(indicator=indicator, area=COVENTRY, period=period, value=Decimal(731), by=BY)
    return indicator


@pytest.fixture
def forecast(send_board):
    """A private forecast of spending that is £4.2m over a public budget."""
    pounds = Indicator.Unit.POUNDS
    budget = Indicator(slug="budget", title="High needs budget", unit=pounds)
    indicator_actions.save_indicator(indicator=budget, by=BY)
    spending = Indicator(
        slug="spending", title="High needs spending", unit=pounds, compare_with=budget, is_compared_with_budget=True
    )
    indicator_actions.save_indicator(indicator=spending, by=BY)
    today = timezone.localdate()
    values = {"area": COVENTRY, "period": parse_period(str(today.year), f"{today:%B}"), "by": BY}
    indicator_actions.add_reading(indicator=budget, value=Decimal(60_000_000), **values)
    return indicator_actions.add_reading(
        indicator=spending, value=Decimal(64_200_000), kind=Reading.Kind.FORECAST, **values
    )


def write(board, kind=BoardReport.Kind.HIGHLIGHT):
    return save(board, kind, as_at=timezone.localdate())


def url(name, *args):
    return reverse(f"governance_reports:{name}", args=args)


def read_word(data):
    return " ".join(WordFile(BytesIO(data)).element.xpath("//w:t/text()"))


def read_paper(paper):
    return read_word(storage.path(paper.file.sha256).read_bytes())


def attach(board, report, item):
    client = officers.signed_in(board.clerk, role="Governance officer")
    return officers.words(client.post(url("detail", report.pk), {"agenda_item": item.pk}, follow=True))


def list_item(board, **values):
    meeting = schedule.schedule_meeting(body=board.body, starts_at=timezone.now() + timedelta(days=30), by=board.clerk)
    return agenda.list_item(meeting=meeting, title="Progress", by=board.clerk, **values)


def test_there_is_no_annex_when_nothing_is_private(send_board, upcoming_item):
    report = write(send_board)

    attach(send_board, report, upcoming_item)

    assert annex.build(report, report.as_at) is None
    assert "annex" not in read_paper(Paper.objects.get())


def test_a_forecast_and_its_gap_move_from_the_annex_to_the_report_when_published(send_board, forecast):
    report = write(send_board)
    today = report.as_at
    gap = "£4.2m over budget (forecast). That is £64,200,000 against a budget of £60,000,000."
    assert gap.replace("forecast", "private forecast") in as_text(annex.build(report, today))
    for build in (highlight.build, briefing_note.build):
        assert not re.search(r"4\.2|64,2|forecast\)", as_text(build(report, today)))

    indicator_actions.correct_reading(reading=forecast, value=forecast.value, publish=True, by=BY)

    _, opening, rest = as_text(highlight.build(report, today)).split("# ", 2)
    assert gap in opening
    assert "over budget" not in rest
    assert "£64,200,000 (forecast)" in rest
    assert gap in as_text(briefing_note.build(report, today))
    assert annex.build(report, today) is None


def test_only_the_boards_members_and_officers_read_the_annex(send_board, private_indicator):
    report = write(send_board)
    member = making.person("Asha Nurse", signs_in=True)
    memberships.seat_member(
        person=member, public_form="seat", body=send_board.body, seat=Seat.NHS, valid_from=making.LONG_AGO, by=BY
    )
    outsider = officers.signed_in(making.board("Scrutiny Board").lead, role="Lead officer")

    for person in (member, send_board.lead, send_board.clerk):
        reader = officers.signed_in(person, role="Chair")
        assert "Read the exempt annex" in officers.words(reader.get(url("detail", report.pk)))
        assert "731" in officers.words(reader.get(url("annex", report.pk)))
    assert SECRET in read_word(reader.get(url("annex", report.pk, "docx")).content)
    assert SECRET not in read_word(reader.get(url("download", report.pk, "docx")).content)

    page = officers.words(outsider.get(url("detail", report.pk)))
    assert SECRET not in page
    assert "Read the exempt annex" not in page
    for address in (url("annex", report.pk), url("annex", report.pk, "docx")):
        assert outsider.get(address).status_code in (302, 403)


@pytest.mark.parametrize("kind", BoardReport.Kind)
def test_the_annex_goes_only_in_the_exempt_pack(send_board, upcoming_item, private_indicator, client, kind):
    meeting = upcoming_item.meeting

    message = attach(send_board, write(send_board, kind), upcoming_item)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)

    public, private = Paper.objects.all()
    assert "The exempt annex is attached" in message
    assert {volume.slug: volume.papers for volume in list_volumes(meeting)} == {
        "pack": (public,),
        "exempt-pack": (private,),
    }
    assert SECRET in read_paper(private)
    assert SECRET not in read_paper(public)
    assert "Exempt annex" in read_paper(public)
    assert client.get(reverse("governance:paper", args=[meeting.pk, private.number])).status_code == 404
    assert "annex" not in officers.words(client.get(reverse("governance:meeting", args=[meeting.pk])))
    assert {subject_of(private), subject_of(private.file)} <= visibility.grounds().keys()


@pytest.mark.parametrize(
    ("kind", "access", "ground"),
    [
        (LegalKind.PARTNERSHIP, Access.NOT_FOR_PUBLICATION, "Not for publication. It has figures"),
        (LegalKind.COUNCIL_COMMITTEE, Access.EXEMPT, "paragraph 3 of Schedule 12A"),
    ],
)
def test_the_ground_is_one_that_the_board_can_use(kind, access, ground, db):
    privacy = annex.get_privacy(making.board("Board", kind=kind).body, timezone.localdate())

    assert privacy.access == access
    assert ground in describe_ground(privacy)


def test_the_inspection_pack_has_the_report_without_its_annex(send_board, upcoming_item, private_indicator):
    attach(send_board, write(send_board), upcoming_item)
    papers.publish_papers(meeting=upcoming_item.meeting, by=send_board.clerk)

    inspection_pack.write(file := BytesIO(), upcoming_item.meeting.starts_at.date(), Letterhead(""))

    with ZipFile(file) as archive:
        contents = [archive.read(name) for name in archive.namelist()]
    hashes = {hashlib.sha256(data).hexdigest() for data in contents}
    assert [paper.file.sha256 in hashes for paper in Paper.objects.all()] == [True, False]
    assert SECRET.encode() not in b"".join(contents)


def test_another_board_gets_no_private_figures(send_board, private_indicator):
    scrutiny = making.board("Scrutiny Board")
    note = write(scrutiny, BoardReport.Kind.BRIEFING_NOTE)

    message = attach(scrutiny, write(send_board), list_item(scrutiny))

    assert annex.build(note, note.as_at) is None
    assert "annex" not in as_text(briefing_note.build(note, note.as_at))
    assert "The exempt annex was not attached" in message
    assert SECRET not in read_paper(Paper.objects.get())


def test_the_annex_stays_off_an_item_whose_papers_later_boards_can_read(send_board, private_indicator):
    route = making.route(send_board, making.board("Wellbeing Board"))
    submission = making.submit(making.draft(send_board), route, send_board)
    item = list_item(send_board, submission=submission)

    message = attach(send_board, write(send_board), item)

    assert "attach the report to an item of its own" in message
    assert SECRET not in read_paper(item.papers.get(pin=None))


def test_the_annex_stays_private_when_its_item_is_made_public(send_board, upcoming_item, private_indicator):
    clerk = send_board.clerk
    private_session.make_item_private(
        agenda_item=upcoming_item, access=Access.NOT_FOR_PUBLICATION, public_title="A", closed_reason="B", by=clerk
    )
    attach(send_board, write(send_board), upcoming_item)

    private_session.make_item_public(agenda_item=upcoming_item, reason="No longer private.", by=clerk)

    assert [paper.access for paper in Paper.objects.all()] == [Access.OPEN, Access.NOT_FOR_PUBLICATION]


def test_a_replacement_with_a_new_title_is_still_the_annex(send_board, upcoming_item, private_indicator):
    attach(send_board, write(send_board), upcoming_item)
    file = store_file(name="figures.txt", data=b"Corrected figures", by=send_board.clerk)

    corrected = correct_paper(paper=Paper.objects.last(), file=file, title="Figures", why="A typo", by=send_board.clerk)

    assert (corrected.title, corrected.is_exempt_annex) == ("Figures", True)


def test_a_note_that_is_attached_again_keeps_one_annex(send_board, upcoming_item, private_indicator, monkeypatch):
    monkeypatch.setattr(formats, "paper_extension", lambda: "txt")
    monkeypatch.setattr(formats, "render", lambda outline, *_: as_text(outline).encode())
    note = write(send_board, BoardReport.Kind.BRIEFING_NOTE)
    first = actions.attach_note(agenda_item=upcoming_item, report=note, by=send_board.clerk)
    takedowns.remove_paper(paper=first, by=send_board.clerk)

    actions.attach_note(agenda_item=upcoming_item, report=note, by=send_board.clerk)

    assert Paper.objects.filter(access=Access.NOT_FOR_PUBLICATION).count() == 1


def test_a_redaction_reaches_an_attached_annex(send_board, upcoming_item, private_indicator, monitoring):
    attach(send_board, write(send_board), upcoming_item)

    withhold(subject=private_indicator, ground="personal", by=monitoring)

    assert report_files.is_withheld(Paper.objects.last().file)
