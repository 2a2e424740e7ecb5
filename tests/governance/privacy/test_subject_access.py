"""The subject access search."""

import json
from datetime import date

import pytest
from django.urls import reverse

from governance.approvals.actions import submit
from governance.bodies.actions import registers
from governance.meetings.actions import attendance
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import LedgerPayload, Post, Seat
from governance.privacy import subject_access
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db


def test_finds_attendance_and_interests(send_board):
    item = making.item(send_board)
    seat = making.member(send_board.body, Seat.PARENT_CARER, "Sam Jones")
    making.attend(item, send_board.clerk, seat)
    attendance.declare_interest(agenda_item=item, membership=seat, nature="Works at the school.", by=send_board.clerk)

    matches = {
        match.subject.partition(":")[0]: match.says
        for match in subject_access.search_by_name("sam jones", body=send_board.body)
    }

    assert {"membership", "attendance", "interest"} <= matches.keys()
    assert "Sam Jones" in matches["attendance"]


def test_finds_earlier_versions_and_former_names(send_board):
    """The search covers everything that an erasure would."""
    person = making.person("Mary Khan")
    person.name = "Mary Jones"
    registers.save_record(row=person, by=making.BY)
    meeting = making.item(send_board).meeting
    minutes_actions.write_minutes(meeting=meeting, text="Mary Khan asked about a place.", by=send_board.clerk)
    minutes_actions.write_minutes(meeting=meeting, text="A parent asked about a place.", by=send_board.clerk)

    matches = {match.kind: match.says for match in subject_access.search_by_name("Mary Jones")}

    assert "in an earlier version: Mary Khan asked about a place." in matches["minutes"]
    assert "Mary Khan" in matches["person"]


def test_finds_reasons_but_not_codes_salts_or_digests(send_board):
    edition = making.draft(send_board)
    submit.withdraw_edition(edition=edition, reason="Sam Jones asked for it.", by=send_board.lead)
    entered = LedgerPayload.objects.filter(entry__subject=f"person:{send_board.clerk.pk}").first()
    payload = json.loads(entered.canonical)

    matches = {match.kind: match.says for match in subject_access.search_by_name("Sam Jones")}

    assert matches == {"document version": "why it was changed: Sam Jones asked for it."}
    for number_or_code in (payload["salt"], payload["row"]["name"]["salted"], Post.LEAD_OFFICER):
        # The lead officer's email address has the name of the post.
        assert {match.kind for match in subject_access.search_by_name(number_or_code)} <= {"user"}


def test_body_filter_covers_snapshots_and_files(send_board, wellbeing, protection):
    edition = making.draft(send_board, "Sam Jones leads.")
    page = edition.page.specific
    page.body = approval_rounds.body_of("Sam Jones leads.", approval_rounds.document("about-sam.txt", b"Sam Jones"))
    page.save_revision(user=send_board.lead.user)
    making.submit(edition, making.route(send_board), send_board)
    screen = reverse("governance_admin:disclosure")
    officer = officers.signed_in(protection, role="Data protection officer")

    assert "submitted version" in {
        each.kind for each in subject_access.search_by_name("Sam Jones", body=send_board.body)
    }
    assert subject_access.search_by_name("Sam Jones", body=wellbeing.body) == []
    assert "about-sam.txt" in officers.text(officer.get(screen, {"name": "Nobody", "body": send_board.body.pk}))
    assert "about-sam.txt" not in officers.text(officer.get(screen, {"name": "Nobody", "body": wellbeing.body.pk}))


@pytest.mark.parametrize(
    "typed",
    [
        "SAM O'NEIL",
        "Sam  O’Neil",
        "Sam\u00a0O'Neíl",
        'Sam <a href="/x">O\'N</a>eil',
        '<a href="/x" title="Sam O\'Neil">he</a>',
    ],
)
def test_finds_name_in_any_spelling(send_board, typed):
    """A different apostrophe or a link must not hide a match."""
    minutes_actions.write_minutes(
        meeting=making.item(send_board).meeting, text=f"Then {typed} spoke.", by=send_board.clerk
    )

    for query in ("Sam O'Neil", "sam  o’neil"):
        assert [each.kind for each in subject_access.search_by_name(query)] == ["minutes"]
    assert subject_access.search_by_name("Sam Jones") == []
    assert subject_access.search_by_name("\u200b") == []


def test_finds_a_name_in_a_draft_and_its_revisions():
    cast = approval_rounds.boards()
    edition = approval_rounds.draft(cast, "<b>Zoë</b>&nbsp;O’Quill waited.")
    page = edition.page.specific
    page.body = approval_rounds.body_of("Ask Zoe O&#x27;Quill.</p><p>Nobody else.")
    page.save_revision()
    page.save_revision()

    matches = subject_access.search_by_name("zoe o'quill", body=cast.board)

    assert [(match.kind, match.says) for match in matches] == [
        ("draft", "in an earlier version of “Strategy 2026”: Zoë O’Quill waited."),
        ("draft", "in “Strategy 2026”: Ask Zoe O'Quill."),
    ]
    assert subject_access.search_by_name("Quill", until=date(2020, 1, 1)) == []
