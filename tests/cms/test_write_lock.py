"""Imports and periodic commands write in small transactions, and other writers get a turn between them."""

import sqlite3
from contextlib import closing
from dataclasses import replace
from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.conf import settings
from django.core.mail.backends.locmem import EmailBackend

from cms.models import User
from governance.audit import integrity
from governance.bodies.actions import registers
from governance.decisions.imports import actions as decision_imports
from governance.exceptions import ActionError
from governance.meetings.imports import actions as meeting_imports
from governance.meetings.imports import moderngov
from governance.models import AgendaItem, Body, Decision, Meeting
from localoffer.imports.actions import apply, undo
from localoffer.imports.actions import run as import_run
from localoffer.imports.actions.plan import create_plan, populate_plan
from localoffer.imports.actions.run import import_services
from localoffer.models import ImportPlan, Organization, ReviewRule, Sector, Service, Source
from localoffer.reviews.actions import hide
from localoffer.reviews.actions import request as request_actions
from signpost import transactions
from tests.errors import raises_code
from tests.factories.governance import BY
from tests.localoffer.support.feeds import a_service

pytestmark = [
    pytest.mark.only_on("sqlite", reason="only SQLite has a single write lock"),
    pytest.mark.usefixtures("committed"),
]

TODAY = date(2026, 10, 5)


def count_as_another_writer(model, where="1"):
    """Take the write lock without waiting, and count committed rows. Raises if the lock is held."""
    with closing(sqlite3.connect(settings.DATABASES["default"]["NAME"], timeout=0)) as other:
        other.execute("BEGIN IMMEDIATE")
        return other.execute(f"SELECT count(*) FROM {model._meta.db_table} WHERE {where}").fetchone()[0]


@pytest.fixture(autouse=True)
def two_rows_per_transaction(monkeypatch):
    monkeypatch.setattr(import_run, "LISTINGS_PER_TRANSACTION", 2)
    monkeypatch.setattr(apply, "LISTINGS_PER_TRANSACTION", 2)
    monkeypatch.setattr(undo, "CHUNK_SIZE", 2)
    monkeypatch.setattr(decision_imports, "BATCH_SIZE", 2)
    monkeypatch.setattr(meeting_imports, "ROWS_PER_TRANSACTION", 2)


@pytest.fixture
def counts_in_pauses(monkeypatch):
    """Run a job with a pause before each batch, and return the row counts that another writer sees in the pauses."""

    def run(job, model, where="1"):
        counts = []
        monkeypatch.setattr(transactions, "SECONDS_BETWEEN_PAUSES", 0)
        monkeypatch.setattr(transactions, "_pause", lambda _: counts.append(count_as_another_writer(model, where)))
        job()
        return list(dict.fromkeys(counts))

    return run


@pytest.fixture
def body():
    return registers.save_record(
        row=Body(name="Board", slug="board", official_record=Body.OfficialRecord.ELSEWHERE), by=BY
    )


def clubs(**values):
    return [a_service(f"Club {number}", **values) for number in range(5)]


def import_long_meeting(body, last_minute_number="5", **options):
    items = "".join(
        f"<agendaitem><agendaitemid>{key}</agendaitemid><agendaitemtitle>Report</agendaitemtitle>"
        "<decisionnonemptyhtmlbody>RESOLVED: that the report be noted.</decisionnonemptyhtmlbody></agendaitem>"
        for key in range(1, 6)
    )
    xml = f"<meeting><meetingid>1</meetingid><meetingdate>18/06/2024</meetingdate>{items}</meeting>"
    published = moderngov.read(xml.encode())
    *first, last = published.items
    published = replace(published, items=(*first, replace(last, minute_number=last_minute_number)))
    return meeting_imports.import_meeting(published=published, body=body, by=BY, **options)


def test_back_to_back_batches_pause_for_longer_than_sqlite_polls(monkeypatch):
    now, pauses = [0.0], []
    monkeypatch.setattr(transactions, "_lock_use", transactions._LockUse())
    monkeypatch.setattr(transactions, "time", SimpleNamespace(monotonic=lambda: now[0], sleep=pauses.append))

    for _ in range(5):
        with transactions.batch_transaction():
            now[0] += 0.25

    assert [seconds > 0.1 for seconds in pauses] == [False, True, True]


def test_importing_services(counts_in_pauses):
    assert counts_in_pauses(lambda: import_services(clubs(), source="feed"), Service) == [0, 2, 4, 5]


def test_applying_and_undoing_a_plan(counts_in_pauses):
    editor = User.objects.create_user(email="editor@example.org")
    plan = populate_plan(create_plan(source=Source.objects.create(name="feed")), clubs())

    assert counts_in_pauses(lambda: apply.apply(plan=plan, by=editor), Service) == [0, 2, 4, 5]
    assert counts_in_pauses(lambda: undo.undo(plan=plan, by=editor), Service) == [5, 3, 1, 0]


def test_a_dry_run_never_takes_the_lock_and_reports_what_the_import_does(monkeypatch):
    monkeypatch.setattr("localoffer.imports.reader.BATCH_SIZE", 2)
    organisation = a_service("Trust")["id"]
    import_services(clubs(organization={"id": organisation, "name": "Old name"}), source="feed")
    # The rename counts as one change only if later batches see what the first one wrote.
    feed = [*clubs(organization={"id": organisation, "name": "New name"})[:4], a_service("New club")]
    counts = []

    def watched():
        for row in feed:
            counts.append(count_as_another_writer(Service))
            yield row

    predicted = import_services(watched(), source="feed", dry_run=True)

    assert counts == [5] * 5
    assert (Organization.objects.get().name, Service.objects.count(), ImportPlan.objects.count()) == ("Old name", 5, 1)
    assert str(predicted) == "1 added, 1 changed, 3 unchanged, 1 gone, 0 refused"
    assert import_services(feed, source="feed") == predicted


def test_importing_decisions(counts_in_pauses, body):
    table = [{"body": "Board", "outcome": "Noted", "source": "Minutes", "title": f"Item {n}"} for n in range(5)]

    assert counts_in_pauses(lambda: decision_imports.import_decisions(table=table, by=BY), Decision) == [0, 2, 4]


def test_importing_a_long_meeting(counts_in_pauses, body):
    assert counts_in_pauses(lambda: import_long_meeting(body), AgendaItem) == [0, 2, 4, 5]
    with raises_code(ActionError, "already_imported"):
        import_long_meeting(body)


def test_a_long_meeting_that_is_only_tried_or_is_rejected_leaves_nothing(body):
    assert import_long_meeting(body, dry_run=True).decisions == 5
    with raises_code(ActionError, "too_long"):
        import_long_meeting(body, last_minute_number="5" * 300)

    assert not Meeting.objects.exists()


def test_an_interrupted_meeting_import_is_finished_by_running_it_again(body, monkeypatch):
    def interrupt(seconds):
        if AgendaItem.objects.exists():
            raise KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(transactions, "SECONDS_BETWEEN_PAUSES", 0)
        patch.setattr(transactions, "_pause", interrupt)
        with pytest.raises(KeyboardInterrupt):
            import_long_meeting(body)
    assert AgendaItem.objects.count() == 2

    assert import_long_meeting(body).items == 5
    assert (Meeting.objects.count(), Decision.records.count()) == (1, 5)
    assert not integrity.verify().problems


def test_hiding_overdue_listings(counts_in_pauses):
    charity = Organization.objects.create(name="Trust", sector=next(s for s in Sector if s not in hide.NEVER_HIDDEN))
    import_services(clubs(), source="feed")
    Service.objects.update(organization=charity, checked_on=TODAY - timedelta(days=3000))
    ReviewRule.objects.update_or_create(kind=Service.objects.first().kind, defaults={"hides": True})

    assert counts_in_pauses(lambda: hide.hide_overdue(today=TODAY), Service, "hidden_on IS NOT NULL") == [0, 1, 2, 3]


def test_a_review_email_is_sent_without_the_lock(monkeypatch):
    import_services([a_service(email="club@example.org")], source="feed")
    request = request_actions.open_request(party=request_actions.Recipient(None, (Service.objects.get(),)), today=TODAY)
    counts = []
    monkeypatch.setattr(EmailBackend, "send_messages", lambda *_: counts.append(count_as_another_writer(Service)))

    assert request_actions.send(request, today=TODAY)
    assert counts == [1]
