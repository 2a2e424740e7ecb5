"""Public pages for editions that are not yet in force, and for unconfirmed or imported decisions."""

from datetime import date, timedelta

import pytest
from bs4 import BeautifulSoup
from django.utils import timezone

from governance.approvals.actions import historic
from governance.core.ledger import chain
from governance.decisions.actions import confirm
from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.documents.actions import editions
from governance.meetings.actions import agenda, private_session, schedule, status
from governance.models import Access, Decision, Edition, Pin
from governance.states import EditionState, Outcome
from tests.factories.governance import recent_start_time, record_decision
from tests.governance.support.approval_rounds import BY, adopt, boards, decide, document, draft, submit
from tests.governance.support.public_pages import text_at
from tests.wording import IN_DEVELOPMENT

pytestmark = pytest.mark.django_db

HISTORY_URL = "/strategies/send-strategy/versions-and-approval/"
TEXT = "Every child is heard."


def test_a_draft_has_no_public_page_and_no_title(client, cast):
    draft(cast, TEXT)

    assert client.get("/strategies/send-strategy/2026/").status_code == 404
    assert client.get("/strategies/send-strategy/").status_code == 404
    assert "Strategy 2026" not in text_at(client, "/strategies/")


def test_submitted_edition_is_in_the_history_and_has_no_address_of_its_own(client, cast):
    edition = draft(cast, TEXT)
    submit(cast, edition)
    decide(cast, edition)

    text = text_at(client, HISTORY_URL)

    assert "Awaiting approval: Strategy 2026" in text
    assert "Health and Wellbeing Board" in text
    assert TEXT not in text
    assert client.get("/strategies/send-strategy/2026/").status_code == 404


def test_adopted_edition_becomes_public_on_effective_date_without_job(client):
    cast = boards(effective_after_days=10)
    edition = adopt(cast, draft(cast, TEXT))

    assert edition.state == EditionState.ADOPTED
    assert client.get("/strategies/send-strategy/2026/").status_code == 404
    assert "Approved, not yet in force: Strategy 2026" in text_at(client, HISTORY_URL)
    assert "Approved, not yet in force." in text_at(client, "/strategies/send-strategy/")

    later = timezone.localdate() + timedelta(days=10)
    assert approval_status.public_pin(edition, later) == Pin.objects.get()
    assert document_selectors.get_document_overview(edition.document, later).in_force == edition


def test_a_referred_back_draft_stays_listed_with_the_decision(client, cast):
    edition = draft(cast, TEXT)
    submit(cast, edition)
    referral = decide(cast, edition, Outcome.REFERRED_BACK)

    for url in ("/strategies/", HISTORY_URL):
        html = client.get(url).text
        assert f"{IN_DEVELOPMENT}: Strategy 2026" in html
        assert "Stopped" not in html
        assert f'href="{referral.get_absolute_url()}"' in html


def test_a_rejected_draft_has_stopped(client, cast):
    edition = draft(cast, TEXT)
    submit(cast, edition)
    rejection = decide(cast, edition, Outcome.REJECTED)

    assert "Stopped" in client.get(rejection.get_absolute_url()).text


def test_index_starts_with_the_strategy_and_shows_its_progress(client, cast):
    submit(cast, draft(cast, TEXT))
    plan = editions.create_document(title="Action plan", slug="plan", kind="action_plan", overseen_by=cast.board, by=BY)
    historic.import_edition(
        document=plan, slug="2020", title="Plan 2020", state=EditionState.IN_FORCE, source="A paper", by=BY
    )

    text = text_at(client, "/strategies/")

    in_order = ["Awaiting approval: Strategy 2026", "Next stage", "Health and Wellbeing Board", "Plan 2020"]
    assert sorted(in_order, key=text.index) == in_order


def test_an_edition_named_after_its_document_does_not_repeat_the_title(client, cast):
    plan = editions.create_document(title="Our year", slug="plan", kind="action_plan", overseen_by=cast.board, by=BY)
    edition = historic.import_edition(
        document=plan, slug="2020", title="Our year", state=EditionState.IN_FORCE, source="A paper", by=BY
    )

    main = BeautifulSoup(client.get(edition.get_absolute_url()).text, "html.parser").main

    assert list(main.stripped_strings)[:2] == ["Action plan", "Our year"]


def test_an_edition_without_text_says_so(client, cast):
    strategy = editions.create_document(
        title="SEND Strategy", slug="send-strategy", kind="strategy", overseen_by=cast.board, by=BY
    )
    historic.import_edition(
        document=strategy,
        slug="2019-to-2022",
        title="SEND Strategy 2019 to 2022",
        state=EditionState.IN_FORCE,
        source="A paper of 13 March 2025",
        period="2019 to 2022",
        period_ends=date(2022, 12, 31),
        by=BY,
    )

    text = text_at(client, "/strategies/send-strategy/2019-to-2022/")

    assert "We do not have a copy of this document" in text
    assert "This was due to end on 31 December 2022. It applies until a new version is approved." in text
    assert "A paper of 13 March 2025" in text


def test_a_file_of_a_draft_is_not_served(client, cast):
    edition = draft(cast, TEXT, attachment=document())
    submit(cast, edition)
    file = Pin.objects.get().files.get()

    assert client.get(f"/strategies/send-strategy/2026/files/{file.sha256}/{file.name}").status_code == 404


def test_a_decision_is_a_draft_until_it_is_confirmed(client, cast):
    edition = draft(cast, TEXT)
    submit(cast, edition)
    decision = decide(cast, edition, confirmed=False)

    assert text_at(client, f"/decisions/{decision.pk}/").count("Draft, not yet confirmed") == 1
    assert "Draft, not yet confirmed" in text_at(client, "/decisions/")


def test_an_imported_decision_says_that_its_text_is_not_held(client, cast):
    self_evaluation = editions.create_document(
        title="Self-evaluation", slug="sef", kind="sef", overseen_by=cast.board, by=BY
    )
    edition = historic.import_edition(
        document=self_evaluation,
        slug="2023-24",
        title="Self-evaluation 2023/24",
        state=EditionState.IN_FORCE,
        source="A paper of 13 March 2025",
        by=BY,
    )
    decision = historic.record_imported_decision(
        edition=edition,
        body=cast.board,
        outcome=Outcome.APPROVED,
        date_stated="June 2024",
        source="A paper of 13 March 2025",
        by=BY,
    )

    assert "Document not available" in text_at(client, f"/decisions/{decision.pk}/text/")
    assert "June 2024" in text_at(client, f"/decisions/{decision.pk}/")
    summary = client.get("/decisions.json").json()["decisions"][0]
    assert (summary["text"], summary["meeting_date"]) == ("not held", "June 2024")
    assert "fingerprint" not in summary
    found = {
        year: client.get(f"/decisions.json?year={year}").json()["total"] for year in ("2024", "2023", "not-stated")
    }
    assert found == {"2024": 1, "2023": 0, "not-stated": 0}
    assert '<option value="2024"' in text_at(client, "/decisions/")


def test_exempt_decision_and_text_are_hidden(client, cast):
    edition = draft(cast, TEXT)
    submission = submit(cast, edition)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=recent_start_time(), in_the_past=True, by=cast.clerk)
    item = agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)
    ground = {"access": Access.NOT_FOR_PUBLICATION, "public_title": "A text", "closed_reason": "It names a child."}
    private_session.make_item_private(agenda_item=item, by=cast.clerk, **ground)
    status.hold_meeting(meeting=meeting, by=cast.clerk)
    decision = record_decision(
        agenda_item=item,
        outcome=Outcome.APPROVED,
        wording="Secret words.",
        public_wording="It was agreed.",
        decided_on=timezone.localdate(meeting.starts_at),
        by=cast.clerk,
    )
    confirm.confirm_decision(decision=decision, by=cast.chair)

    assert client.get(f"/decisions/{decision.pk}/text/").status_code == 404
    for url in (f"/decisions/{decision.pk}/", f"/decisions/{decision.pk}.json", "/decisions.json"):
        text = client.get(url).content.decode()
        assert "Secret words" not in text
        assert TEXT not in text
        assert edition.title not in text
    assert client.get("/decisions.json").json()["total"] == 0
    assert "Secret words" not in text_at(client, "/decisions/")


def test_an_invented_edition_is_marked(client, cast):
    edition = draft(cast, TEXT)
    edition.provenance = Edition.Provenance.INVENTED
    chain.save_with_entry(edition, action="edition.marked", by=BY)
    adopt(cast, edition)

    assert "Invented" in text_at(client, "/strategies/send-strategy/2026/")
    assert "Invented" in text_at(client, "/strategies/send-strategy/")
    assert "Invented" in text_at(client, f"/decisions/{Decision.records.first().pk}/")


def test_the_page_of_a_decision_is_there_before_its_edition_is_public(client, cast):
    edition = draft(cast, TEXT)
    submit(cast, edition)
    decide(cast, edition)

    for record in client.get("/decisions.json").json()["decisions"]:
        assert client.get(record["page_url"]).status_code == 200
