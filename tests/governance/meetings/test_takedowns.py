"""Removing, taking down and restoring a wrong paper."""

from datetime import timedelta

import pytest
from django.urls import resolve, reverse

from cms.operations.logs.formatting import redact_path
from governance.core.files.actions import store_file
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, papers, schedule, status, takedowns
from governance.meetings.admin.papers import describe_oversight
from governance.meetings.packs.content import load_content
from governance.meetings.papers import current_papers, is_taken_down, status_label
from governance.models import ErasureRequest, Post, Withholding
from governance.privacy.actions import erase
from tests import accounts
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.meetings.support import PAPER_TITLE, paper_file_url, replace_paper, upload_again
from tests.governance.support import officers
from tests.governance.support.public_pages import text_at


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_clerk_is_told_when_nobody_will_be_emailed(by, settings):
    assert "no monitoring officer" in describe_oversight()
    making.council_officer(Post.MONITORING_OFFICER)
    settings.CAN_SEND_EMAIL = False
    assert "cannot send email" in describe_oversight()


def test_wrong_supplement_is_emptied_and_its_file_name_is_not_inherited(meeting, paper, by):
    file = store_file(name="Quill.txt", data=b"Private", by=by)
    late = papers.attach_paper(agenda_item=paper.agenda_item, file=file, by=by)
    papers.publish_papers(meeting=meeting, by=by)

    assert replace_paper(late, by, take_down=True).title == "right.txt"
    assert file.sha256 not in repr(load_content(meeting.pk, "supplement-1"))


def test_takedown_follows_a_paper_to_another_agenda(meeting, paper, by):
    takedowns.take_down_paper(paper=paper, reason="Private.", by=by)
    later = schedule.schedule_meeting(body=meeting.body, starts_at=meeting.starts_at + timedelta(days=7), by=by)
    item = agenda.list_item(meeting=later, title=PAPER_TITLE, by=by)

    (copy,) = papers.carry_papers(item=paper.agenda_item, onto=item, by=by)

    assert is_taken_down(copy)


def test_private_title_is_hidden_where_it_is_repeated(client, meeting, paper, by):
    takedowns.take_down_paper(paper=paper, reason="Private.", is_title_private=True, by=by)

    assert PAPER_TITLE not in text_at(client, f"/meetings/{meeting.pk}/")


def test_submitted_draft_can_be_taken_down_but_not_removed(client, meeting, submission, by):
    paper = agenda.list_item(meeting=meeting, submission=submission, by=by).papers.get()
    with raises_code(ActionError, "paper_is_submitted_version"):
        takedowns.remove_paper(paper=paper, by=by)
    papers.publish_papers(meeting=meeting, by=by)

    takedowns.take_down_paper(paper=paper, reason="Private.", by=by)

    assert "Every child is heard." not in text_at(client, f"/meetings/{meeting.pk}/papers/1/")


def test_only_the_clerk_takes_down_a_published_paper_once(send_board, paper, by):
    with raises_code(ActionError, "paper_published"):
        takedowns.remove_paper(paper=paper, by=by)
    with raises_code(ActionError, "not_clerk"):
        takedowns.take_down_paper(paper=paper, reason="Private.", by=send_board.lead)
    takedowns.take_down_paper(paper=paper, reason="Private.", by=by)
    with raises_code(ActionError, "already_withheld"):
        takedowns.take_down_paper(paper=paper, reason="Private.", by=by)


def test_removing_a_correction_goes_back_to_the_published_version(meeting, paper, by):
    second = replace_paper(paper, by)
    third = replace_paper(second, by, "third.txt")

    takedowns.remove_paper(paper=third, by=by)

    assert list(current_papers(meeting)) == [paper]
    assert not papers.has_unpublished(meeting)
    with raises_code(ActionError, "paper_removed"):
        replace_paper(third, by)


def test_removed_paper_is_in_no_pack(client, meeting, unpublished_paper, by):
    takedowns.remove_paper(paper=unpublished_paper, by=by)
    assert load_content(meeting.pk, "pack").sections == ()

    papers.publish_papers(meeting=meeting, by=by)

    assert load_content(meeting.pk, "supplement-1") is None
    assert client.get(paper_file_url(unpublished_paper)).status_code == 404


def test_taken_down_paper_can_be_erased(meeting, paper, by):
    with making.clock(meeting.starts_at):
        status.hold_meeting(meeting=meeting, by=by)
    protection = making.council_officer(Post.DATA_PROTECTION_OFFICER)
    monitoring = making.council_officer(Post.MONITORING_OFFICER)
    takedowns.take_down_paper(paper=paper, reason="Private.", by=by)

    request = erase.request_erasure(subject=paper, basis=ErasureRequest.Basis.PERSON, reason="Asked.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)

    with raises_code(ActionError, "already_erased"):
        takedowns.restore_paper(paper=paper, reason="A mistake.", by=monitoring)


def test_taken_down_paper_loses_its_title(client, meeting, paper, by):
    takedowns.take_down_paper(paper=paper, reason="Private.", by=by)

    assert "Paper 1: Withheld on" in text_at(client, f"/meetings/{meeting.pk}/")
    assert status_label(meeting.papers.public().get()) == "Withheld"


@pytest.mark.parametrize("by_clerk", [True, False])
def test_file_name_leaves_the_audit_trail_and_its_exports(paper, by, by_clerk):
    outsider = accounts.signed_in("Governance officer")
    urls = [reverse(f"governance_admin:{name}") for name in ("ledger", "ledger-entries", "ledger-export")]
    assert all(b"Fallow" in outsider.get(url).getvalue() for url in urls)

    if by_clerk:
        takedowns.take_down_paper(paper=paper, reason="It names Kit Fallow.", by=by)
    else:
        withhold(subject=paper, ground=Withholding.Ground.PERSONAL, by=making.council_officer(Post.MONITORING_OFFICER))

    for url in [*urls, reverse("governance_admin:record", args=["paper", paper.pk])]:
        assert b"Fallow" not in outsider.get(url).getvalue(), url


def test_taken_down_file_cannot_be_attached_again(paper, later_item, by):
    takedowns.take_down_paper(paper=paper, reason="Private.", by=by)
    file = upload_again(paper, by)
    to_follow = papers.attach_paper(agenda_item=later_item, title="Report", by=by)
    corrected = replace_paper(paper, by)

    with raises_code(ActionError, "file_withheld"):
        papers.attach_paper(agenda_item=later_item, file=file, by=by)
    with raises_code(ActionError, "file_withheld"):
        papers.supply_paper(paper=to_follow, file=file, by=by)
    with raises_code(ActionError, "file_withheld"):
        papers.correct_paper(paper=corrected, file=file, why="Again.", by=by)


def test_audit_trail_names_a_wrong_file_to_nobody(paper, later_item, by):
    officer = making.council_officer(Post.MONITORING_OFFICER)
    papers.attach_paper(agenda_item=later_item, file=upload_again(paper, by), by=by)
    takedowns.remove_paper(paper=replace_paper(paper, by, "Quill.txt"), by=by)
    takedowns.take_down_paper(paper=paper, reason="Fallow.docx is private.", by=by)

    for person, role in [(by, "Governance officer"), (officer, "Monitoring officer")]:
        browser = officers.signed_in(person, role=role)
        for name in ("ledger", "ledger-entries", "ledger-export"):
            content = browser.get(reverse(f"governance_admin:{name}")).getvalue()
            assert b"paper" in content
            assert b"Fallow" not in content, name
            assert b"Quill" not in content, name


def test_access_log_never_holds_the_file_name(rf):
    request = rf.get("/meetings/1/papers/2/Fallow.docx")
    request.resolver_match = resolve(request.path)

    assert redact_path(request) == "/meetings/1/papers/2/<name>"
