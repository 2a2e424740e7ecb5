"""Search finds only the governance text that the public may read, and follows each change."""

from datetime import timedelta

import pytest
from django.utils import timezone

from cms.integrations.document_search import build_priority_documents
from governance.coproduction.consultations.actions import circulations, consultations
from governance.core.redaction.actions import lift, withhold
from governance.documents.actions.editions import amend_document
from governance.models import Post, Withholding
from governance.plan.actions import amendments, content, strategy
from search.indexing import actions as indexing_actions
from tests.factories import governance as making
from tests.governance.support import approval_rounds as rounds
from tests.governance.support import plans


@pytest.fixture
def cast(db, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    return rounds.boards()


@pytest.fixture
def edition(cast):
    return rounds.draft(cast, "Sam Quillfeather gets a trampoline.")


@pytest.fixture
def consultation(cast, edition):
    today = timezone.localdate()
    return consultations.create_consultation(
        edition=edition, title="Playgrounds", introduction="Tell us.", opens_on=today, closes_on=today, by=cast.lead
    )


def find(client, query):
    results = client.get("/local-offer/search.json", {"q": query}).json()["results"]
    return [each["url"] for each in results if each["kind"] != "decision"]


def redact(subject, part=""):
    officer = making.council_officer(Post.MONITORING_OFFICER)
    return withhold(subject=subject, part=part, ground=Withholding.Ground.PERSONAL, by=officer)


def test_a_strategy_is_found_only_once_every_board_has_approved_it(client, cast, edition):
    assert not find(client, "trampoline")
    rounds.submit(cast, edition)
    rounds.decide(cast, edition)
    assert not find(client, "trampoline")

    rounds.decide(cast, edition)

    assert find(client, "trampoline") == find(client, "strategy") == [edition.document.get_absolute_url()]


@pytest.mark.parametrize("query", ["send strategy", "the strategy for send", "belonging strategy"])
def test_a_strategy_comes_before_the_decisions_about_it(client, cast, query):
    edition = rounds.draft_titled(cast, "Belonging: a SEND strategy for families")
    page = rounds.page_of(edition)
    page.title = edition.title
    page.save_revision(user=cast.lead.user)
    amend_document(document=edition.document, title="SEND and AP strategy", overseen_by=cast.board, by=cast.lead)
    rounds.adopt(cast, edition)

    first, *others = client.get("/local-offer/search.json", {"q": query}).json()["results"]

    assert first["url"] == edition.document.get_absolute_url()
    assert "decision" in [other["kind"] for other in others]


def test_later_edits_and_drafts_are_not_indexed(client, cast, edition):
    page = rounds.page_of(rounds.adopt(cast, edition))
    type(page).objects.filter(pk=page.pk).update(summary="Zeppelin", live=True)
    rounds.submit(cast, rounds.draft(cast, "Zeppelin", slug="2030"))
    indexing_actions.rebuild()

    assert find(client, "trampoline")
    assert not find(client, "zeppelin")


def test_redacted_text_leaves_search_until_it_is_restored(client, cast, edition):
    rounds.adopt(cast, edition)
    assert find(client, "trampoline")

    redaction = redact(edition.pins.get())
    assert not find(client, "trampoline")
    assert b"quillfeather" not in client.get("/local-offer/search.json", {"q": "quillfeathre"}).content

    lift(withholding=redaction, reason="A mistake.", by=redaction.withheld_by)
    assert find(client, "trampoline")


def test_a_consultation_is_found_without_its_draft_until_it_closes(client, consultation, monkeypatch):
    assert find(client, "consultations") == find(client, "playgrounds") == [consultation.get_absolute_url()]
    assert not find(client, "trampoline")

    later = timezone.now() + timedelta(days=2)
    monkeypatch.setattr(timezone, "now", lambda: later)
    indexing_actions.sync()

    assert not find(client, "playgrounds")


def test_a_cancelled_consultation_leaves_search(client, cast, consultation):
    assert find(client, "playgrounds")
    consultations.cancel_consultation(consultation=consultation, reason="Too early.", by=cast.lead)

    assert not find(client, "playgrounds")


def test_a_redacted_title_leaves_search(client, consultation):
    assert find(client, "playgrounds")
    redact(consultation, "title")

    assert not find(client, "playgrounds")


def test_a_private_circulation_is_not_indexed(client, cast, edition):
    closes_on, reviewers = timezone.localdate() + timedelta(days=7), [circulations.Invitee("Forum")]
    circulations.circulate_draft(
        edition=edition, introduction="Playgrounds", closes_on=closes_on, reviewers=reviewers, by=cast.lead
    )

    assert not find(client, "playgrounds")


PLAN_QUESTION = "what is the council doing about supported internships"


def test_a_question_about_the_councils_work_finds_a_priority_once_it_is_approved(client, cast):
    plan = plans.draft_plan(cast)
    url = plan.priority.get_absolute_url()
    indexing_actions.rebuild()
    assert url not in find(client, PLAN_QUESTION)

    rounds.adopt(cast, plan.year.edition)

    assert find(client, PLAN_QUESTION)[0] == url
    assert url not in find(client, "supported internships")
    assert url not in find(client, "what is the council doing about potholes")


@pytest.mark.release
def test_the_main_plans_priority_is_offered(client, cast):
    annual = plans.draft_plan(cast)
    longer = plans.start_three_year_plan(cast)
    priority = content.add_priority(year=longer, title="Supported internships", by=cast.lead)
    rounds.adopt(cast, annual.year.edition)
    rounds.adopt(cast, longer.edition)
    question = "will there be more supported internships"
    assert find(client, question)[0] == annual.priority.get_absolute_url()

    strategy.link_plan(year=longer, strategy=None, sections={}, is_main=True, by=cast.lead)

    assert find(client, question)[0] == priority.get_absolute_url()


@pytest.mark.parametrize("change", ["withdrawn", "redacted"])
def test_an_action_that_leaves_the_public_plan_leaves_its_priority(client, cast, change):
    plan = plans.draft_plan(cast)
    rounds.adopt(cast, plan.year.edition)
    question = "what is the council doing to grow internships"
    assert "internships" in get_priority_text(plan.priority)
    assert find(client, question)

    if change == "withdrawn":
        amendments.withdraw_action(action=plan.action, reason="No funding.", by=cast.lead)
    else:
        redact(plan.action, "title")
    find(client, question)

    assert "internships" not in get_priority_text(plan.priority)
    assert not [each for each in indexing_actions.check() if each.source == "priority"]


def get_priority_text(priority):
    [document] = build_priority_documents([priority.pk])
    return document.body
