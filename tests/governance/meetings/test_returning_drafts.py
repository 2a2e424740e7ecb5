"""A draft that comes back to a board brings its appendices."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.word.parts import Part
from cms.word.revision import CurrentDraft
from governance.core.files.actions import store_file
from governance.core.redaction.actions import withhold
from governance.decisions.actions import confirm
from governance.meetings.actions import agenda, papers, schedule, status, takedowns
from governance.meetings.admin.papers import PublishForm
from governance.models import Access, ErasureRequest, Paper, Post
from governance.privacy.actions import erase
from governance.states import Outcome
from tests.factories.governance import council_officer, recent_start_time, record_decision, required_fields
from tests.governance.support import approval_rounds


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    by = cast.clerk
    edition = approval_rounds.draft(cast, attachment=approval_rounds.document())
    submission = approval_rounds.submit(cast, edition)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=recent_start_time(), in_the_past=True, by=by)
    item = agenda.list_item(meeting=meeting, submission=submission, by=by)
    for title, access in (("Costs", Access.OPEN), ("Wrong", Access.OPEN), ("Tenders", Access.NOT_FOR_PUBLICATION)):
        file = store_file(name=f"{title}.txt", data=title.encode(), by=by)
        papers.attach_paper(agenda_item=item, title=title, file=file, access=access, by=by)
    papers.attach_paper(agenda_item=item, title="Never supplied", by=by)
    papers.publish_papers(meeting=meeting, by=by)
    takedowns.take_down_paper(paper=item.papers.get(title="Wrong"), reason="The wrong file.", by=by)
    status.hold_meeting(meeting=meeting, by=by)
    decision = record_decision(
        agenda_item=item,
        outcome=Outcome.REFERRED_BACK,
        wording="Resolved: that it be referred back.",
        decided_on=timezone.localdate(meeting.starts_at),
        by=by,
        **required_fields(Outcome.REFERRED_BACK),
    )
    confirm.confirm_decision(decision=decision, by=cast.chair)
    return {"cast": cast, "edition": edition}


@pytest.fixture
def item(cast, initial_data):
    submission = approval_rounds.submit(cast, initial_data["edition"])
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    return agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)


def test_usable_papers_return_unpublished_and_a_private_one_stays_private(cast, client, item):
    assert item.submission.pin.files.get().name.startswith("plan")
    assert [paper.title for paper in item.papers.unpublished()] == ["Strategy 2026", "Costs", "Tenders"]
    assert item.papers.count() == 3

    papers.publish_papers(meeting=item.meeting, by=cast.clerk)

    page = client.get(reverse("governance:meeting", args=[item.meeting_id])).text
    assert "Costs" in page
    assert "Tenders" not in page


def test_the_clerk_is_asked_to_check_them_before_publishing(cast, item):
    form = PublishForm(about=item.meeting)

    assert [paper.title for paper in form.repeated_papers] == ["Costs", "Tenders"]


def test_a_later_redaction_reaches_the_copy(cast, client, item, monitoring):
    papers.publish_papers(meeting=item.meeting, by=cast.clerk)

    withhold(subject=Paper.objects.filter(title="Costs").earliest("pk"), ground="personal", by=monitoring)

    assert "Costs" not in client.get(reverse("governance:meeting", args=[item.meeting_id])).text


def test_erasure_reaches_the_copy(item, monitoring):
    paper = Paper.objects.filter(title="Costs").earliest("pk")
    protection = council_officer(Post.DATA_PROTECTION_OFFICER)
    withhold(subject=paper, ground="personal", by=monitoring)

    request = erase.request_erasure(subject=paper, basis=ErasureRequest.Basis.PERSON, reason="Asked.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)

    assert not Paper.objects.filter(title="Costs").exists()


def test_postponing_the_second_meeting_copies_each_paper_once(cast, item):
    later = item.meeting.starts_at + timedelta(days=7)

    status.postpone_meeting(meeting=item.meeting, starts_at=later, reason="Snow.", by=cast.clerk)

    assert Paper.objects.filter(meeting__starts_at=later).count() == 3


def test_revising_from_the_authors_own_word_file_keeps_the_attachments(initial_data):
    draft = CurrentDraft(approval_rounds.page_of(initial_data["edition"]))

    blocks = draft.merge([Part("heading", "What we will do"), Part("paragraph", "<p>Reworded.</p>")])

    assert [block["type"] for block in blocks] == ["heading", "paragraph", "attachment"]
