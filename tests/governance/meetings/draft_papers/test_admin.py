"""A draft's background, contact and appendices go with it to every board."""

from datetime import timedelta
from io import BytesIO

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from governance.approvals import exports as cover_report
from governance.approvals.actions.submit import submit_edition
from governance.audit import timeline
from governance.core.files import storage
from governance.core.files.actions import store_file
from governance.core.ledger import chain, visibility
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, external, papers, private_session, schedule, status, takedowns
from governance.meetings.draft_papers import actions
from governance.meetings.packs.content import load_content
from governance.meetings.volumes import MAIN
from governance.models import Access, Appendix, ErasureRequest, Paper, Post, Submission
from governance.models.hiding.reader import as_the_public
from governance.privacy.actions import erase
from governance.rules.types import Privacy
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import council_officer
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    edition = approval_rounds.draft(cast)
    actions.save_cover_note(edition=edition, background="Waits have grown.", contact="Jo Pike", by=cast.lead)
    actions.add_appendix(edition=edition, **upload(cast, "Impact"))
    return {"cast": cast, "edition": edition}


@pytest.fixture
def appendix(edition):
    return edition.appendices.get()


@pytest.fixture
def item(cast, edition):
    approval_rounds.submit(cast, edition)
    return put_on_agenda(cast)


def upload(cast, title, access=Access.OPEN):
    file = store_file(name=f"{title}.txt", data=title.encode(), by=cast.lead)
    return {"title": title, "file": file, "access": access, "by": cast.lead}


def put_on_agenda(cast):
    submission = Submission.objects.latest("pk")
    starts_at = timezone.now() + timedelta(days=30)
    meeting = schedule.schedule_meeting(body=submission.body, starts_at=starts_at, by=cast.clerk)
    return agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)


def read_cover(item):
    with as_the_public():
        return str(cover_report.for_submission(Submission.objects.get(pk=item.submission_id)))


def list_titles(owner):
    return [paper.title for paper in owner.papers.filter(pin=None, is_removed=False)]


def post_form(person, edition, **values):
    url = reverse("governance_admin:act", args=["edition", edition.pk, "papers"])
    return officers.signed_in(person).post(url, {"access": "open", **values})


def test_the_lead_adds_papers_once_for_both_boards(cast, edition):
    page = officers.signed_in(cast.lead).get(reverse("governance_admin:edition", args=[edition.pk]))
    assert reverse("governance_admin:act", args=["edition", edition.pk, "papers"]) in page.text
    file = SimpleUploadedFile("costs.txt", b"Costs")
    post_form(cast.lead, edition, background="Needs changed.", contact="Head of SEND", title="Costs", file=file)
    approval_rounds.submit(cast, edition)

    for item in (approval_rounds.decide(cast, edition).agenda_item, put_on_agenda(cast)):
        assert list_titles(item) == ["Impact", "Costs"]
        pack = load_content(item.meeting_id, MAIN)
        assert [section.title for section in pack.sections[-2:]] == ["Impact", "Costs"]
        cover = read_cover(item)
        assert all(text in cover for text in ("Needs changed.", "Head of SEND", "Appendix: Costs"))


def test_hidden_content_needs_a_tick_and_keeps_the_text(cast, edition):
    document = docx.Document()
    document.add_paragraph().add_run("A child’s name").font.hidden = True
    data = BytesIO()
    document.save(data)

    file = SimpleUploadedFile("costs.docx", data.getvalue())
    response = post_form(cast.lead, edition, background="Needs changed.", title="Costs", file=file)

    assert list(response.context["form"].errors) == ["publish_originals"]
    assert "Needs changed." in response.text
    assert edition.appendices.count() == 1


def test_only_the_lead_changes_an_appendix(cast, appendix, item):
    assert actions.validate_appendix_change(appendix=appendix, by=cast.clerk)
    with raises_code(ActionError, "paper_is_appendix"):
        papers.correct_paper(
            paper=item.papers.get(pin=None), file=upload(cast, "New")["file"], why="Old.", by=cast.clerk
        )


def test_a_file_is_added_once(cast, edition):
    with raises_code(ActionError, "duplicate_file"):
        actions.add_appendix(edition=edition, **upload(cast, "Impact"))


def test_a_replacement_reaches_an_unpublished_agenda_but_not_an_earlier_board(cast, edition, appendix):
    approval_rounds.submit(cast, edition)
    first = approval_rounds.decide(cast, edition).agenda_item
    given = read_cover(first)
    second = put_on_agenda(cast)

    url = reverse("governance_admin:act", args=["appendix", appendix.pk, "replace"])
    values = {"title": "Revised", "access": "open", "file": SimpleUploadedFile("new.txt", b"New")}
    officers.signed_in(cast.lead).post(url, values)
    actions.save_cover_note(edition=edition, background="Reworded.", contact="", by=cast.lead)

    assert list_titles(second) == ["Revised"]
    assert list_titles(first) == ["Impact"]
    assert read_cover(first) == given


def test_a_removed_appendix_leaves_the_agenda_and_is_not_named(cast, edition, appendix, item):
    actions.remove_appendix(appendix=appendix, by=cast.lead)

    assert list_titles(item) == []
    assert "Impact" not in read_cover(item)
    history = str(timeline.of_edition(edition))
    assert "removed an appendix" in history
    assert "Impact" not in history


def test_published_papers_wait_for_the_clerk(
    cast, edition, appendix, item, mailoutbox, django_capture_on_commit_callbacks
):
    officers.signed_in(cast.clerk)
    papers.publish_papers(meeting=item.meeting, by=cast.clerk)
    given = read_cover(item)

    with django_capture_on_commit_callbacks(execute=True):
        actions.replace_appendix(appendix=appendix, **upload(cast, "Revised"))
    actions.save_cover_note(edition=edition, background="Reworded.", contact="", by=cast.lead)

    assert read_cover(item) == given
    assert item.papers.unpublished().get().replaces == item.papers.public().get(pin=None)
    assert "Publish the papers again" in mailoutbox[-1].body


def test_a_postponed_meeting_gets_only_the_current_appendices(cast, edition, appendix, item):
    actions.add_appendix(edition=edition, **upload(cast, "Costs"))
    papers.publish_papers(meeting=item.meeting, by=cast.clerk)
    actions.remove_appendix(appendix=appendix, by=cast.lead)

    later = item.meeting.starts_at + timedelta(days=7)
    status.postpone_meeting(meeting=item.meeting, starts_at=later, reason="Snow.", by=cast.clerk)

    assert list_titles(cast.board.meetings.get(starts_at=later)) == ["Costs"]


def test_another_teams_board_gets_the_files_and_sees_later_changes(cast, edition, appendix):
    submission = approval_rounds.submit(cast, edition)
    with chain.write_transaction():
        item = external.list_submission(submission=submission, day=timezone.localdate(), by=cast.lead)
    assert "after the papers were issued" not in read_cover(item)

    revised = actions.replace_appendix(appendix=appendix, **upload(cast, "Revised"))
    actions.save_cover_note(edition=edition, background="Reworded.", contact="", by=cast.lead)

    cover = read_cover(item)
    assert all(text in cover for text in ("Impact (withdrawn on", "Revised (added on", "contact was changed on"))
    assert "after the papers were issued" in cover
    lead = officers.signed_in(cast.lead)
    url = reverse("governance_admin:record-file", args=["appendix", revised.pk, "file"])
    assert url in lead.get(reverse("governance_admin:submission-papers", args=[submission.pk])).text
    assert lead.get(url).getvalue() == b"Revised"


def test_an_exempt_appendix_is_only_for_the_boards(cast, client, edition, item):
    exempt = actions.add_appendix(edition=edition, **upload(cast, "Tenders", Access.EXEMPT))
    papers.publish_papers(meeting=item.meeting, by=cast.clerk)

    assert "Tenders" not in read_cover(item)
    assert "Tenders" not in client.get(reverse("governance:meeting", args=[item.meeting_id])).text
    outsider = officers.signed_in(making.person("Olu Outsider", signs_in=True), role=officers.GROUPS["lead"])
    page = outsider.get(reverse("governance_admin:submission-papers", args=[item.submission_id])).text
    assert "Impact" in page
    assert "Tenders" not in page
    url = reverse("governance_admin:record-file", args=["appendix", exempt.pk, "file"])
    assert outsider.get(url).status_code == 404


def test_papers_share_a_drafts_privacy_but_keep_their_own(cast, edition, appendix, monitoring):
    access = Access.NOT_FOR_PUBLICATION
    actions.add_appendix(edition=edition, **upload(cast, "Tenders", access))
    privacy = Privacy(access=access, closed_reason="Prices.")
    submit_edition(edition=edition, route=cast.route, privacy=privacy, public_title="A plan", by=cast.lead)
    subjects = {f"appendix:{appendix.pk}", f"keptfile:{appendix.file_id}", f"covernote:{edition.cover_notes.get().pk}"}
    assert subjects <= visibility.grounds().keys()
    item = put_on_agenda(cast)

    private_session.make_item_public(agenda_item=item, reason="Contract let.", by=monitoring)

    assert item.papers.get(access=access).title == "Tenders"


def test_a_takedown_keeps_the_appendix_from_later_agendas(cast, item):
    papers.publish_papers(meeting=item.meeting, by=cast.clerk)
    takedowns.take_down_paper(paper=item.papers.get(pin=None), reason="Names a child.", by=cast.clerk)
    assert "Appendix: Withheld" in read_cover(item)

    later = item.meeting.starts_at + timedelta(days=7)
    status.postpone_meeting(meeting=item.meeting, starts_at=later, reason="Snow.", by=cast.clerk)

    assert list_titles(cast.board.meetings.get(starts_at=later)) == []


@pytest.mark.parametrize("model", [Appendix, Paper])
def test_redaction_and_erasure_reach_every_copy(
    cast, edition, appendix, monitoring, model, django_capture_on_commit_callbacks
):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition)
    row = model.objects.get(title="Impact")

    withhold(subject=row, ground="personal", by=monitoring)
    with as_the_public():
        assert "Impact" not in str([*Paper.objects.all(), *Appendix.objects.all(), Appendix.objects.get().file])

    protection = council_officer(Post.DATA_PROTECTION_OFFICER)
    request = erase.request_erasure(subject=row, basis=ErasureRequest.Basis.PERSON, reason="Asked.", by=protection)
    with django_capture_on_commit_callbacks(execute=True):
        erase.approve_erasure(request=request, by=monitoring)
    assert "Impact" not in str([*Paper.objects.all(), *Appendix.objects.all()])
    assert not storage.is_intact(appendix.file.sha256)


def test_a_redacted_contact_is_not_published_again(cast, edition, item, monitoring):
    withhold(subject=edition.cover_notes.get(), part="contact", ground="personal", by=monitoring)

    assert "Jo Pike" not in read_cover(item)
    with raises_code(ActionError, "text_redacted"):
        actions.save_cover_note(edition=edition, background="Reworded.", contact="Jo Pike", by=cast.lead)
