"""The screens that take down and restore a wrong paper."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from wagtail.documents.models import Document

from governance.core.files import storage
from governance.exceptions import ActionError
from governance.meetings.actions import papers, status, takedowns
from governance.models import Post
from governance.ui.record_urls import get_item_url
from tests import answers
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.meetings.support import PAPER_TITLE, paper_file_url, replace_paper, upload_again
from tests.governance.support import officers, todo
from tests.governance.support.public_pages import crawl, text_at, urls_containing


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def action_url(paper, name):
    return reverse("governance_admin:act", args=["paper", paper.pk, name])


def test_replaced_paper_is_taken_down_after_the_meeting(client, send_board, meeting, paper, by):
    corrected = replace_paper(paper, by)
    papers.publish_papers(meeting=meeting, by=by)
    with making.clock(timezone.now() + timedelta(days=22)):
        status.hold_meeting(meeting=meeting, by=by)
        making.record(send_board, paper.agenda_item)
        assert f"/meetings/{meeting.pk}/pack.pdf" in urls_containing(crawl(client), "Fallow")
        clerk = officers.signed_in(by, role="Governance officer")
        assert action_url(paper, "take-down") in text_at(clerk, get_item_url(paper.agenda_item))

        clerk.post(action_url(paper, "take-down"), {"reason": "It names Kit Fallow."})

        pages = crawl(client)
    assert urls_containing(pages, "Fallow") == []
    assert f"Paper 2: {PAPER_TITLE}" in pages[f"/meetings/{meeting.pk}/"]
    assert paper_file_url(corrected) in pages


def test_monitoring_officer_is_told_reads_the_paper_and_restores_it(
    client, paper, by, mailoutbox, django_capture_on_commit_callbacks
):
    officer = making.council_officer(Post.MONITORING_OFFICER)
    with django_capture_on_commit_callbacks(execute=True):
        takedowns.take_down_paper(paper=paper, reason="It names Kit Fallow.", by=by)

    (task,) = todo.get_tasks(officer)
    (email,) = [each for each in mailoutbox if each.to == [officer.user.email]]
    assert task.url in email.body
    assert "Fallow" not in email.body
    browser = officers.signed_in(officer, role="Monitoring officer")
    assert "It names Kit Fallow." in text_at(browser, task.url)
    original = reverse("governance_admin:record-file", args=["paper", paper.pk, "file"])
    assert "Fallow" in answers.response_text(browser.get(original))
    assert officers.signed_in(by, role="Governance officer").get(original).status_code == 404
    with raises_code(ActionError, "not_monitoring_officer"):
        takedowns.restore_paper(paper=paper, reason="Invented.", by=by)

    browser.post(action_url(paper, "restore"), {"reason": "The name is invented."})

    assert "Fallow" in answers.response_text(client.get(paper_file_url(paper)))
    assert todo.get_tasks(officer) == []


@pytest.mark.parametrize(("answer", "count", "is_served"), [("", 1, True), ("no", 2, True), ("yes", 2, False)])
def test_replacing_asks_whether_to_take_down(client, paper, by, answer, count, is_served):
    data = {"file": SimpleUploadedFile("right.txt", b"Right"), "why": "Wrong file.", "take_down": answer}

    officers.signed_in(by, role="Governance officer").post(action_url(paper, "correct"), data)

    assert paper.meeting.papers.count() == count
    assert client.get(paper_file_url(paper)).getvalue().startswith(b"PK") == is_served


def test_forms_and_email_name_the_other_copies(paper, later_item, by, mailoutbox, django_capture_on_commit_callbacks):
    making.council_officer(Post.MONITORING_OFFICER)
    clerk = officers.signed_in(by, role="Governance officer")
    assert "identical" not in text_at(clerk, action_url(paper, "take-down"))
    papers.attach_paper(agenda_item=later_item, title="Quill", file=upload_again(paper, by), by=by)
    file = SimpleUploadedFile("case.docx", storage.path(paper.file.sha256).read_bytes())
    Document.objects.create(title="Case notes", file=file)

    forms = [text_at(clerk, action_url(paper, name)) for name in ("take-down", "correct")]
    with django_capture_on_commit_callbacks(execute=True):
        takedowns.take_down_paper(paper=paper, reason="Private.", by=by)

    email = mailoutbox[-1].body
    for text in [*forms, email]:
        assert f"paper 1 of {later_item.meeting}" in text
        assert "in the document library" in text
        assert "Quill" not in text
    assert "identical" in forms[0]
    assert "Case notes" in forms[0]
    assert "Case notes" not in email
