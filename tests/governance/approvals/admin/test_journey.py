"""The combined steps between a new draft and its approval."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import submit
from governance.core.redaction import actions as redaction_actions
from governance.documents.actions import editions, implications
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Decision, Edition, Meeting, Post, Submission, Withholding
from governance.states import EditionState, MeetingState
from tests.factories.governance import council_officer, recent_start_time
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db

RECOMMENDATION = "That the strategy be approved and reviewed after a year."


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    return {"cast": cast, "edition": approval_rounds.draft(cast)}


@pytest.fixture
def submission(cast, edition):
    return submit.submit_edition(edition=edition, route=cast.route, recommendation=RECOMMENDATION, by=cast.lead)


@pytest.fixture
def item(cast, submission):
    """An item at a meeting that has started but is not marked as held."""
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=recent_start_time(), in_the_past=True, by=cast.clerk)
    return agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)


def url(name, *args):
    return reverse(f"governance_admin:{name}", args=args)


def decision_data(item, present):
    data = {"with-attendance": "yes", "record": "yes", f"item-{item.pk}-interest-new-left_room": "on"}
    for member in item.meeting.body.memberships.all():
        data |= {f"member-{member.pk}-state": "present" if member in present else "absent"}
        data |= {f"member-{member.pk}-mode": "in_room"}
    decision = {"outcome": "approved", "wording": "That it be approved.", "shortfall_reason": "Sent by email."}
    return data | {f"item-{item.pk}-{name}": value for name, value in decision.items()}


def test_the_submit_form_saves_the_recommendation(cast, lead, edition):
    kind = implications.add_implication_type(body=cast.wellbeing, name="Finance", by=cast.clerk)
    assert kind.name in lead.get(url("edition", edition.pk)).text

    lead.post(url("edition-submit", edition.pk), {"route": cast.route.pk, "recommendation": RECOMMENDATION})

    assert Submission.objects.get().recommendation == RECOMMENDATION


def test_the_recommendation_follows_the_draft_to_the_next_board(cast, edition, submission):
    approval_rounds.decide(cast, edition)

    assert Submission.objects.get(body=cast.wellbeing).recommendation == RECOMMENDATION


def test_scheduling_from_a_draft_keeps_its_board_and_adds_it_to_the_agenda(cast, clerk, submission):
    address = f"{url('meeting-new')}?submission={submission.pk}"
    assert address in clerk.get(reverse("wagtailadmin_home")).text
    assert list(clerk.get(address).context["form"].fields["body"].queryset) == [cast.board]
    day = timezone.localdate() + timedelta(weeks=3)

    response = clerk.post(address, {"body": cast.board.pk, "day": day, "begins": "14:00"}, follow=True)

    item = Meeting.objects.get().agenda.get()
    assert (item.submission, item.recommendation) == (submission, RECOMMENDATION)
    assert response.context["main_action"].url == url("act", "meeting", item.meeting_id, "publish")


@pytest.mark.parametrize(("days", "reason"), [(21, ""), (2, "The grant ends.")])
def test_a_draft_can_join_a_published_agenda(cast, clerk, submission, days, reason):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=days), by=cast.clerk)
    agenda.list_item(meeting=meeting, title="Fares", by=cast.clerk)
    papers.publish_papers(meeting=meeting, short_notice_reason=reason, by=cast.clerk)

    page = clerk.get(f"{url('meeting-new')}?submission={submission.pk}")
    clerk.post(page.context["existing"].url, {"meeting": meeting.pk, "urgent_reason": reason})

    assert "(agenda published)" in page.text
    assert ("urgent_reason" in page.text) == bool(reason)
    assert meeting.agenda.get(submission=submission).urgent_reason == reason


def test_no_meeting_is_scheduled_for_a_draft_that_is_already_on_an_agenda(cast, clerk, item):
    data = {"body": cast.board.pk, "day": timezone.localdate() + timedelta(weeks=3), "begins": "14:00"}

    clerk.post(f"{url('meeting-new')}?submission={item.submission_id}", data)

    assert Meeting.objects.get() == item.meeting


def test_one_save_records_attendance_and_the_decision(cast, clerk, item):
    members = officers.with_quorum(cast.board)

    clerk.post(url("item", item.pk), decision_data(item, present=members))

    assert Meeting.objects.get().state == MeetingState.HELD
    assert len(Decision.records.get().counted) == len(members)


def test_an_inquorate_save_keeps_the_attendance_but_records_no_decision(cast, clerk, item):
    members = officers.with_quorum(cast.board)

    response = clerk.post(url("item", item.pk), decision_data(item, present=members[:1]))

    assert not Decision.records.exists()
    assert Meeting.objects.get().state == MeetingState.SCHEDULED
    assert item.meeting.attendance.filter(state="present").count() == 1
    assert "That it be approved." in response.text


def test_the_chairs_task_opens_a_page_that_confirms_only_when_posted(cast, edition, submission):
    decision = approval_rounds.decide(cast, edition, confirmed=False)
    chair, address = officers.signed_in(cast.chair), url("decision-confirm", decision.pk)

    assert address in chair.get(reverse("wagtailadmin_home")).text
    assert decision.wording in chair.get(address).text
    assert not Decision.records.confirmed_or_imported().exists()
    chair.post(address, {"confirm": decision.pk})
    assert Decision.records.confirmed_or_imported().get() == decision


def test_a_draft_warns_when_another_edition_is_awaiting_approval(cast, lead, edition):
    other = approval_rounds.draft(cast, slug="2030")
    warning = f"“{edition}”, is already awaiting approval"
    assert warning not in lead.get(url("edition", other.pk)).text

    approval_rounds.submit(cast, edition)

    assert warning in lead.get(url("edition", other.pk)).text


@pytest.mark.parametrize("copy_current", [True, False])
def test_a_new_edition_can_start_from_the_current_text(cast, lead, edition, copy_current):
    approval_rounds.adopt(cast, edition)
    data = {"document": edition.document_id, "title": "Strategy 2030", "period": "2030", "copy_current": copy_current}

    lead.post(url("edition-new"), data)

    page = Edition.objects.get(slug="2030").page.specific.get_latest_revision_as_object()
    assert page.title == "Strategy 2030"
    assert ("Every child is heard." in page.readable_html()) is copy_current


def test_redacted_text_is_not_copied_into_a_new_edition(cast, edition):
    approval_rounds.adopt(cast, edition)
    officer = council_officer(Post.MONITORING_OFFICER)
    redaction_actions.withhold(subject=edition.pins.get(), ground=Withholding.Ground.PERSONAL, by=officer)

    assert editions.current_text(edition.document) is None


def test_a_new_document_with_a_period_opens_its_first_draft(cast, lead):
    data = {"title": "Inclusion strategy", "kind": "strategy", "overseen_by": cast.board.pk, "period": "2030"}

    response = lead.post(url("edition-new"), data)

    draft = Edition.objects.get(document__slug="inclusion-strategy")
    assert draft.state == EditionState.DRAFTING
    assert response.url == reverse("wagtailadmin_pages:edit", args=[draft.page_id])
