"""A board's papers show what changed since the stage before."""

from datetime import timedelta
from io import BytesIO

import docx
import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals import exports as cover_report
from governance.approvals.actions.submit import submit_edition
from governance.core.redaction.actions import withhold
from governance.decisions.conditions.actions import send_changes
from governance.decisions.conditions.actions.review_changes import review_changes
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Access, Condition, Submission, Withholding
from governance.models.hiding.reader import as_the_public
from governance.rules.types import Privacy
from governance.states import Outcome
from governance.ui.record_urls import get_item_url
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Table, as_text
from tests.factories import governance as making
from tests.governance.meetings.packs.support import download_pack, read_pages
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db

PRIVATE = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It names a child.")
CHANGES = (
    ("Paragraph changed.", "Open 12 resource centres.", "Open 8 resource centres."),
    ("Paragraph changed.", "Apply (link to https://example.org/12)", "Apply (link to https://example.org/8)"),
    ("Table cell changed: row “Therapy”, column “Council”.", "Yes", "(none)"),
    ("Table cell changed: row “Therapy”, column “NHS”.", "(none)", "Yes"),
)


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


def write(cast, edition, centres, payers):
    page = approval_rounds.page_of(edition)
    columns = [{"type": "text", "heading": heading} for heading in ("Action", "Council", "NHS")]
    text = f'<p>Open {centres} resource centres.</p><p><a href="https://example.org/{centres}">Apply</a></p>'
    page.body = [
        {"type": "heading", "value": "Places"},
        {"type": "paragraph", "value": text},
        {"type": "table", "value": {"columns": columns, "rows": [{"values": ["Therapy", *payers]}]}},
    ]
    page.save_revision(user=cast.lead.user)


def change_between_boards(cast, **privacy):
    """Have the first board agree 12 centres, and its chair sign off 8. Return the board's decision."""
    edition = approval_rounds.draft(cast)
    write(cast, edition, 12, ["Yes", ""])
    submit_edition(edition=edition, route=cast.route, by=cast.lead, **privacy)
    condition = making.condition(changes_text=True, discharging=Condition.Discharging.CHAIR)
    summary = {"public_wording": "It was agreed."} if privacy else {}
    decision = approval_rounds.decide(
        cast, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition], **summary
    )
    write(cast, edition, 8, ["", "Yes"])
    sent = send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    officers.signed_in(cast.chair)
    review_changes(condition=decision.conditions.get(), version=sent, is_met=True, comment="Met.", by=cast.chair)
    return decision


def build_report():
    with as_the_public():
        return cover_report.for_submission(Submission.objects.latest("pk"))


def get_tables(report):
    return {part.caption: part.rows for part in report.parts if isinstance(part, Table)}


def test_the_second_board_is_shown_all_that_the_first_boards_chair_signed_off(cast):
    decision = change_between_boards(cast)

    report = build_report()

    assert get_tables(report) == {"Places": CHANGES}
    assert f"SEND Board considered on {decision.date_text}: 2 paragraphs and 2 table cells changed." in as_text(report)
    tab = officers.signed_in(cast.lead).get(reverse("governance_admin:edition-text", args=[decision.pin.edition_id]))
    assert "<del>12</del> <ins>8</ins>" in tab.text


def test_the_second_boards_clerk_sees_the_changes_beside_the_item(cast):
    edition = change_between_boards(cast).pin.edition
    item = approval_rounds.decide(cast, edition, confirmed=False).agenda_item

    assert "<del>12</del> <ins>8</ins>" in officers.signed_in(cast.clerk).get(get_item_url(item)).text


def test_word_marks_changes_by_colour_and_by_line(cast):
    change_between_boards(cast)

    word = docx.Document(BytesIO(FORMATS["docx"].render(build_report(), Letterhead("", ""))))

    deleted, added = (cell.paragraphs[0].runs[1] for cell in word.tables[0].rows[1].cells[1:])
    assert (deleted.text, deleted.font.strike, str(deleted.font.color.rgb)) == ("12", True, "942514")
    assert (added.text, added.font.underline, str(added.font.color.rgb)) == ("8", True, "005A30")


@pytest.mark.everyday
def test_a_private_report_shows_changes_to_a_private_text(cast):
    change_between_boards(cast, privacy=PRIVATE, public_title="A placement")

    report = build_report()

    assert report.marking
    assert get_tables(report) == {"Places": CHANGES}


def test_a_public_report_does_not_quote_a_private_text(cast):
    change_between_boards(cast, privacy=PRIVATE, public_title="A placement")
    second = Submission.objects.latest("pk")
    second.access = Access.OPEN

    with as_the_public():
        text = as_text(cover_report.for_submission(second))

    assert "12 resource" not in text
    assert "The earlier text is not public" in text


def test_the_changes_are_in_the_published_paper_and_pack(cast, client, settings, tmp_path):
    if not FORMATS["pdf"].is_available():
        pytest.skip("Pango is not installed.")
    settings.DATA_DIR = tmp_path
    change_between_boards(cast)
    meeting = schedule.schedule_meeting(
        body=cast.wellbeing, starts_at=timezone.now() + timedelta(days=21), by=cast.clerk
    )
    agenda.list_item(meeting=meeting, submission=Submission.objects.latest("pk"), by=cast.clerk)
    papers.publish_papers(meeting=meeting, by=cast.clerk)

    page = client.get(reverse("governance:paper", args=[meeting.pk, meeting.papers.get().number])).text
    pack = " ".join(read_pages(download_pack(client, meeting)).values())

    assert "<del>12</del> <ins>8</ins>" in page
    for text in ("Open12resourcecentres", "example.org/12", "row“Therapy”,column“NHS”"):
        assert text in pack.replace(" ", "")


def test_a_redacted_text_is_not_quoted(cast, monitoring):
    decision = change_between_boards(cast)
    withhold(subject=decision.pin, ground=Withholding.Ground.PERSONAL, by=monitoring)

    text = as_text(build_report())

    assert "12 resource" not in text
    assert "a version has been withheld" in text


def test_a_returning_draft_is_compared_with_what_the_board_saw_not_what_its_chair_saw(cast):
    edition = change_between_boards(cast).pin.edition
    approval_rounds.decide(cast, edition, Outcome.REFERRED_BACK)
    write(cast, edition, 9, ["", "Yes"])
    approval_rounds.submit(cast, edition)

    assert "Open 12 resource centres., Open 9 resource centres." in as_text(build_report())
