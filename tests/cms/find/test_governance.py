"""Searching governance records, and never finding what the user may not read."""

import pytest

from cms.accounts.groups import ROLES
from cms.models import StrategiesPage, StrategyPage, User
from governance.core.ledger import chain
from governance.core.redaction.actions import withhold
from governance.documents.actions import editions
from governance.meetings.actions import action_items, papers, private_session, status
from governance.meetings.minutes.actions.minutes import confirm_minutes
from governance.meetings.minutes.actions.notes import write_notes
from governance.models import Access, AgendaItem, Document, LegalKind, Minutes, Person, Post, Seat, Withholding
from tests.cms.find.support import add_role, assert_results_open, create_user, find
from tests.factories import governance as making
from tests.governance.support import approval_rounds, plans

pytestmark = pytest.mark.django_db

OPEN = "Bluebell"
# A search for this finds any of the three words below.
ANY_HIDDEN = "Fox"
EXEMPT = "Foxtail"
PRIVATE = "Foxglove"
REDACTED = "Foxberry"
HIDDEN = (EXEMPT, PRIVATE, REDACTED)
RECORDS = {"strategies", "items", "papers", "decisions", "actions"}


def create_business(board, word, **privacy):
    """Take a draft through a meeting, with `word` in every record. Return the records."""
    names = {"title": f"{word} members scheme", "slug": word.lower()}
    page = StrategyPage(**names, live=False, summary=f"What {word} asks of us.", body="<p>Every child is heard.</p>")
    StrategiesPage.objects.get().add_child(instance=page).save_revision(user=board.lead.user)
    document = editions.create_document(**names, kind=Document.Kind.STRATEGY, overseen_by=board.body, by=making.BY)
    edition = editions.create_edition(**names, document=document, page=page, by=board.lead)
    item = making.item(board, making.submit(edition, making.route(board), board), held=False)
    item.title = f"{word} report"
    chain.save_with_entry(item, action="item.changed", by=making.BY)
    if privacy:
        private_session.make_item_private(
            agenda_item=item, public_title="A contract", closed_reason="It is commercial.", by=board.clerk, **privacy
        )
    papers.publish_papers(meeting=item.meeting, short_notice_reason="Urgent.", by=board.clerk)
    status.hold_meeting(meeting=item.meeting, by=board.clerk)
    item = AgendaItem.objects.get(pk=item.pk)
    making.attend(item, board.clerk, *board.members)
    decision = making.settle(board, making.record(board, item, wording=f"To share personal files with {word} members."))
    action = action_items.assign_action(agenda_item=item, text=f"Ring {word}", owner_title="Head", by=board.clerk)
    if not privacy:
        making.minutes(board, item.meeting, f"A lively debate.\n{decision.wording}")
    return [item, document, edition, decision, action, *item.papers.all()]


@pytest.fixture(scope="module")
def boards(module_db):
    boards = {
        OPEN: making.board("Schools Forum"),
        EXEMPT: making.board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE),
        PRIVATE: making.board("Joint Board"),
        REDACTED: making.board("Youth Board"),
    }
    create_business(boards[OPEN], OPEN)
    making.member(boards[OPEN].body, Seat.OTHER, f"Ann {OPEN}")
    create_business(boards[EXEMPT], EXEMPT, access=Access.EXEMPT, exempt_paragraph=3)
    create_business(boards[PRIVATE], PRIVATE, access=Access.NOT_FOR_PUBLICATION)
    rows = create_business(boards[REDACTED], REDACTED)
    rows.append(making.member(boards[REDACTED].body, Seat.OTHER, f"Bo {REDACTED}"))
    monitoring = making.council_officer(Post.MONITORING_OFFICER)
    for row in rows:
        withhold(subject=row, ground=Withholding.Ground.PERSONAL, by=monitoring)
    return boards


@pytest.mark.parametrize("role", [role.name for role in ROLES if role.name != "Auditor"])
def test_no_role_finds_another_bodys_hidden_text(boards, role):
    user = add_role(boards[OPEN].clerk.user, role)

    assert find(user, ANY_HIDDEN) == {}


def test_a_superuser_does_not_find_hidden_text(boards):
    user = User.objects.create_superuser("root@example.org")

    assert find(user, ANY_HIDDEN) == {}


@pytest.mark.parametrize("word", HIDDEN)
def test_the_bodys_clerk_and_an_auditor_find_hidden_text(boards, word):
    for user in (add_role(boards[word].clerk.user, "Governance officer"), create_user("Auditor")):
        assert set(find(user, word)) >= RECORDS


@pytest.mark.parametrize("role", ["Governance officer", "Editor"])
def test_hidden_text_cannot_be_inferred_from_what_is_shown(boards, role):
    user = create_user(role)

    contracts = find(user, "contract")
    minutes = find(user, "lively", "minutes")

    assert len(contracts["items"]) == len(minutes["minutes"]) == 2
    assert ANY_HIDDEN not in f"{contracts}{minutes}"
    # The notices have these words, and so does the text that they replace.
    for word in ("members", "personal"):
        assert len(find(user, word, "decisions")["decisions"]) == 1
        assert len(find(user, word, "minutes")["minutes"]) == 1


@pytest.mark.parametrize(
    ("role", "kinds"), [("Governance officer", RECORDS | {"people"}), ("Board member", RECORDS - {"actions"})]
)
def test_every_kind_is_found_and_opens(client, boards, role, kinds):
    user = add_role(boards[OPEN].clerk.user, role)

    found = find(user, OPEN) | find(user, "schools forum", "meetings")

    assert set(found) == kinds | {"meetings", "minutes"}
    assert_results_open(client, user, found)


def test_only_officers_find_unpublished_agendas_minutes_and_plans(boards):
    item = making.item(boards[OPEN], held=False)
    item.title = "Internships"
    chain.save_with_entry(item, action="item.changed", by=making.BY)
    minutes = Minutes(meeting=item.meeting, text="Internships", is_unpublished=True, written_at=item.meeting.starts_at)
    chain.save_with_entry(minutes, action="minutes.written", by=making.BY)
    plans.draft_plan(approval_rounds.boards())

    assert set(find(create_user("Chair"), "internships")) == {"items", "minutes", "actions"}
    assert find(create_user("Board member"), "internships") == {}


def test_an_owner_finds_only_their_own_action_from_an_exempt_item(client, boards):
    board = boards[EXEMPT]
    owner = making.person("Olu Owner", signs_in=True)
    user = add_role(owner.user, "Action owner")
    item = AgendaItem.objects.get(meeting__body=board.body)
    action_items.assign_action(agenda_item=item, text=f"Pay {EXEMPT}", owner=owner, owner_title="Head", by=board.clerk)

    found = find(user, EXEMPT)

    assert list(found) == ["actions"]
    assert find(create_user("Auditor"), "olu", "actions")
    assert not find(create_user("Governance officer"), "olu", "actions")
    assert [result.title for result in found["actions"]] == [f"Pay <mark>{EXEMPT}</mark>"]
    assert_results_open(client, user, found)


def test_only_an_administrator_finds_accounts(client):
    User.objects.create_user("zq@example.org", first_name="Zara", last_name="Quill")
    administrator = create_user("Administrator")
    client.force_login(administrator)

    (result,) = find(administrator, "zara quill", "people")["people"]

    assert "Zara Quill" in client.get(result.url).text
    assert find(create_user("Editor"), "zara quill", "people") == {}


def test_notes_are_found_without_markup_and_exempt_ones_only_by_their_body(boards):
    item = AgendaItem.objects.get(access=Access.EXEMPT)
    notes = {"note_opening": "<p>The <b>Mayor</b> came.</p>", f"note_{item.pk}": "<p>Counsel advised.</p>"}
    write_notes(meeting=item.meeting, notes=notes, by=boards[EXEMPT].clerk)
    clerk = add_role(boards[EXEMPT].clerk.user, "Governance officer")

    assert set(find(clerk, "mayor")) == {"minutes"}
    assert find(clerk, "div") == {}
    assert set(find(clerk, "counsel")) == {"items"}
    for role in ("Governance officer", "Editor"):
        assert find(create_user(role), "counsel") == {}


def test_a_redaction_reaches_the_notes_in_approved_minutes(client, boards):
    board = boards[OPEN]
    item = making.item(board, days_ago=7)
    action = action_items.assign_action(
        agenda_item=item, text="Visit Sam & Jo Hill", owner_title="Head", by=board.clerk
    )
    note = "<p>Officers will visit <b>Sam</b> &amp; Jo Hill soon.</p>"
    draft = write_notes(meeting=item.meeting, notes={f"note_{item.pk}": note}, by=board.clerk)
    confirm_minutes(minutes=draft, at_meeting=making.item(board).meeting, by=board.clerk)
    monitoring = Person.objects.get(appointments__post=Post.MONITORING_OFFICER)

    withhold(subject=action, ground=Withholding.Ground.PERSONAL, by=monitoring)

    page = client.get(f"/meetings/{item.meeting_id}/minutes/").text
    assert "Officers will" in page
    assert "Jo Hill" not in page
    assert find(create_user("Editor"), "jo hill") == {}
