"""Search finds only the governance text that the public may read, and follows each change."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.consultations.actions import circulations, consultations
from governance.models import Post, Withholding
from governance.redaction.actions import lift, withhold
from search.indexing import actions as indexing_actions
from tests.factories import governance as making
from tests.governance.support import approval_rounds as rounds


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

    assert find(client, "trampoline") == find(client, "strategy") == [edition.get_absolute_url()]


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

    lift(withholding=redaction, why="A mistake.", by=redaction.withheld_by)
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
