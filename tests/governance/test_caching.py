"""Public pages reuse what they read, until it changes."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from governance.core.redaction import actions as redaction_actions
from governance.core.redaction.permissions import OfficerRedactor
from governance.decisions.actions import confirm
from governance.decisions.public import decision_list
from governance.models import Decision, Post, Withholding
from governance.models.hiding.reader import as_officer
from governance.ui.public.cache import cache_as_public
from tests.factories import governance as making

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def count_governance_queries(client, url: str) -> int:
    with CaptureQueriesContext(connection) as queries:
        assert client.get(url).status_code == 200
    return sum('FROM "governance_' in query["sql"] for query in queries)


def record_standalone(send_board) -> Decision:
    return making.record(send_board, making.item(send_board))


def test_decision_page_takes_few_queries_after_another_decision(client, send_board, item):
    url, other_item = making.record(send_board, item).get_absolute_url(), making.item(send_board)
    client.get(url)

    making.record(send_board, other_item)

    assert count_governance_queries(client, url) <= 8


def test_decision_page_hides_text_withheld_after_it_was_cached(client, send_board, item):
    decision = making.record(send_board, item, wording="That Robin’s placement be funded.")
    assert "Robin" in client.get(decision.get_absolute_url()).text

    officer = making.council_officer(Post.MONITORING_OFFICER)
    redaction_actions.withhold(subject=decision, part="wording", ground=Withholding.Ground.PERSONAL, by=officer)

    assert "Robin" not in client.get(decision.get_absolute_url()).text


@pytest.mark.parametrize("is_standalone", [True, False])
def test_decision_page_shows_its_confirmation(client, send_board, item, is_standalone):
    decision = record_standalone(send_board) if is_standalone else making.record(send_board, item)
    assert "Draft, not yet confirmed" in client.get(decision.get_absolute_url()).text

    confirm.confirm_decision(decision=decision, by=send_board.chair)

    assert "Draft, not yet confirmed" not in client.get(decision.get_absolute_url()).text


def test_cached_record_changes_with_a_decision_on_a_document(send_board, item):
    count_settled = cache_as_public(lambda: Decision.records.confirmed_or_imported().count())
    decision = making.record(send_board, item)
    before = count_settled()

    confirm.confirm_decision(decision=decision, by=send_board.chair)

    assert count_settled() == before + 1


def test_cached_record_is_redacted_as_the_public_whoever_asks(send_board, item):
    decision = making.record(send_board, item, wording="That Robin’s placement be funded.")
    read_wording = cache_as_public(lambda: Decision.records.get(pk=decision.pk).wording)
    assert "Robin" in read_wording()

    officer = making.council_officer(Post.MONITORING_OFFICER)
    redaction_actions.withhold(subject=decision, part="wording", ground=Withholding.Ground.PERSONAL, by=officer)

    with as_officer(OfficerRedactor(send_board.clerk.user)):
        assert "Robin" in Decision.records.get(pk=decision.pk).wording
        assert "Robin" not in read_wording()


def test_the_menus_link_to_decisions_once_there_is_one(client, send_board, item):
    before = client.get("/contact/").text
    assert 'href="/bodies/"' in before
    assert 'href="/decisions/"' not in before

    making.record(send_board, item)

    assert 'href="/decisions/"' in client.get("/contact/").text


def test_register_reads_only_the_page_that_it_shows(client, send_board, item, monkeypatch):
    monkeypatch.setattr(decision_list, "PAGE_SIZE", 1)
    decisions = {making.record(send_board, item), record_standalone(send_board)}

    pages = [decision_list.build_page({"page": number}) for number in "12"]
    client.get("/contact/")  # caches the menus

    assert {decision for page in pages for decision in page.decisions} == decisions
    assert count_governance_queries(client, "/decisions/?page=2") == 1
