"""Ledger entries and change history shown as readable timelines."""

import re
from datetime import timedelta

import pytest
from django.contrib.contenttypes.models import ContentType
from django.utils import timezone

from governance.audit import timeline
from governance.audit.event_text import EVENT_TEXT
from governance.audit.timeline import CATEGORIES
from governance.bodies.actions import registers
from governance.core.files import actions as file_actions
from governance.core.ledger import actors, chain
from governance.core.ledger import registry as ledger_registry
from governance.core.redaction import actions as redaction_actions
from governance.documents.actions import snapshots
from governance.meetings.actions import action_items, attendance
from governance.meetings.forward_plan import actions as forward_plan_actions
from governance.models import Attendance, LedgerEntry, Person, Seat
from governance.privacy.actions import erase, rectify
from governance.states import EditionState, MeetingState
from signpost.database.erasure import ERASED
from signpost.dates import format_time
from tests.databases import ROOT
from tests.factories import governance as making

SOURCE = ROOT / "governance"
STATES = {"edition": EditionState, "meeting": MeetingState}


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    """The edition is in force."""
    for board in (submitted_edition_data["send_board"], submitted_edition_data["wellbeing"]):
        making.decide(board, submitted_edition_data["edition"])
    return submitted_edition_data


@pytest.mark.everyday
def test_every_ledger_action_has_event_text():
    source = "".join(path.read_text() for path in SOURCE.rglob("*.py") if "actions" in str(path.relative_to(SOURCE)))
    actions = set(re.findall(r'action="([^"{]+)"', source)) - {"append"}

    assert len(actions) > 25
    assert actions - set(EVENT_TEXT) == set()


def test_every_entry_of_an_approval_round_has_a_complete_sentence(edition):
    lines = timeline.sentences(LedgerEntry.objects.all())

    assert len(lines) == LedgerEntry.objects.count()
    assert {entry.action for entry in LedgerEntry.objects.all()} <= EVENT_TEXT.keys()
    assert not [line.sentence for line in lines if "{" in line.sentence or "a deleted record" in line.sentence]
    orphan = LedgerEntry.objects.filter(subject=f"edition:{edition.pk}").first()
    orphan.subject = "edition:0"
    assert "a deleted record" in timeline.sentences([orphan])[0].sentence


def test_edition_timeline_runs_from_creation_to_coming_into_force(edition):
    sentences = [line.sentence for line in timeline.of_edition(edition) if line.seq]

    assert sentences[0] == "SEND Board Lead officer created Strategy 2026."
    assert sentences[-1] == "Health and Wellbeing Board Chair brought Strategy 2026 into force."


@pytest.mark.everyday
def test_erased_name_is_not_shown(edition):
    person = Person.objects.get(name="SEND Board Lead officer")
    person.name = ERASED
    registers.save_record(row=person, by=making.BY)

    lines = [line for line in timeline.of_edition(edition) if line.seq]
    assert lines[0].sentence.startswith("A former user created")


@pytest.mark.parametrize(
    ("actor", "named"),
    [
        (actors.System("accounts"), "The system "),
        (actors.System("safeguarding"), "A moderator "),
        (actors.Migration("governance.0003"), "A software upgrade (governance.0003) "),
    ],
)
def test_system_actor_is_not_shown_as_a_former_user(db, actor, named):
    person = registers.save_record(row=Person(name="Ash Merrow"), by=actor)

    (line,) = timeline.sentences(LedgerEntry.objects.filter(subject=f"person:{person.pk}"))
    assert line.sentence.startswith(named)


def test_timeline_query_count(edition, django_assert_max_num_queries):
    ContentType.objects.clear_cache()  # earlier tests may have filled it

    with django_assert_max_num_queries(37):
        timeline.sentences(LedgerEntry.objects.all())


def test_draft_edits_are_merged_in_time_order(edition):
    lines = timeline.of_edition(edition)

    assert [line.at for line in lines] == sorted(line.at for line in lines)
    assert any("the draft" in line.sentence for line in lines if not line.seq)


def test_attendance_change_shows_the_headcount_and_seat(send_board):
    meeting = making.item(send_board, days_ago=1).meeting
    nurse = making.member(send_board.body, Seat.NHS, "Asha Nurse")
    head = making.member(send_board.body, Seat.SCHOOL, "Bola Head")
    present = {"meeting": meeting, "state": Attendance.State.PRESENT, "by": send_board.clerk}
    for membership in (nurse, head):
        attendance.record_attendance(membership=membership, **present)
    soon = (timezone.localtime(meeting.starts_at) + timedelta(minutes=1)).time()

    attendance.record_attendance(membership=nurse, left_at=soon, **present)

    line = timeline.of_meeting(meeting)[-1]
    assert line.sentence.endswith("Attendance changed from 2 to 1: the NHS representative left.")
    assert [each.sentence for each in line.changes] == [f"left: from “blank” to “{format_time(soon)}”"]


def test_meeting_timeline_includes_actions_and_rectification_notes(send_board, protection):
    item = making.item(send_board)
    action_items.assign_action(
        agenda_item=item, text="Ask the schools", owner_title="Head of SEND", by=send_board.clerk
    )
    rectify.add_note(about=item.meeting, note="I was there.", asked_on=timezone.localdate(), by=protection)

    text = " ".join(line.sentence for line in timeline.of_meeting(item.meeting))

    assert "added an action for the SEND Board: Ask the schools." in text
    assert "added a note" in text


@pytest.mark.parametrize("text", ["Ask them.", "Can they come?"])
def test_a_quoted_sentence_gets_no_second_full_stop(send_board, text):
    item = making.item(send_board)
    action_items.assign_action(agenda_item=item, text=text, owner_title="Head of SEND", by=send_board.clerk)

    assert any(line.sentence.endswith(f": {text}") for line in timeline.of_meeting(item.meeting))


def test_long_text_change_shows_a_word_diff(send_board):
    item = making.item(send_board, held=False)
    long = "That the Board agrees the plan for short breaks as it was put before it"
    for when in ("today", "in May"):
        item.recommendation = f"{long} {when}."
        chain.save_with_entry(item, action="item.amended", by=send_board.clerk)

    changed = timeline.of_record(item)[-1].changes[0]
    assert [(each.text, each.change.value) for each in changed.words if each.change.value != "same"] == [
        ("today.", "removed"),
        ("in May.", "added"),
    ]


@pytest.mark.everyday
def test_personal_data_changes_come_from_simple_history(db):
    person = registers.save_record(row=Person(name="Asha Nurse"), by=making.BY)
    person.name = "Asha Carer"
    registers.save_record(row=person, by=making.BY)

    entered, changed = timeline.of_record(person)

    assert "added Asha Carer" in entered.sentence
    assert [each.sentence for each in changed.changes] == ["name: from “Asha Nurse” to “Asha Carer”"]


def test_entries_are_filtered_by_person_and_by_subject(edition):
    lead = Person.objects.get(name="SEND Board Lead officer")

    of_lead = timeline.entries(by=lead)
    of_record = timeline.entries(subject=f"edition:{edition.pk}")

    assert {entry.actor for entry in of_lead} == {f"person:{lead.pk}"}
    assert {entry.subject for entry in of_record} == {f"edition:{edition.pk}"}


def test_snapshot_shows_changes_since_the_previous_one(send_board):
    edition = making.draft(send_board, "Every child is heard.", slug="2030")
    first = snapshots.pin_edition(edition=edition, by=making.BY)
    making.write(edition, "Every child is heard and asked.", author=send_board.lead)
    second = snapshots.pin_edition(edition=edition, by=making.BY)

    lines = {line.subject: line for line in timeline.of_edition(edition)}

    assert lines[f"pin:{first.pk}"].changes == ()
    (changed,) = lines[f"pin:{second.pk}"].changes
    assert (
        changed.sentence
        == "Opening text. Paragraph changed: from “Every child is heard.” to “Every child is heard and asked.”"
    )


@pytest.mark.django_db
def test_forward_plan_entry_is_shown_by_title():
    executive = making.cabinet()
    planned = forward_plan_actions.plan_decision(
        body=executive.body, title="The lease", decide_from=timezone.localdate(), by=executive.clerk
    )

    assert [line.sentence for line in timeline.of_record(planned)] == [
        f"{executive.clerk} added an entry to the forward plan: The lease."
    ]


@pytest.mark.everyday
@pytest.mark.django_db
def test_erasure_appears_in_the_history_of_the_erased_record(send_board, monitoring, protection):
    file = file_actions.store_file(name="letter.txt", data=b"A letter.", by=send_board.clerk)
    redaction_actions.withhold(subject=file, ground="personal", by=monitoring)
    request = erase.request_erasure(subject=file, basis="person", reason="They asked.", by=protection)

    erase.approve_erasure(request=request, by=monitoring)

    assert f"{monitoring} erased text from [erased]." in [line.sentence for line in timeline.of_record(file)]


def test_consecutive_draft_saves_are_folded_into_one_line(send_board):
    edition = making.draft(send_board, "Every child is heard.", slug="2030")
    snapshots.pin_edition(edition=edition, by=making.BY)
    page = edition.page.specific
    for _ in range(3):
        page.save_revision(user=send_board.lead.user, log_action=True)
    snapshots.pin_edition(edition=edition, by=making.BY)
    page.save_revision(user=send_board.lead.user, log_action=True)

    *_, folded, locked, single = (line.sentence for line in timeline.of_edition(edition))

    assert "saved the draft 3 times since" in folded
    assert "locked a version" in locked
    assert single.endswith("saved the draft.")


@pytest.mark.everyday
def test_every_ledgered_model_is_in_exactly_one_filter_category():
    categorised = [name for category in CATEGORIES.values() for name in category.model_names]

    recorded = [model._meta.model_name for model in ledger_registry.recorded_models()]
    # A comment is outside the ledger, but its erasure has an entry. So do changes to a user account.
    assert sorted(categorised) == sorted(
        [*recorded, "consultationcomment", "reviewer", "submittedupdate", "account", "inspectionpack"]
    )


def test_entries_are_filtered_by_category_or_by_one_model(edition):
    def models(kind):
        return {entry.subject.partition(":")[0] for entry in timeline.entries(kind=kind)}

    assert {"decision", "confirmation"} <= models("decisions") <= set(CATEGORIES["decisions"].model_names)
    assert models("decision") == {"decision"}
