"""Searching the text of uploaded papers."""

from datetime import timedelta

import pytest
from django.utils import timezone

from cms.integrations.kept_files import actions as kept_files
from cms.models import KeptFileText
from governance.core.files import storage
from governance.core.files.actions import store_file
from governance.core.redaction.actions import withhold
from governance.meetings.actions import action_items, papers, private_session, status, takedowns
from governance.models import Access, ErasureRequest, LegalKind, Post, Withholding
from governance.privacy import subject_access
from governance.privacy.actions import dispose, erase
from tests.cms.find.support import add_role, create_user, find
from tests.factories import governance as making
from tests.governance.support.prior_approvals import build_word_file

pytestmark = pytest.mark.django_db

TEXT = "The hydrotherapy pool needs funding. Visit the family of Jo Hill at home."
PHRASE = '"hydrotherapy pool"'


@pytest.fixture
def board():
    return making.board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE)


@pytest.fixture
def users(board):
    return {
        "clerk": add_role(board.clerk.user, "Governance officer"),
        "other officer": create_user("Governance officer"),
        "editor": create_user("Editor"),
    }


@pytest.fixture
def monitoring():
    return making.council_officer(Post.MONITORING_OFFICER)


@pytest.fixture
def paper(board, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        file = store_file(name="Estates.DOCX", data=build_word_file(TEXT), by=board.clerk)
    return papers.attach_paper(
        agenda_item=making.item(board, held=False), title="Estates", file=file, is_background=True, by=board.clerk
    )


def publish(board, paper):
    papers.publish_papers(meeting=paper.meeting, short_notice_reason="Urgent.", by=board.clerk)
    paper.refresh_from_db()


def hold_meeting(board, paper):
    publish(board, paper)
    status.hold_meeting(meeting=paper.meeting, by=board.clerk)
    paper.refresh_from_db()


def list_finders(users, text=PHRASE):
    return [name for name, user in users.items() if find(user, text, "papers")]


def erase_paper(board, paper, monitoring):
    hold_meeting(board, paper)
    protection = making.council_officer(Post.DATA_PROTECTION_OFFICER)
    withhold(subject=paper, ground=Withholding.Ground.PERSONAL, by=monitoring)
    request = erase.request_erasure(subject=paper, basis=ErasureRequest.Basis.PERSON, reason="Asked.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)


def test_everyone_finds_and_opens_a_published_paper(client, board, paper, users):
    publish(board, paper)

    for user in users.values():
        (result,) = find(user, PHRASE)["papers"]
        client.force_login(user)
        assert "<mark>hydrotherapy pool</mark>" in result.snippet
        response = client.get(result.url, follow=True)
        assert response.status_code == 200
        assert response.getvalue()


def test_only_its_body_finds_an_unpublished_paper(paper, users):
    assert list_finders(users) == ["clerk"]


def test_only_its_body_finds_an_exempt_paper(board, paper, users):
    private_session.make_item_private(
        agenda_item=paper.agenda_item,
        public_title="A contract",
        closed_reason="It is commercial.",
        access=Access.EXEMPT,
        exempt_paragraph=3,
        by=board.clerk,
    )
    publish(board, paper)

    assert list_finders(users) == ["clerk"]


def test_nobody_finds_a_paper_once_it_is_taken_down(board, paper, users):
    publish(board, paper)
    assert list_finders(users) == list(users)

    takedowns.take_down_paper(paper=paper, reason="It names a child.", by=board.clerk)

    assert list_finders(users) == []


def test_nobody_finds_a_redacted_file(board, paper, users, monitoring):
    publish(board, paper)

    withhold(subject=paper.file, ground=Withholding.Ground.PERSONAL, by=monitoring)

    assert list_finders(users) == []


def test_text_that_is_redacted_elsewhere_is_not_found_or_quoted(board, paper, users, monitoring):
    hold_meeting(board, paper)
    action = action_items.assign_action(
        agenda_item=paper.agenda_item,
        text="Visit the family of Jo Hill at home.",
        owner_title="Head",
        by=board.clerk,
    )

    withhold(subject=action, ground=Withholding.Ground.PERSONAL, by=monitoring)

    assert list_finders(users, "jo hill") == ["clerk"]
    assert "Hill" not in find(users["editor"], PHRASE)["papers"][0].snippet


def test_neither_search_reads_the_file_again(paper, users):
    storage.path(paper.file.sha256).unlink()

    (match,) = subject_access.search_by_name("Jo Hill")

    assert match.subject == f"keptfile:{paper.file_id}"
    assert list_finders(users) == ["clerk"]


def test_earlier_uploads_are_read(paper, users):
    KeptFileText.objects.all().delete()

    kept_files.queue_unread_files()

    assert list_finders(users) == ["clerk"]


def test_erasure_deletes_the_text(board, paper, monitoring):
    erase_paper(board, paper, monitoring)

    assert not KeptFileText.objects.exists()


def test_a_file_that_is_erased_while_it_is_read_leaves_no_text(board, paper, monitoring, monkeypatch):
    def read_during_erasure(file):
        erase_paper(board, paper, monitoring)
        return TEXT

    KeptFileText.objects.all().delete()
    monkeypatch.setattr(kept_files, "read_file_text", read_during_erasure)

    kept_files.store_text.call(paper.file_id)

    assert not KeptFileText.objects.exists()


def test_disposal_deletes_the_text(board, paper, monitoring):
    protection = making.council_officer(Post.DATA_PROTECTION_OFFICER)
    dispose.create_default_rules(by=making.BY)
    hold_meeting(board, paper)

    with making.clock(timezone.now() + timedelta(days=365 * 7)):
        requests = dispose.request_disposal(rows=[paper], reason="Over.", by=protection)
        dispose.dispose(requests=requests, by=monitoring)

    assert not KeptFileText.objects.exists()
