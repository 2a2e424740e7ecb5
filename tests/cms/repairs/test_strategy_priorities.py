"""Priorities as councils lay them out, and their stored copies. All text is model-written."""

import pytest

from cms.repairs.strategy_priorities import guess_priorities, store_guessed_priorities
from governance.approvals.text_corrections.actions import accept_correction, send_correction
from governance.audit import integrity
from governance.bodies.actions import registers
from governance.documents import approval_status
from governance.documents.priorities import Priority, list_priorities
from governance.models import Person, Pin, Post, StoredPriority
from governance.models.hiding.reader import as_the_public
from governance.plan.strategy import find_public_strategy
from search.models import LoadedTable
from tests.factories.governance import BY, council_officer
from tests.governance.privacy.support import erase_row, withhold
from tests.governance.support import approval_rounds, officers
from tests.governance.support.database_dump import rows_containing

LIST = "<ul><li>Early help</li><li>Work</li></ul>"
HEADINGS = "<h3>Priority 1: Early help</h3><p>Text.</p><h3>Priority 2 – Work</h3>"


@pytest.mark.parametrize(
    "markup",
    [
        HEADINGS,
        "<h2>2. Our priorities:</h2><p>•\t<b>Early help:</b> sooner</p><p>•\tWork</p><p>We asked:</p><p>• Schools</p>",
        "<h2>Our priorities</h2><p>1. <b>Early help:</b> sooner</p><p>2. Work</p><h3>Waits</h3><p>3. Therapy</p>",
        "<h2>Our priorities</h2><p>Text.</p><h3>1. Early help</h3><p>1. Recruit</p><h3>2. Work</h3>",
        f"<h2>4. Our two strategic priorities</h2>{LIST}",
        f"<h2>Priorities for 2026 to 2029</h2><p>We asked:</p><ul><li>Schools</li></ul><p>Our priorities are:</p>{LIST}",
        "<h2>Our priorities</h2><table><tr><td>Priority one: Early help</td><td>Priority two: Work</td></tr></table>",
        f"<h2>Last time</h2><h3>Priority 1: Places</h3><h2>Our priorities</h2>{HEADINGS}",
    ],
)
def test_priorities_are_found(markup):
    assert [each.title for each in guess_priorities(markup)] == ["Early help", "Work"]


@pytest.mark.parametrize(
    "markup",
    [
        "<h2>Our priorities</h2><p>14. We met in May.</p><p>15. We voted.</p>",
        f"<h2>Our priorities</h2><p>1. We met in May.</p><p>2. We heard from:</p>{LIST}",
        f"<h2>Our priorities</h2><p>1. We met in May.</p><p>2. {'word ' * 40}</p>",
        f"<h2>Our priorities</h2><p>The government’s priorities are:</p>{LIST}",
        f"<h2>Our priorities</h2><p>Text.</p><p><b>The last strategy</b></p><p>It had these priorities:</p>{LIST}",
        f"<h2>National priorities</h2>{LIST}",
        f"<h2>Our priorities</h2><p>We chose them with these teams:</p>{LIST}",
        f"<h3>Priority 1: Places</h3>{HEADINGS}",
        f"{HEADINGS}<h3>Priority 4: Places</h3>",
        "<h2>Our priorities</h2><ol><li>Early help</li></ol><p>Text.</p><ol><li>Work</li></ol>",
    ],
)
def test_unclear_priorities_are_not_quoted(markup):
    assert guess_priorities(markup) == []


OLD_LIST = "<ul><li><b>Early hel:</b> ask<sup>1</sup> Nia Nurse sooner</li><li>Work</li></ul>"
STORED = [Priority("Early hel", "ask Nia Nurse sooner"), Priority("Work")]
BLOCK = {"type": "priorities", "value": [{"title": "Homes", "text": "Near by."}, {"title": "Jobs", "text": ""}]}


def write(cast, edition, *blocks):
    page = approval_rounds.page_of(edition)
    page.body = [{"type": "heading", "value": "Our priorities"}, *blocks]
    page.save_revision(user=cast.lead.user)


def paragraph(markup):
    return {"type": "paragraph", "value": markup}


def repair():
    LoadedTable.objects.filter(name="strategy priorities").delete()
    store_guessed_priorities()


def read_as_public(pin):
    with as_the_public():
        return list_priorities(Pin.objects.get(pk=pin.pk))


@pytest.fixture
def cast(db):
    return approval_rounds.boards()


@pytest.fixture
def pin(cast):
    edition = approval_rounds.draft(cast)
    write(cast, edition, paragraph(OLD_LIST))
    pin = approval_status.adopted_pin(approval_rounds.adopt(cast, edition))
    assert list_priorities(pin) == []
    repair()
    return pin


@pytest.fixture
def monitoring(db):
    return council_officer(Post.MONITORING_OFFICER)


@pytest.fixture
def protection(db):
    return council_officer(Post.DATA_PROTECTION_OFFICER)


def test_an_old_version_keeps_the_priorities_that_plans_are_matched_to(pin):
    assert read_as_public(pin) == STORED
    assert list(find_public_strategy(pin.edition.document_id).sections.values()) == ["Early hel", "Work"]
    assert integrity.verify().problems == ()


def test_a_priorities_block_needs_no_copy(cast):
    edition = approval_rounds.draft(cast)
    write(cast, edition, BLOCK, paragraph("<ol><li><b>Not</b><br/>a priority</li></ol>"))
    submission = approval_rounds.submit(cast, edition)

    repair()

    assert not StoredPriority.objects.exists()
    assert list_priorities(submission.pin) == [Priority("Homes", "Near by."), Priority("Jobs")]


def test_redacting_the_text_hides_the_copies(pin, monitoring):
    withhold(pin, monitoring, part="html")

    assert read_as_public(pin) == []


def test_erasing_a_name_reaches_the_copies(pin, monitoring, protection):
    person = registers.save_record(row=Person(name="Nia Nurse"), by=BY)

    erase_row(person, monitoring, protection)

    assert rows_containing("Nia Nurse") == []
    assert read_as_public(pin) == [Priority("Early hel"), Priority("Work")]


def test_erasing_the_snapshot_deletes_the_copies(cast, pin, monitoring, protection):
    approval_rounds.adopt(cast, approval_rounds.draft(cast, slug="2030"))
    pin = Pin.objects.get(pk=pin.pk)
    withhold(pin, monitoring)

    erase_row(pin, monitoring, protection, mentions=[])

    assert not StoredPriority.objects.exists()


@pytest.mark.parametrize(
    ("blocks", "expected"),
    [
        ([paragraph(f"<p>We chose these.</p>{OLD_LIST}")], STORED),
        (
            [paragraph(OLD_LIST.replace("hel:", "help:").replace("Nia", "for Nia"))],
            [Priority("Early help", "ask for Nia Nurse sooner"), Priority("Work")],
        ),
        ([paragraph(OLD_LIST), BLOCK], [Priority("Homes", "Near by."), Priority("Jobs")]),
    ],
    ids=["elsewhere", "in a priority", "gains a block"],
)
def test_a_correction_keeps_the_priorities(cast, pin, blocks, expected):
    officers.signed_in(cast.clerk)
    write(cast, pin.edition, *blocks)

    correction = send_correction(edition=pin.edition, reason="A slip.", by=cast.lead)
    accept_correction(correction=correction, is_meaning_unchanged=True, by=cast.clerk)

    assert read_as_public(correction.pin) == expected
    assert read_as_public(pin) == STORED
