import io
from datetime import date
from zipfile import ZipFile

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from django.utils import timezone

from governance.approvals import exports as cover_report
from governance.approvals.actions import adopt
from governance.audit import integrity
from governance.core.ledger import chain
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.indicators.actions import save_indicator
from governance.models import BoardReport, Measure, Outturn, Post, SubmittedUpdate
from governance.models.hiding.reader import as_the_public
from governance.overview.next_steps.approved import find_plan_step
from governance.plan import selectors
from governance.plan.actions import amendments, content, progress
from governance.plan.actions.years import start_revision
from governance.plan.outturn.actions import publish_outturn
from governance.plan.outturn.presenters import load_results
from governance.plan.outturn.selectors import draft_outturn
from governance.plan.rounds.actions.review import publish_updates
from governance.plan.rounds.actions.rounds import close_round
from governance.plan.rounds.selectors import get_open_round, list_owned
from governance.reports import briefing_note, highlight, inspection_pack
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import as_text
from tests.errors import raises_code
from tests.factories.governance import council_officer
from tests.governance.indicators.tables import load, row
from tests.governance.plan.outturn.support import on
from tests.governance.privacy.support import erase_row
from tests.governance.support import approval_rounds
from tests.governance.support.approval_rounds import BY
from tests.governance.support.todo import get_tasks

PAGE = "/plan/2023-24/outturn/"


@pytest.fixture(autouse=True)
def september():
    with on("2024-09-10"):
        yield


@pytest.fixture
def outturn(cast, plan, next_plan):
    adopt.bring_due_into_force(by=BY)
    return publish_outturn(year=plan.year, by=cast.lead)


def read(client, url=PAGE):
    response = client.get(url)
    assert response.status_code == 200
    return " ".join(BeautifulSoup(response.content, "html.parser").main.get_text(" ").split())


def write(cast, kind=briefing_note):
    today = timezone.localdate()
    return as_text(kind.build(BoardReport(body=cast.board, title="Progress", as_at=today), today))


def list_task_urls(cast, day):
    tasks = get_tasks(cast.lead, on=date.fromisoformat(day))
    return [task.url for task in tasks if task.url.endswith("/outturn/")]


def test_the_page_gives_each_outcome_and_measure(client, outturn):
    text = read(client)

    assert (
        "3 actions: 1 completed, 1 carried over and 1 dropped. The plan had 1 measure, which missed the target." in text
    )
    assert "Completed 1.1 Grow supported internships" in text
    assert "Carried over 1.2 Open a hub" in text
    assert "Dropped 1.3 Print a leaflet" in text
    assert "Start 20 Last figure 58 Target 60 Target missed" in text


def test_last_years_plan_agrees_with_its_outturn_and_the_next_plan(client, cast, plan, outturn):
    assert "1 action is late" in read(client, plan.year.get_absolute_url())
    assert read(client, plan.priority.get_absolute_url()).count("Print a leaflet Dropped") == 2  # and the timeline
    assert "1 dropped" in read(client, plan.year.get_absolute_url())
    assert selectors.action_progress(plan.unwanted, plan.year.ends_on).is_late

    progress.add_update(action=selectors.actions().get(pk=plan.copy.pk), status="complete", text="Open.", by=cast.lead)

    assert "No actions are late" in read(client, plan.year.get_absolute_url())
    assert "Completed in a later plan" in read(client, plan.priority.get_absolute_url())


def test_the_last_round_is_finished_after_the_new_plan_starts(client, lead, cast, plan, next_plan):
    adopt.bring_due_into_force(by=BY)
    link = f"{plan.round.links.get().get_private_url()}action-{plan.late.pk}/"
    client.post(link, {"status": "complete", "text": "It opened."}, headers={"Origin": "http://testserver"})
    [url] = list_task_urls(cast, "2024-09-10")

    assert lead.post(url).context["form"].has_error("leave_out", "required")
    assert client.get(PAGE).status_code == 404

    publish_updates(year=plan.year, update_ids=[SubmittedUpdate.objects.get().pk], by=cast.lead)
    assert "2 completed and 1 dropped" in read(lead, url)
    assert PAGE in lead.post(url, follow=True).text
    assert get_open_round(plan.year) is None
    assert list_task_urls(cast, "2024-09-10") == []
    assert list_owned(plan.owner) == []  # the old plan is closed, and the copy in the new one is already completed


def test_the_task_lasts_for_the_year_after_the_plan(cast, plan):
    days = ("2024-08-31", "2024-09-01", "2025-08-31", "2025-09-01")

    assert [len(list_task_urls(cast, day)) for day in days] == [0, 1, 1, 0]


def test_a_plan_with_no_priorities_needs_no_outturn(cast, plan, next_plan):
    adopt.bring_due_into_force(by=BY)
    assert "outturn" in write(cast)
    plan.priority.is_removed = True
    with chain.write_transaction():
        chain.save_with_entry(plan.priority, action="priority.removed", by=BY)

    assert list_task_urls(cast, "2024-09-10") == []
    assert "outturn" not in write(cast)


def test_an_annual_plan_needs_no_review_date(cast, next_plan):
    adopt.bring_due_into_force(by=BY)
    next_plan.edition.refresh_from_db()

    assert find_plan_step(next_plan.edition, timezone.localdate()).title == "No action is needed"


def test_the_boards_are_told_which_unfinished_actions_are_dropped(next_plan, plan):
    with as_the_public():
        text = as_text(cover_report.for_submission(next_plan.edition.passages.get().submissions.first()))

    assert "unfinished work from 2023/24:\n- 1.3 Print a leaflet" in text
    assert plan.late.title not in text
    assert plan.action.title not in text


def test_a_completed_original_is_named_before_submission(lead, plan):
    progress.add_update(action=plan.late, status="complete", text="It opened.", by=BY)

    page = read(lead, f"/admin/governance/editions/{plan.following.edition_id}/submit/")

    assert "Completed since being carried over: 1.1." in page


def test_a_completion_counts_in_one_year(plan, next_plan):
    progress.add_update(action=plan.late, status="complete", text="It opened.", by=BY)
    day = date(2025, 9, 1)

    assert draft_outturn(plan.year, day).outcomes[str(plan.late.pk)] == Outturn.Outcome.COMPLETED
    assert str(plan.copy.pk) not in draft_outturn(next_plan, day).outcomes


def test_only_the_lead_can_publish_and_only_for_a_public_plan_that_has_ended(cast, plan):
    with raises_code(ActionError, "not_lead_officer"):
        publish_outturn(year=plan.year, by=cast.clerk)
    with on("2024-08-31"), raises_code(ActionError, "plan_not_ended"):
        publish_outturn(year=plan.year, by=cast.lead)
    with on("2025-09-01"), raises_code(ActionError, "plan_not_public"):
        publish_outturn(year=plan.following, by=cast.lead)


def test_it_changes_only_by_a_correction(client, lead, cast, plan, outturn):
    before = read(client)
    progress.add_update(action=plan.late, status="complete", text="It opened.", by=BY)
    amendments.withdraw_action(action=plan.unwanted, reason="No money.", by=cast.lead)
    load(row(2024, 61, identifier="August"), slug="interns")
    assert read(client) == before

    with raises_code(ActionError, "reason_required"):
        publish_outturn(year=plan.year, by=cast.lead)
    lead.post(reverse("rounds_admin:outturn", args=[plan.year.pk]), {"reason": "Published too soon."})

    after = read(client)
    assert "2 completed and 1 dropped. The plan had 1 measure, which met the target." in after
    assert "Corrected on 10 September 2024" in after
    assert "It was withdrawn on 10 September 2024. No money." in after


def test_an_update_that_it_covers_cannot_be_removed(cast, plan):
    close_round(round=plan.round, by=cast.lead)
    update = progress.add_update(action=plan.late, status="amber", text="A new lease.", by=BY)
    publish_outturn(year=plan.year, by=cast.lead)

    with raises_code(ActionError, "in_outturn"):
        progress.remove_update(update=update, by=cast.lead)


def test_a_draft_plan_carries_and_drops_nothing(client, cast, plan):
    publish_outturn(year=plan.year, by=cast.lead)

    for text in (read(client), write(cast)):
        assert "1 completed and 2 not finished" in text
        assert "2024/25" not in text


def test_an_action_added_after_the_next_plan_was_chosen_is_not_called_dropped(cast, plan, next_plan):
    with on("2024-08-06"):
        amendments.add_action(
            priority=plan.priority, title="Run a club", due_on=plan.year.ends_on, reason="A grant.", by=cast.lead
        )
    added = selectors.actions().get(title="Run a club")

    assert publish_outturn(year=plan.year, by=cast.lead).outcomes[str(added.pk)] == Outturn.Outcome.UNFINISHED


def test_an_action_that_was_withdrawn_because_it_moved_is_carried_over(cast, plan, next_plan):
    with on("2024-08-06"):
        amendments.withdraw_action(action=plan.late, reason="It is in the next plan.", by=cast.lead)

    assert draft_outturn(plan.year, timezone.localdate()).outcomes[str(plan.late.pk)] == Outturn.Outcome.CARRIED
    assert not selectors.action_progress(plan.late).is_late


def test_a_revision_does_not_hide_a_promise(client, cast, plan):
    with on("2024-07-02"):
        revised = start_revision(year=plan.year, reason="Less money.", by=cast.lead)
        content.remove_item(item=revised.priorities.get(), by=cast.lead)
        priority = content.add_priority(year=revised, title="Travel", by=cast.lead)
        content.add_action(priority=priority, title="Train travellers", due_on=revised.ends_on, by=cast.lead)
        approval_rounds.adopt(cast, revised.edition)
    publish_outturn(year=plan.year, by=cast.lead)

    assert "4 actions: 1 completed, 2 dropped and 1 not finished" in read(client)


def test_redaction_erasure_and_a_private_indicator_reach_it(client, cast, plan, outturn):
    monitoring, protection = map(council_officer, (Post.MONITORING_OFFICER, Post.DATA_PROTECTION_OFFICER))
    assert "The lease" in read(client)

    withhold(subject=plan.update, ground="personal", by=monitoring)
    assert "The lease" not in read(client) + write(cast)

    erase_row(plan.update, monitoring, protection)
    plan.indicator.is_public = False
    save_indicator(indicator=plan.indicator, by=BY)
    text = read(client)
    assert "The lease" not in text
    assert "Interns" not in text
    assert integrity.verify().problems == ()


def test_the_note_says_what_was_promised_delivered_and_is_still_late(cast, plan, outturn):
    text = write(cast)

    assert "published on 10 September 2024. The plan had 3 actions: 1 completed, 1 carried over and 1 dropped." in text
    assert "1.1 Grow supported internships: 31 August 2024, Completed" in text
    assert "still late:\n- Action 1.2 Open a hub, first due 19 December 2023. It is now action 1.1" in text
    for report in (text, write(cast, highlight)):
        assert "Carried over from 2023/24, first due 19 December 2023" in report
        assert "Retained from 2023/24" in report

    progress.add_update(action=plan.copy, status="complete", text="It opened.", by=BY)
    assert "None of its actions is still late." in write(cast)


def test_a_note_dated_before_the_outturn_is_provisional(cast, outturn):
    with on("2024-09-03"):
        assert "has not been published, so these results are provisional. The plan had 3 actions" in write(cast)


def test_the_inspection_pack_has_it_beside_the_current_plan(outturn):
    file = io.BytesIO()
    inspection_pack.write(file, timezone.localdate(), Letterhead(""))

    with ZipFile(file) as pack:
        assert b"1 completed, 1 carried over and 1 dropped" in pack.read("index.html")
        assert b"Print a leaflet" in pack.read("outturn.html")
        assert b"Action plan 2024/25" in pack.read("plan.html")


@pytest.fixture
def placements(plan):
    """A second measure, whose last month has no figure."""
    indicator, _ = load(row(2024, 229, identifier="June"), slug="placements", frequency="monthly")
    measure = Measure(priority=plan.priority, indicator=indicator, baseline=210, target=202, direction="lower")
    with chain.write_transaction():
        chain.save_with_entry(measure, action="measure.created", by=BY)


def test_a_result_is_provisional_until_the_final_figure_is_published_as_a_correction(
    client, lead, cast, placements, outturn
):
    before = read(client)
    assert "2 measures: 1 missed the target and 1 provisionally missed the target" in before
    assert "Target missed (provisional) The figure for June 2024 is 229" in before
    assert "2 not on target (1 provisional result)" in read(client, "/plan/2023-24/")
    load(row(2024, 220, identifier="July"), slug="placements")
    assert list_task_urls(cast, "2024-09-10") == []

    load(row(2024, 200, identifier="August"), slug="placements")
    [url] = list_task_urls(cast, "2024-09-10")
    assert read(client) == before
    lead.post(url, {"reason": lead.get(url).context["form"]["reason"].value()})

    assert "2 measures: 1 met the target and 1 missed the target" in read(client)
    assert list_task_urls(cast, "2024-09-10") == []


def test_an_outturn_from_an_earlier_release_keeps_its_results(plan, placements):
    outturn = draft_outturn(plan.year, timezone.localdate())
    del outturn.figures["rules"]

    assert "1 missed the target and 1 had no final result" in load_results(outturn).measure_totals
