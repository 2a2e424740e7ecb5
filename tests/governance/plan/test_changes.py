"""Amendments and revised editions of an approved plan."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.launch.demo.dates import as_of
from governance.approvals.actions.submit import submit_edition
from governance.audit import integrity
from governance.core.redaction.actions import withhold
from governance.documents import approval_status
from governance.exceptions import ActionError
from governance.indicators.actions import save_indicator
from governance.meetings import papers
from governance.meetings.actions import agenda, schedule
from governance.meetings.actions.papers import publish_papers
from governance.models import Indicator, Post
from governance.models.submissions import Access
from governance.plan import measures, selectors
from governance.plan.actions import amendments, content, progress, years
from governance.plan.public.blocks import PlanPriorityBlock
from governance.reports import sections
from governance.rules.types import Privacy
from signpost.dates import format_date
from tests.errors import raises_code
from tests.factories.governance import council_officer
from tests.governance.support import approval_rounds


@pytest.fixture(scope="module")
def module_data(approved_plan_data):
    return approved_plan_data


@pytest.fixture
def why(cast):
    return {"reason": "The board asked for it.", "by": cast.lead}


def add(plan, why, title="Travel training"):
    return amendments.add_action(priority=plan.priority, title=title, due_on=plan.year.ends_on, **why).action


def days_in(plan, days):
    return plan.year.starts_on + timedelta(days=days)


def current():
    return selectors.priorities_with_progress(selectors.current_year())[0]


def test_amendments_leave_the_approved_snapshot_intact(plan, why):
    add(plan, why)
    for days in (10, 20):
        amendments.reschedule_action(action=plan.action, due_on=days_in(plan, days), **why)
    dropped = amendments.withdraw_action(action=add(plan, why, "Open a café"), **why).action

    moved, added = current().actions

    assert (moved.action.due_on, moved.due_on) == (plan.year.ends_on, days_in(plan, 20))
    assert (added.is_added, added.action.reference) == (True, "1.2")
    assert [each.action for each in current().withdrawn] == [dropped]
    assert not integrity.verify().problems


def test_an_earlier_date_does_not_show_a_later_amendment(plan, why):
    with as_of(timezone.now() + timedelta(days=2)):
        add(plan, why)
        amendments.withdraw_action(action=plan.action, **why)

    assert [each.action for each in current().actions] == [plan.action]


def test_an_amendment_needs_the_lead_a_reason_and_a_new_date_within_the_plan(cast, plan, why):
    for code, values in {
        "not_lead_officer": {"by": cast.clerk},
        "invalid_field": {"reason": " "},
        "due_date_unchanged": {"due_on": plan.action.due_on},
        "due_date_outside_year": {"due_on": days_in(plan, 400)},
    }.items():
        with raises_code(ActionError, code):
            amendments.reschedule_action(action=plan.action, **why | {"due_on": days_in(plan, 1)} | values)


def test_a_withdrawn_action_leaves_its_owners_list_until_it_is_reinstated(plan, why):
    amendments.withdraw_action(action=plan.action, **why)
    assert selectors.actions_owned_by(plan.owner) == []
    with raises_code(ActionError, "action_withdrawn"):
        amendments.reschedule_action(action=plan.action, due_on=days_in(plan, 1), **why)

    amendments.reinstate_action(action=plan.action, **why)

    assert len(selectors.actions_owned_by(plan.owner)) == 1


def test_a_revised_edition_takes_over_on_approval_and_keeps_progress_and_links(cast, client, plan, why):
    progress.add_update(action=plan.action, status="amber", text="Four employers so far.", by=cast.lead)
    revised = years.start_revision(year=plan.year, **why)
    content.edit_item(item=revised.priorities.get(), changes={"title": "Work and independence"}, by=cast.lead)
    url = plan.priority.get_absolute_url()
    assert "Work and independence" not in client.get(url).text
    with raises_code(ActionError, "revision_exists"):
        years.start_revision(year=plan.year, **why)

    approval_rounds.adopt(cast, revised.edition)

    assert all(text in client.get(url).text for text in ("Work and independence", "Four employers so far."))
    assert selectors.public_actions([plan.action.pk])[plan.action.pk].priority.year == revised
    assert "Work and independence" in PlanPriorityBlock().snapshot_value({"priority": plan.priority.pk})["title"]
    assert not integrity.verify().problems
    with raises_code(ActionError, "plan_not_in_force"):
        add(plan, why)


def test_a_revised_edition_puts_earlier_amendments_to_the_boards(cast, plan, why):
    amendments.reschedule_action(action=add(plan, why), due_on=days_in(plan, 9), **why)
    amendments.withdraw_action(action=plan.action, **why)

    edition = approval_rounds.adopt(cast, years.start_revision(year=plan.year, **why).edition)

    html = approval_status.adopted_pin(edition).html
    assert "Due 10 September" in html
    assert plan.action.title not in html
    assert [(each.is_added, each.is_rescheduled) for each in current().actions] == [(False, False)]
    assert len(selectors.amendments_in([current()])) == 3


def test_amendments_made_while_a_revision_is_drafted_carry_over(cast, plan, why):
    second = add(plan, why)
    revised = years.start_revision(year=plan.year, **why)
    add(plan, why, "Open a café")
    for action in (plan.action, second):
        amendments.reschedule_action(action=action, due_on=days_in(plan, 5), **why)
    _, copied, added = revised.priorities.get().actions.all()
    content.edit_item(item=copied, changes={"due_on": days_in(plan, 50)}, by=cast.lead)
    with raises_code(ActionError, "not_in_edition"):
        content.edit_item(item=added, changes={"title": "Unseen by any board"}, by=cast.lead)
    with raises_code(ActionError, "withdraw_instead"):
        content.remove_item(item=copied, by=cast.lead)

    approval_rounds.adopt(cast, revised.edition)

    assert [(each.due_on, each.is_added) for each in current().actions] == [
        (days_in(plan, 5), False),
        (days_in(plan, 50), False),
        (plan.year.ends_on, True),
    ]


def test_an_added_action_is_not_late_with_its_first_update(plan, why):
    with as_of(timezone.now() + timedelta(days=100)):
        assert not selectors.action_progress(add(plan, why)).is_update_due


def test_a_priority_with_a_complete_action_has_started(cast, plan, why):
    for action, status in ((plan.action, "complete"), (add(plan, why), "not_started")):
        progress.add_update(action=action, status=status, text="As planned.", by=cast.lead)

    assert current().status == "green"


@pytest.mark.parametrize("version", [0, 1])
def test_redacting_an_action_reaches_every_edition(cast, client, plan, why, version):
    revised = approval_rounds.adopt(cast, years.start_revision(year=plan.year, **why).edition)
    subject = plan.action.versions()[version]

    withhold(subject=subject, part="", ground="personal", by=council_officer(Post.MONITORING_OFFICER))

    for page in (plan.priority, plan.year.edition, revised):
        text = client.get(page.get_absolute_url()).text
        assert (plan.priority.title in text, plan.action.title in text) == (True, False)


def reword(plan, why):
    revised = years.start_revision(year=plan.year, **why)
    content.edit_item(item=plan.action.versions().last(), changes={"title": "Keep supported internships"}, by=why["by"])
    return revised.edition


def publish_paper(cast, edition):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    agenda.list_item(meeting=meeting, submission=approval_rounds.submit(cast, edition), by=cast.clerk)
    publish_papers(meeting=meeting, by=cast.clerk)
    return meeting.papers.get()


@pytest.mark.parametrize("page", ["paper", "plan"])
def test_a_rewording_is_shown_until_the_old_wording_is_redacted(cast, client, plan, why, page):
    edition, url = reword(plan, why), "/plan/"
    if page == "paper":
        url = reverse("governance:paper", args=[publish_paper(cast, edition).meeting_id, 1])
    else:
        approval_rounds.adopt(cast, edition)
    assert "<del>Grow</del> <ins>Keep</ins>" in client.get(url).text

    withhold(subject=plan.action, ground="personal", by=council_officer(Post.MONITORING_OFFICER))

    assert "Grow" not in client.get(url).text


def test_a_paper_is_not_compared_with_an_exempt_edition(cast, plan, why):
    exempt = reword(plan, why)
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It would harm a tender.")
    submit_edition(edition=exempt, route=cast.route, privacy=privacy, public_title="A plan", by=cast.lead)
    approval_rounds.decide(cast, exempt, public_wording="Approved.")
    approval_rounds.decide(cast, exempt, public_wording="Approved.")

    paper = publish_paper(cast, years.start_revision(year=exempt.plan_year, **why).edition)

    assert papers.difference(paper).before.edition == plan.year.edition


@pytest.mark.release
def test_a_revised_target_is_shown_beside_the_first_one(cast, client, plan, why):
    waits = save_indicator(indicator=Indicator(title="Waits", slug="waits", unit="number"), by=cast.lead)
    first = years.start_revision(year=plan.year, **why)
    content.add_measure(priority=first.priorities.get(), indicator=waits, baseline=70, target=18, by=cast.lead)
    approval_rounds.adopt(cast, first.edition)
    eased = years.start_revision(year=first, **why)
    [unchanged] = measures.for_priority(eased.priorities.get())
    assert not unchanged.is_revised

    content.edit_item(item=unchanged.measure, changes={"target": 30}, by=cast.lead)
    approval_rounds.adopt(cast, eased.edition)

    assert "targets revised" in client.get("/plan/").text
    for page in (plan.priority, eased.edition):
        assert "first approved as 18 by 31 August" in client.get(page.get_absolute_url()).text
    waits.is_public = False
    save_indicator(indicator=waits, by=cast.lead)
    assert "first approved as" not in client.get(eased.edition.get_absolute_url()).text


def correct(plan, why, **values):
    defaults = {"title": "Offer internships", "is_meaning_unchanged": True}
    return amendments.correct_item(item=plan.action, **(defaults | why | values))


def test_a_corrected_action_has_a_note_and_leaves_the_snapshot_alone(client, plan, why):
    correct(plan, why, title="Offer internship")
    correct(plan, why)

    note = f"Corrected on {format_date(timezone.localdate())}"
    page = client.get(plan.priority.get_absolute_url()).text
    assert "Offer internships" in page
    assert note in page
    assert sections.action_name(current().actions[0]) == f"1.1 Offer internships ({note})"
    assert plan.action.title in client.get(plan.year.edition.get_absolute_url()).text
    report = integrity.verify()
    assert (report.problems, report.differences) == ((), ())


def test_a_correction_needs_the_lead_to_confirm_the_meaning(cast, plan, why):
    with raises_code(ActionError, "meaning_not_confirmed"):
        correct(plan, why, is_meaning_unchanged=False)
    with raises_code(ActionError, "not_lead_officer"):
        correct(plan, why, by=cast.clerk)


def test_a_correction_reaches_a_revision_unless_it_was_reworded(cast, plan, why):
    copy = years.start_revision(year=plan.year, **why).priorities.get().actions.get()
    content.edit_item(item=copy, changes={"description": "Reworded."}, by=cast.lead)

    correct(plan, why, description="Corrected.")

    copy.refresh_from_db()
    assert (copy.title, copy.description) == ("Offer internships", "Reworded.")


@pytest.mark.parametrize("noun", ["priority", "milestone"])
def test_a_priority_or_milestone_is_corrected_like_an_action(noun, client, plan, why):
    item = getattr(plan, noun)
    years.start_revision(year=plan.year, **why)

    for title in ("Redy for work", "Ready for work"):
        amendments.correct_item(item=item, title=title, is_meaning_unchanged=True, **why)

    page = client.get(plan.priority.get_absolute_url()).text
    assert "Ready for work" in page
    assert f"Corrected on {format_date(timezone.localdate())}" in page
    assert [each.title for each in item.versions()] == ["Ready for work"] * 2
    assert item.title in client.get(plan.year.edition.get_absolute_url()).text
    report = integrity.verify()
    assert (report.problems, report.differences) == ((), ())
