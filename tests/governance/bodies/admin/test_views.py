"""Admin views for bodies and people."""

from io import StringIO

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth import get_user_model
from django.core.management import CommandError, call_command
from django.urls import reverse

from governance.bodies.actions import appointments, registers
from governance.models import Appointment, Body, Membership, Person, Post, Terms
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db


@pytest.fixture
def newcomer(cast) -> Person:
    return registers.save_record(row=Person(name="Noor Vice"), by=approval_rounds.BY)


def inspect(body: Body) -> str:
    return reverse("governance_bodies_modeladmin_inspect", args=[body.pk])


def test_a_boards_name_opens_its_page(cast, clerk):
    listing = BeautifulSoup(clerk.get(reverse("governance_bodies_modeladmin_index")).content, "html.parser")

    assert listing.find("a", string=cast.board.name)["href"] == inspect(cast.board)


def test_a_clerk_appoints_someone_and_it_is_in_the_ledger(cast, clerk, newcomer):
    before = officers.entries()
    sent = {"person": newcomer.pk, "post": "vice_chair", "valid_from": "2026-01-01"}

    response = clerk.post(reverse("governance_admin:appointment-new", args=[cast.board.pk]), sent, follow=True)

    assert Appointment.objects.get(person=newcomer).post == "vice_chair"
    assert officers.entries() == before + 1
    assert "Rowan Clerk made an appointment: Noor Vice, vice chair of SEND Board." in officers.text(response)
    assert "Noor Vice cannot sign in. Link an account to them" in officers.text(response)


def test_body_page_warns_when_clerk_cannot_sign_in(cast, clerk):
    assert "has no clerk who can sign in" not in officers.text(clerk.get(inspect(cast.board)))
    lead = officers.signed_in(cast.lead)
    cast.clerk.user.is_active = False
    cast.clerk.user.save()

    shown = officers.text(lead.get(inspect(cast.board)))

    assert "has no clerk who can sign in" in shown
    assert "Any other clerk can appoint one here" in shown
    assert "their account is deactivated" in shown


def test_nobody_appoints_themselves(cast, clerk):
    sent = {"person": cast.clerk.pk, "post": "chair", "valid_from": "2026-01-01"}

    response = clerk.post(reverse("governance_admin:appointment-new", args=[cast.board.pk]), sent)

    assert "You cannot appoint yourself." in officers.text(response)
    assert not Appointment.objects.filter(person=cast.clerk, post="chair").exists()


def test_only_clerk_can_appoint(cast, newcomer):
    chair = officers.signed_in(cast.chair)
    url = reverse("governance_admin:appointment-new", args=[cast.board.pk])
    before = officers.entries()

    assert "Only the clerk of the SEND Board can do this" in officers.text(chair.get(url))
    chair.post(url, {"person": newcomer.pk, "post": "clerk", "valid_from": "2026-01-01"})

    assert officers.entries() == before


def test_a_member_is_seated_and_their_seat_ended(cast, clerk, newcomer):
    sent = {"person": newcomer.pk, "seat": "nhs", "voting": "on", "public_form": "seat", "valid_from": "2026-01-01"}
    clerk.post(reverse("governance_admin:membership-new", args=[cast.board.pk]), sent)
    membership = Membership.objects.get(person=newcomer)

    clerk.post(reverse("governance_admin:end", args=["membership", membership.pk]), {"on": "2026-06-30"})

    membership.refresh_from_db()
    assert f"{membership.valid_to}" == "2026-06-30"


def test_composite_terms_are_entered_once_the_old_ones_ended(cast, clerk):
    url = reverse("governance_admin:terms-new", args=[cast.board.pk])
    sent = {"legal_kind": "partnership", "valid_from": "2026-01-01", "quorum_setting": "rule"}
    sent |= {
        "deciding": "votes",
        "confirming": "sheet",
        "papers_days": "3",
        "call_in_members": "3",
        "substitutes": "on",
    }

    incomplete = clerk.post(url, sent)
    overlapping = clerk.post(url, sent | {"at_least": "7", "seat_nhs": "1"})
    clerk.post(reverse("governance_admin:end", args=["terms", cast.board.terms.get().pk]), {"on": "2025-12-31"})
    clerk.post(url, sent | {"at_least": "7", "seat_nhs": "1"})

    assert "Enter the minimum number of members" in officers.text(incomplete)
    assert "already has terms of reference for that period" in officers.text(overlapping)
    agreed = Terms.objects.get(quorum="rule")
    assert agreed.quorum_rule == {"at_least": 7, "among_them": [{"seat": "nhs", "at_least": 1}]}
    assert (agreed.confirming, agreed.papers_days, agreed.substitutes) == (Terms.Confirming.SHEET, 3, True)


def test_new_terms_default_to_previous_terms(cast, clerk):
    """Changing one setting must not reset the legal kind or the quorum."""
    url = reverse("governance_admin:terms-new", args=[cast.board.pk])
    before = cast.board.terms.get()
    clerk.post(reverse("governance_admin:end", args=["terms", before.pk]), {"on": "2025-12-31"})
    shown = clerk.get(url).context["form"]
    data = {field.name: field.value() for field in shown if field.value() not in (None, False, "")}

    clerk.post(url, data | {"valid_from": "2026-01-01", "substitutes": "on"})

    new = Terms.objects.get(valid_from="2026-01-01")
    same = ("legal_kind", "quorum", "quorum_rule", "deciding", "confirming", "papers_days", "call_in_days")
    assert [getattr(new, name) for name in same] == [getattr(before, name) for name in same]
    assert new.substitutes


def test_clerk_adds_person_but_cannot_relink_accounts(cast, clerk):
    create = reverse("governance_people_modeladmin_create")
    clerk.post(create, {"name": "Ida New", "organisation": "ICB", "user": ""})
    added = Person.objects.get(name="Ida New")

    mine = clerk.post(create, {"name": "Me too", "organisation": "", "user": cast.clerk.user.pk})
    edit = reverse("governance_people_modeladmin_edit", args=[cast.chair.pk])
    theirs = clerk.post(edit, {"name": "Rowan Chair", "organisation": "", "user": ""})

    assert added.history.get().history_user_id == cast.clerk.user.pk
    assert "You cannot link your own account." in officers.text(mine)
    assert "already linked to another account" in officers.text(theirs)
    cast.chair.refresh_from_db()
    assert cast.chair.user is not None


def test_clerk_cannot_link_own_account_to_another_person(cast, clerk, newcomer):
    edit = reverse("governance_people_modeladmin_edit", args=[newcomer.pk])

    clerk.post(edit, {"name": "Noor Vice", "organisation": "", "user": cast.clerk.user.pk})

    newcomer.refresh_from_db()
    assert newcomer.user is None


def test_list_search_and_inspect_bodies(cast):
    auditor = accounts.signed_in("Auditor")
    bodies = reverse("governance_bodies_modeladmin_index")

    found = officers.text(auditor.get(f"{bodies}?q=wellbeing&official_record__exact=here"))
    shown = officers.text(auditor.get(inspect(cast.board)))

    assert "Health and Wellbeing Board" in found
    assert inspect(cast.board) not in found
    assert "Chair: Rowan Chair" in shown
    assert reverse("governance_admin:appointment-new", args=[cast.board.pk]) not in shown


def test_a_command_makes_the_first_clerk_of_a_new_site(db):
    user = get_user_model().objects.create_user("first@example.org", first_name="Fay", last_name="First")

    for _ in range(2):
        call_command("appoint", "first@example.org", body="New Board", stdout=StringIO())

    assert Appointment.objects.get().person.user == user
    with pytest.raises(CommandError, match="No account has the email address"):
        call_command("appoint", "nobody@example.org", body="New Board")


def test_clerk_cannot_edit_another_board(cast, clerk):
    """Covers the board's name, its route, and its chair's name and linked account."""
    other = making.board("Schools Forum")
    registers.unlink_account(user=other.chair.user, by=approval_rounds.BY)
    other.chair.refresh_from_db()
    route = making.route(other)
    stage, newcomer = route.stages.get(), get_user_model().objects.create_user("new@example.org")

    clerk.post(reverse("governance_bodies_modeladmin_edit", args=[other.body.pk]), {"name": "Mine", "slug": "mine"})
    clerk.post(
        reverse("governance_people_modeladmin_edit", args=[other.chair.pk]),
        {"name": "Mine", "organisation": "", "user": newcomer.pk},
    )
    clerk.post(
        reverse("route_stages_admin:edit", args=[stage.pk]),
        {
            "route": route.pk,
            "number": 1,
            "body": cast.board.pk,
            "purpose": "note",
            "notice_days": 0,
            "accepts": ["noted"],
            "effective_after_days": 0,
            "amending": "concur",
        },
    )

    for row in (other.body, other.chair, stage):
        row.refresh_from_db()
    assert (other.body.name, other.chair.name, other.chair.user) == ("Schools Forum", "Schools Forum Chair", None)
    assert stage.body == other.body


def test_linking_an_account_needs_the_clerk_of_every_board(cast, clerk, newcomer):
    other = making.board("Schools Forum")
    for body in (cast.board, other.body):
        appointments.appoint(person=newcomer, body=body, post=Post.VICE_CHAIR, valid_from=making.LONG_AGO, by=making.BY)
    account = get_user_model().objects.create_user("noor@example.org")

    said = officers.text(
        clerk.post(
            reverse("governance_people_modeladmin_edit", args=[newcomer.pk]),
            {"name": newcomer.name, "organisation": "", "user": account.pk},
        )
    )

    newcomer.refresh_from_db()
    assert newcomer.user is None
    assert "This person holds a post or seat at the Schools Forum. Only someone who is clerk" in said


def test_body_slug_defaults_from_name(clerk):
    sent = {"name": "Early Years Board", "slug": "", "official_record": "here"}

    clerk.post(reverse("governance_bodies_modeladmin_create"), sent)

    assert Body.objects.get(name="Early Years Board").slug == "early-years-board"


@pytest.mark.parametrize(
    ("legal_kind", "saved"), [("executive", (5, 2)), ("officer", (5, 2)), ("partnership", (None, 3))]
)
def test_call_in_settings_are_saved_only_for_executive_bodies(cast, clerk, legal_kind, saved):
    clerk.post(reverse("governance_admin:end", args=["terms", cast.board.terms.get().pk]), {"on": "2025-12-31"})
    data = {"legal_kind": legal_kind, "valid_from": "2026-01-01", "quorum_setting": "none", "papers_days": "5"}
    data |= {"deciding": "not_recorded", "confirming": "chair", "call_in_days": "5", "call_in_members": "2"}

    clerk.post(reverse("governance_admin:terms-new", args=[cast.board.pk]), data)

    terms = cast.board.terms.get(valid_from="2026-01-01")
    assert (terms.call_in_days, terms.call_in_members) == saved
