"""Writing the minutes as a note under each item."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from governance.core.ledger import chain
from governance.decisions import sign_off
from governance.decisions.actions.queries import query_decisions
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, private_session, schedule, status
from governance.meetings.exports.registry import KINDS
from governance.meetings.minutes import minutes_text
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.actions.notes import write_notes
from governance.meetings.minutes.admin import NoteEditor, build_note_field
from governance.models import Access, Minutes, Person, Post
from signpost.exports import to_docx
from signpost.exports.letterhead import Letterhead
from tests.errors import raises_code
from tests.factories.governance import recent_start_time
from tests.factories.word import bold, p, word_file
from tests.governance.support import officers
from tests.governance.support.meeting_actions import item, record

__all__ = ["item"]  # imported fixtures

pytestmark = pytest.mark.django_db

NOTE = "<p>Members <b>welcomed</b> it &amp; asked:</p>\n<ul><li>about &lt;costs&gt;</li>\n</ul>"


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def get_url(row, name):
    return reverse("governance_admin:act", args=[row._meta.model_name, row.pk, name])


def fill(form, **notes):
    """Return what a browser would post from the form, with these notes changed."""
    shown = {field.name: field.value() for field in form if isinstance(field.field.widget, NoteEditor)}
    editor = build_note_field("").widget
    return {name: editor.format_value(html) for name, html in (shown | notes).items()} | {"seen": form["seen"].value()}


def read_public(client, item):
    return officers.words(client.get(f"/meetings/{item.meeting_id}/minutes/"))


def make_private(cast, item):
    private_session.make_item_private(
        agenda_item=item,
        access=Access.NOT_FOR_PUBLICATION,
        closed_reason="It names a supplier.",
        public_title="A contract",
        by=cast.clerk,
    )


def test_a_draft_follows_the_record_until_it_is_approved_and_can_then_be_corrected(cast, clerk, item):
    url = get_url(item.meeting, "minutes")
    clerk.post(url, fill(clerk.get(url).context["form"], **{f"note_{item.pk}": NOTE}))
    minutes = minutes_actions.publish_minutes(minutes=Minutes.objects.get(), by=cast.clerk)
    record(clerk, item, wording="That it be approved.")

    draft = read_public(clerk, item)
    assert "Members welcomed it &amp; asked: about &lt;costs&gt;" in draft
    assert draft.index("welcomed") < draft.index("RESOLVED: That it be approved.")
    assert draft.count("was quorate") == 1
    assert minutes_actions.describe_stale_draft(minutes) == ""

    later = schedule.schedule_meeting(body=cast.board, starts_at=recent_start_time(), in_the_past=True, by=cast.clerk)
    agenda.list_item(meeting=later, title="Minutes", by=cast.clerk)
    status.hold_meeting(meeting=later, by=cast.clerk)
    clerk.post(get_url(minutes, "confirm"), {"at_meeting": later.pk})
    minutes.refresh_from_db()
    assert "That it be approved." in minutes.text

    url = get_url(minutes, "correct")
    form = clerk.get(url).context["form"]
    reason = {"at_meeting": later.pk, "correction": "Attendance."}
    assert clerk.post(url, fill(form) | reason).status_code == 422
    clerk.post(url, fill(form, meeting_attendance="<p>Ann attended.</p>") | reason)
    corrected = read_public(clerk, item)
    assert all(text in corrected for text in ("Ann attended.", "welcomed", "RESOLVED: That it be approved."))
    assert Minutes.objects.get(version=1).text == minutes.text


@pytest.mark.parametrize("is_page_open", [False, True])
def test_a_note_becomes_exempt_with_its_item(cast, clerk, item, is_page_open, tmp_path):
    minutes = write_notes(meeting=item.meeting, notes={f"note_{item.pk}": NOTE}, by=cast.clerk)
    minutes_actions.publish_minutes(minutes=minutes, by=cast.clerk)
    url = get_url(item.meeting, "minutes")
    form = clerk.get(url).context["form"]

    make_private(cast, item)
    assert "welcomed" not in read_public(clerk, item)
    # A page that was already open is refused and redrawn.
    shown = clerk.post(url, fill(form)) if is_page_open else clerk.get(url)
    clerk.post(url, fill(shown.context["form"]))

    item.refresh_from_db()
    assert item.exempt_note == NOTE
    chain.export(tmp_path / "ledger")
    assert "welcomed" not in Minutes.objects.get().text + (tmp_path / "ledger").read_text()


def test_typed_text_survives_an_import_a_bad_file_and_another_clerks_save(cast, clerk, item):
    url = get_url(item.meeting, "minutes")
    name = f"note_{item.pk}"
    typed = fill(clerk.get(url).context["form"], **{name: NOTE})

    def upload(data):
        return clerk.post(url, typed | {"word_file": SimpleUploadedFile("minutes.docx", data)}).context["form"]

    assert upload(word_file(bold(item.title), p("From Word.")))[name].value() == f"<p>From Word.</p>\n{NOTE}"
    assert not Minutes.objects.exists()

    write_notes(meeting=item.meeting, notes={name: "<p>By another clerk.</p>"}, by=cast.clerk)
    refused = upload(b"Not Word")
    assert refused.has_error("word_file")
    assert refused.has_error(name, "edit_conflict")
    assert refused[name].value() == NOTE


def test_importing_the_download_changes_nothing(cast, clerk, item):
    record(clerk, item)
    notes = {
        minutes_text.OPENING: "<p>The Mayor attended.</p>",
        f"note_{item.pk}": f"<h3>Questions</h3>\n{NOTE}",
        minutes_text.CLOSING: "<p>The Chair thanked everyone.</p>",
    }
    write_notes(meeting=item.meeting, notes=notes, by=cast.clerk)
    file = SimpleUploadedFile(
        "minutes.docx", to_docx.render(KINDS["minutes"].outline(item.meeting), Letterhead("", ""))
    )

    form = clerk.post(get_url(item.meeting, "minutes"), {"word_file": file}).context["form"]

    assert {name: form[name].value() for name in notes} == notes


def test_plain_text_minutes_keep_their_editor(cast, clerk, item):
    minutes_actions.write_minutes(meeting=item.meeting, text="# Welcome", by=cast.clerk)

    assert clerk.get(get_url(item.meeting, "minutes")).context["form"]["text"].value() == "# Welcome"
    with raises_code(ActionError, "minutes_are_plain_text"):
        write_notes(meeting=item.meeting, notes={}, by=cast.clerk)


def test_a_note_cannot_hold_scripts_or_other_sections():
    note = '<p onclick="x()">A</p></div><div data-part="decisions_1"><script>x()</script><a href="javascript:x()">B</a>'

    assert minutes_text.read_sections(minutes_text.join_sections({"note_1": note})) == {"note_1": "<p>A</p>\n<a>B</a>"}


def test_an_open_query_must_be_acknowledged(cast, clerk, item):
    record(clerk, item)
    decision = item.decisions.get()
    minutes = write_notes(meeting=item.meeting, notes={}, by=cast.clerk)
    chair = Person.objects.get(appointments__post=Post.CHAIR, appointments__body=cast.board)
    query_decisions(texts={decision: "It was £500."}, by=chair)

    for name in ("publish", "confirm", "sign"):
        response = clerk.post(get_url(minutes, name))
        assert response.context["form"].has_error("despite_queries", "required")
        assert sign_off.get_url(decision) in response.text
    assert Minutes.objects.get().is_unpublished

    clerk.post(get_url(minutes, "publish"), {"despite_queries": "on"})
    assert not Minutes.objects.get().is_unpublished


def test_a_shortfall_is_stated_once_with_each_reason(cast, clerk, item):
    record(clerk, item)
    record(clerk, agenda.list_item(meeting=item.meeting, title="Fares", by=cast.clerk), shortfall_reason="Snow.")

    text = write_notes(meeting=item.meeting, notes={}, by=cast.clerk).text

    assert text.count("were not published") == 1
    assert "Procedural shortfall (items 1 and 2)" in text
    assert "Item 2 – Reason given: Snow." in text
