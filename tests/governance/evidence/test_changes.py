"""Boards and the public see what changed in the evidence."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.approvals import exports as cover_report
from governance.core.redaction.actions import withhold
from governance.documents.actions import editions
from governance.documents.selectors import get_document_overview
from governance.evidence import actions
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Document, Submission, Withholding
from governance.models.hiding.reader import as_the_public
from governance.reports import pack_pages
from signpost.exports.outline import as_text
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.evidence.support import judge, start_edition
from tests.governance.support import approval_rounds, officers


@pytest.fixture(scope="module")
def module_data(approved_sef_data):
    return approved_sef_data


@pytest.fixture
def draft_jsna(cast):
    jsna = editions.create_document(title="JSNA", slug="jsna", kind=Document.Kind.JSNA, overseen_by=cast.board, by=BY)
    draft = start_edition(cast, jsna, "2091")
    making.write(draft, "What children need.", author=cast.lead)
    actions.save_finding(edition=draft, title="Demand is rising", detail="It rose by a tenth.", by=BY)
    return draft


def read_report():
    with as_the_public():
        return as_text(cover_report.for_submission(Submission.objects.latest("pk")))


def publish_papers(cast):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=21), by=cast.clerk)
    agenda.list_item(meeting=meeting, submission=Submission.objects.latest("pk"), by=cast.clerk)
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    return meeting.papers.get()


def reword(edition):
    finding = edition.findings.get(title="Demand is rising")
    return actions.save_finding(edition=edition, finding=finding, title="Demand is falling", by=BY)


def test_ratings_that_went_down_or_up_are_in_the_report_and_on_the_page(client, cast, sef, criterion):
    second = start_edition(cast, sef.document, "2091")
    judge(second, criterion, "improve")
    judge(second, actions.save_criterion(number=98, title="Transport is safe", by=BY))
    approval_rounds.adopt(cast, second)
    for text in (read_report(), officers.words(client.get(second.get_absolute_url()))):
        assert "Ratings since “sef 2090”: 1 down and 0 up." in text
        assert "Down from “Strength” to “Area for improvement”" in text
    assert "Changes to our ratings" in client.get(second.get_absolute_url()).text
    assert "Changes to our ratings" not in client.get(sef.get_absolute_url()).text

    third = start_edition(cast, sef.document, "2092")
    judge(third, criterion, "developing")
    approval_rounds.submit(cast, third)
    assert "Up from “Area for improvement” to “Developing”" in read_report()
    assert "Transport is safe" not in read_report()


def test_published_papers_keep_their_findings_unless_redacted(cast, draft_jsna, monitoring):
    approval_rounds.submit(cast, draft_jsna)
    paper = publish_papers(cast)
    published = read_report()
    assert "Key findings" in published
    assert "Demand is rising" in published
    assert "It rose by a tenth." in published

    finding = reword(draft_jsna)
    assert read_report() == published

    withhold(subject=finding, ground=Withholding.Ground.PERSONAL, by=monitoring)
    assert "Demand is" not in read_report()
    assert "a tenth" not in read_report()

    paper.evidence_shown = None  # as published by an earlier release
    assert "Key findings" not in as_text(cover_report.for_paper(paper))


def test_the_next_board_is_told_that_a_finding_changed(cast, draft_jsna):
    approval_rounds.submit(cast, draft_jsna)
    approval_rounds.decide(cast, draft_jsna)
    assert "new or changed" not in read_report()
    reword(draft_jsna)
    assert "(new or changed since the draft last went to a board): Demand is falling" in read_report()


def test_later_changes_to_findings_are_marked(client, cast, draft_jsna):
    dropped = actions.save_finding(edition=draft_jsna, title="Buses are late", by=BY)
    approval_rounds.adopt(cast, draft_jsna)
    actions.save_finding(edition=draft_jsna, finding=dropped, title="Buses are late", by=BY)
    assert "went to the board" not in client.get(draft_jsna.get_absolute_url()).text

    reword(draft_jsna)
    actions.remove(item=dropped, by=BY)
    actions.save_finding(edition=draft_jsna, title="Waits are long", by=BY)
    page = officers.words(client.get(draft_jsna.get_absolute_url()))
    assert "Demand is falling Changed on" in page
    assert "Waits are long Added on" in page
    assert "A finding was removed on" in page
    pack = as_text(pack_pages.document(get_document_overview(draft_jsna.document)))
    assert pack.count("after this assessment went to the board") == 3
