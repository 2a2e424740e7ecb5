"""Minutes go out as a Word file, are amended there, and come back as what was signed: compared, and opened by whose they
are."""

from hashlib import sha256
from io import BytesIO

import pytest
from django.urls import reverse
from docx import Document
from docx.oxml import OxmlElement

from governance.files import actions as file_actions
from governance.files import storage
from governance.meetings.actions import minutes as minutes_actions
from governance.meetings.actions import schedule
from tests.factories import governance as making
from tests.factories.governance import begun
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture
def minutes(cast):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=begun(), in_the_past=True, by=cast.clerk)
    schedule.hold_meeting(meeting=meeting, by=cast.clerk)
    return minutes_actions.write_minutes(
        meeting=meeting, text="# 1. Buses\nThe schools asked for more buses.", by=cast.clerk
    )


def amended_in_word(clerk, minutes) -> bytes:
    """A word changed, and a paragraph put in while changes are tracked."""
    sent = clerk.get(reverse("governance_admin:printed-file", args=[minutes.meeting_id, "minutes", "docx"]))
    word = Document(BytesIO(sent.content))
    said = next(each for each in word.paragraphs if "more buses" in each.text)
    said.runs[-1].text = said.runs[-1].text.replace("schools", "parents")
    tracked, put_in = OxmlElement("w:ins"), said.insert_paragraph_before("").add_run("The chair agreed.")._r
    put_in.addprevious(tracked)
    tracked.append(put_in)
    file = BytesIO()
    word.save(file)
    return file.getvalue()


def sign(cast, minutes, data: bytes) -> None:
    minutes_actions.sign_minutes(
        minutes=minutes, signed=file_actions.keep_file(name="signed.docx", data=data, by=cast.clerk), by=cast.clerk
    )


def test_minutes_amended_in_word_are_compared_with_the_text_that_stands(cast, clerk, minutes):
    data = amended_in_word(clerk, minutes)
    sign(cast, minutes, data)

    shown = clerk.get(reverse("governance_admin:minutes-signed", args=[minutes.pk])).content.decode()

    assert "2 paragraphs differ." in shown
    assert "<del>schools</del> <ins>parents</ins>" in shown
    assert "<ins>The chair agreed.</ins>" in shown
    opened = clerk.get(reverse("governance_admin:record-file", args=["minutes", minutes.pk, "signed"]))
    assert b"".join(opened.streaming_content) == data


def test_release_1_labels_in_signed_minutes_are_not_reported_as_amendments(cast, clerk, minutes):
    word = Document(BytesIO(amended_in_word(clerk, minutes)))
    next(each for each in word.paragraphs if each.text.startswith("Date and time")).runs[0].text = "When: "
    file = BytesIO()
    word.save(file)
    sign(cast, minutes, file.getvalue())

    assert b"2 paragraphs differ." in clerk.get(reverse("governance_admin:minutes-signed", args=[minutes.pk])).content


def test_a_signed_file_that_is_gone_from_the_store_is_not_found(cast, clerk, minutes):
    data = amended_in_word(clerk, minutes)
    sign(cast, minutes, data)
    storage.path(sha256(data).hexdigest()).unlink()

    assert clerk.get(reverse("governance_admin:minutes-signed", args=[minutes.pk])).status_code == 404


def test_what_was_signed_is_opened_by_the_people_of_its_body_alone(cast, clerk, minutes):
    sign(cast, minutes, amended_in_word(clerk, minutes))
    stranger = officers.signed_in(making.board("Schools Forum").clerk, role="Governance officer")

    for address, led_from in (
        (["minutes-signed", minutes.pk], ["meeting", minutes.meeting_id]),
        (["record-file", "minutes", minutes.pk, "signed"], ["record", "minutes", minutes.pk]),
    ):
        there, before = (reverse(f"governance_admin:{name}", args=args) for name, *args in (address, led_from))
        assert stranger.get(there).status_code == 404
        assert there in officers.text(clerk.get(before))
        assert there not in officers.text(stranger.get(before))
