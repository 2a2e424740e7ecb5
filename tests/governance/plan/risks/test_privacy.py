"""Only a plan's officers and board, and a risk's owner, can read a risk."""

import json

import pytest
from django.urls import reverse

from governance.audit import integrity
from governance.bodies.actions import appointments, memberships, registers
from governance.core.ledger import chain
from governance.models import Person, Post, Risk, Seat, SubmittedUpdate
from governance.overview.handover.selectors import list_responsibilities
from governance.plan.actions import years
from governance.plan.rounds.actions import review, rounds
from governance.privacy import subject_access
from tests.governance.plan.risks.support import DESCRIPTION, MITIGATION, download, get_link, open_round, send
from tests.governance.privacy.support import erase_row
from tests.governance.reports.packs import read_pack
from tests.governance.support import approval_rounds, officers
from tests.governance.support.approval_rounds import BY, LONG_AGO
from tests.wording import REVIEWED_BEFORE_PUBLICATION

PRIVATE = ("Quill", "another provider", "stalled")


def find_private(text):
    return [words for words in PRIVATE if words in str(text)]


@pytest.fixture
def round(client, plan, risk):
    """An open round with an accepted update on the risk."""
    round = open_round(plan.year)
    send(client, get_link(round, risk))
    review.publish_updates(year=plan.year, update_ids=[SubmittedUpdate.objects.get().pk], by=BY)
    return round


@pytest.fixture
def outsider(cast):
    """The lead officer of another board."""
    person = registers.save_record(row=Person(name="Ola Other", user=officers.account("other")), by=BY)
    appointments.appoint(person=person, body=cast.wellbeing, post=Post.LEAD_OFFICER, valid_from=LONG_AGO, by=BY)
    return person


def test_a_member_needs_only_a_seat_on_the_board(cast, plan):
    member = officers.signed_in(plan.owner, role="Board member")
    index = reverse("risks_admin:index")
    register = reverse("risks_admin:register", args=[plan.year.pk])
    assert not find_private(member.get(index).text)
    assert member.get(register).url == "/admin/"

    memberships.seat_member(
        person=plan.owner, public_form="seat", body=cast.board, seat=Seat.NHS, valid_from=LONG_AGO, by=BY
    )

    assert index in member.get("/admin/").text
    assert DESCRIPTION in member.get(index).text
    assert MITIGATION in member.get(register).text


def test_another_boards_officer_finds_it_on_no_screen(plan, risk, round, outsider):
    client = officers.signed_in(outsider, role="Lead officer")
    readable = [
        reverse("risks_admin:index"),
        reverse("plan_admin:year", args=[plan.year.pk]),
        reverse("plan_admin:next", args=[plan.year.pk]),
        reverse("rounds_admin:round", args=[round.pk]),
        reverse("rounds_admin:close", args=[round.pk]),
        reverse("governance_admin:ledger"),
        reverse("governance_admin:handover", args=[risk.owner.pk]),
    ]
    refused = [
        reverse("risks_admin:register", args=[plan.year.pk]),
        *(reverse(f"risks_admin:{name}", args=[risk.pk]) for name in ("edit", "close", "reopen", "update")),
        reverse("rounds_admin:answer", args=[round.pk, f"risk-{risk.pk}"]),
        reverse("governance_admin:record", args=["risk", risk.pk]),
    ]

    for url in readable:
        page = client.get(url)
        assert (page.status_code, find_private(page.text)) == (200, []), url
    for url in refused:
        assert client.get(url).status_code in (302, 404), url
    assert not find_private(client.get(reverse("governance_admin:act", args=["risk", risk.pk, "erase"])).text)
    assert "Nia Nurse" not in client.get(reverse("rounds_admin:round", args=[round.pk])).text
    assert "likelihood" not in client.get(reverse("governance_admin:ledger")).text
    assert not find_private(download(client, "round-workbook", round))
    [responsibility] = list_responsibilities(risk.owner, by=outsider)
    assert responsibility.errors


def test_only_the_private_workbook_has_it(lead, plan, round):
    private = download(lead, "round-workbook", round)

    assert find_private(private["Risks"])
    assert private["Summary"][0][0].startswith("Private")
    assert not find_private(download(lead, "round-workbook", round, risks="no"))
    assert not find_private(download(lead, "workbook", plan.year))


def test_it_stays_out_of_the_ledger_snapshots_and_public_pages(cast, client, plan, round, tmp_path):
    rounds.close_round(round=round, by=BY)
    revised = years.start_revision(year=plan.year, reason="Less money.", by=cast.lead)
    approval_rounds.adopt(cast, revised.edition)
    chain.export(tmp_path / "ledger")
    ledger = (tmp_path / "ledger").read_text()

    pages = [client.get(row.get_absolute_url()).text for row in (plan.year, plan.priority)]
    assert not find_private([ledger, pages, [(pin.html, pin.content) for pin in revised.edition.pins.all()]])
    entries = [json.loads(line) for line in ledger.splitlines()]
    rows = [entry["payload"]["row"] for entry in entries if entry.get("subject", "").startswith("risk:")]
    assert {tuple(row[name]) for row in rows for name in ("likelihood", "impact", "owner_id")} == {("salted",)}


def test_it_stays_out_of_the_inspection_pack(plan, round):
    rounds.close_round(round=round, by=BY)

    pack = read_pack()

    assert plan.action.title in pack["plan.html"]
    assert not find_private(pack)


def test_emails_give_only_its_number(client, plan, risk, mailoutbox, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        send(client, get_link(open_round(plan.year), risk))
        review.return_update(update=SubmittedUpdate.objects.get(), reason="Why have talks stalled?", by=BY)

    bodies = [email.body for email in mailoutbox if email.to == [risk.owner.email]]
    assert ["Risk 1" in body for body in bodies] == [True, True]
    assert "Risks are never published." in bodies[0]
    assert REVIEWED_BEFORE_PUBLICATION not in bodies[0]
    assert not find_private([(email.subject, email.body) for email in mailoutbox])


def test_its_text_can_be_found_and_erased_with_its_copies(cast, plan, risk, round, monitoring, protection):
    years.start_next_plan(previous=plan.year, by=cast.lead)
    matches = subject_access.search_by_name("Quentin Quill")
    assert [(match.model_name, DESCRIPTION in match.says) for match in matches] == [("risk", True)] * 2
    officer = officers.signed_in(protection, role="Data protection officer")
    assert "Request erasure" in officer.get(matches[0].url).text

    erase_row(risk, monitoring, protection)

    stored = [Risk.objects.values(), Risk.history.values(), SubmittedUpdate.objects.values()]
    assert not find_private([list(rows) for rows in stored])
    assert Risk.objects.get(pk=risk.pk).salt != risk.salt
    assert integrity.verify().problems == ()
