"""Each form that makes a paper or a draft's attachment public asks about hidden content."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone
from wagtail.documents.models import Document

from governance.approvals.admin.forms import ResubmitForm, SubmitPrivatelyForm
from governance.core.files.actions import store_file
from governance.decisions.admin.forms import MakePublicForm
from governance.decisions.conditions.admin.forms import SendChangesForm
from governance.meetings.actions import agenda, papers, private_session, schedule
from governance.meetings.admin.papers import PublishForm
from governance.models import Access, AgendaItem, Consultation, Decision
from governance.ui.buttons.registry import ACTIONS
from signpost.hidden_content.forms import TICK
from tests import accounts
from tests.governance.support import approval_rounds
from tests.signpost.hidden_content.support import read_case, tick


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    edition = approval_rounds.draft(cast)
    file = ContentFile(read_case("extra-sheet.xlsx"), name="costs.xlsx")
    page = edition.page.specific
    page.body = [("attachment", Document.objects.create(title="Costs", file=file))]
    page.save_revision(user=cast.lead.user)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=21), by=cast.clerk)
    return {"cast": cast, "edition": edition, "item": agenda.list_item(meeting=meeting, title="Costs", by=cast.clerk)}


def attach(name, item, by):
    papers.attach_paper(agenda_item=item, file=store_file(name=name, data=read_case(name), by=by), by=by)


def test_clerks_tick_does_not_cover_a_paper_added_since(cast, item):
    attach("extra-sheet.xlsx", item, cast.clerk)
    page = str(PublishForm(about=item.meeting))
    assert "“extra-sheet.xlsx” in paper 1 contains the hidden sheet" in page
    assert PublishForm(tick(page), about=item.meeting).is_valid()

    attach("sticky-note.pdf", item, cast.clerk)

    assert PublishForm(tick(page), about=item.meeting).has_error(TICK, "required")


def test_exempt_paper_is_checked_when_it_is_released(cast, item, clerk):
    attach("extra-sheet.xlsx", item, cast.clerk)
    private_session.make_item_private(
        agenda_item=item, access=Access.NOT_FOR_PUBLICATION, public_title="A", closed_reason="Personal.", by=cast.clerk
    )
    assert PublishForm({}, about=item.meeting).is_valid()
    papers.publish_papers(meeting=item.meeting, by=cast.clerk)
    url = reverse("governance_admin:act", args=["item", item.pk, "make-public"])

    assert "hidden sheet" in clerk.post(url, {"reason": "Settled."}).text
    assert "hidden sheet" not in accounts.signed_in("Governance officer").post(url).text


def test_draft_is_submitted_only_with_the_tick(cast, edition, lead):
    url = reverse("governance_admin:edition-submit", args=[edition.pk])

    page = lead.post(url, {"route": cast.route.pk}).text
    assert not edition.pins.exists()

    lead.post(url, {"route": cast.route.pk, **tick(page)})
    assert edition.pins.exists()


@pytest.mark.parametrize("url", ["/admin/consultations/new/", "/admin/circulations/new/"])
def test_draft_is_shared_only_with_the_tick(edition, lead, url):
    today = timezone.localdate()
    data = {"edition": edition.pk, "title": "Plan", "introduction": "Tell us.", "reviewers": "Sam"}
    data |= {"opens_on": today, "closes_on": today + timedelta(days=7)}

    page = lead.post(url, data).text
    assert not Consultation.objects.exists()

    lead.post(url, data | tick(page))
    assert Consultation.objects.exists()


def test_every_other_way_to_lock_or_release_a_version_needs_the_tick(cast, edition):
    submission = approval_rounds.submit(cast, edition)
    decision = Decision(pin=submission.pin)

    for form_class, about in [
        (SubmitPrivatelyForm, edition),
        (ResubmitForm, edition),
        (MakePublicForm, edition),
        (SendChangesForm, decision),
        (ACTIONS["decision"]["amend"].form_class, decision),
        (ACTIONS["item"]["amend"].form_class, AgendaItem(submission=submission)),
    ]:
        assert form_class({}, about=about).has_error(TICK, "required"), form_class
