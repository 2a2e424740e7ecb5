"""Finding post holders who lack the role for their post."""

import pytest
from django.contrib.auth.models import Group

from governance.bodies import access
from governance.bodies.actions import appointments, memberships
from governance.models import LegalKind, Post, Seat, Terms
from tests.factories import governance as making

pytestmark = pytest.mark.django_db


def list_missing_roles(person):
    return [problem.role for problem in access.list_missing_roles() if problem.person == person]


@pytest.mark.parametrize(
    ("post", "role", "missing"),
    [
        (Post.CHAIR, "Board member", ["Chair"]),
        (Post.CHAIR, "Scrutiny officer", []),
        (Post.LEAD_OFFICER, "Chair", ["Lead officer"]),
        (Post.RESPONDER, "Editor", ["Responder"]),
    ],
)
def test_a_role_is_missing_only_if_its_permissions_are(send_board, post, role, missing):
    person = making.person("Sam Next", signs_in=True)
    person.user.groups.add(Group.objects.get(name=role))
    appointments.appoint(person=person, body=send_board.body, post=post, valid_from=making.LONG_AGO, by=making.BY)

    assert list_missing_roles(person) == missing


@pytest.mark.parametrize(
    ("kind", "missing"), [(LegalKind.INDIVIDUAL_MEMBER, ["Cabinet Member"]), (LegalKind.PARTNERSHIP, [])]
)
def test_only_a_cabinet_members_seat_needs_a_role(kind, missing):
    person = making.person("Sam Next", signs_in=True)
    body = making.board(kind=kind).body
    memberships.seat_member(person=person, body=body, seat=Seat.COUNCILLOR, valid_from=making.LONG_AGO, by=making.BY)

    assert list_missing_roles(person) == missing


def test_a_chair_who_confirms_by_link_needs_no_role():
    assert list_missing_roles(making.board(confirming=Terms.Confirming.LINK).chair) == []
