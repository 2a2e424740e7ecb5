"""Demo boards, with their terms of reference and invented members."""

from datetime import date, time, timedelta
from functools import partial
from typing import Any

from django.contrib.auth.models import Group
from django.utils.text import slugify

from cms.launch.demo.accounts import ACCOUNTS
from cms.launch.demo.governance.steps import BOARD, CABINET, COMMAND, HEALTH_BOARD, INVENTED, SCRUTINY, get_person
from cms.models import User
from governance.bodies.actions import appointments, memberships, registers, terms
from governance.models import (
    Body,
    LegalKind,
    Membership,
    Person,
    Post,
    Seat,
    Terms,
)

SINCE = date(2023, 9, 1)

COUNCIL = "Coventry City Council (demonstration)"
ORGANISATIONS = {
    Seat.COUNCILLOR: COUNCIL,
    Seat.COUNCIL_OFFICER: COUNCIL,
    Seat.PUBLIC_HEALTH: COUNCIL,
    Seat.NHS: "Integrated Care Board (demonstration)",
    Seat.SCHOOL: "Schools Partnership (demonstration)",
    Seat.VOLUNTARY: "Voluntary Sector Alliance (demonstration)",
}

# Seat, job title and an invented name.
BOARD_SEATS = (
    (Seat.COUNCIL_OFFICER, "Director of Children’s Services", "Amara Linfield"),
    (Seat.COUNCIL_OFFICER, "Head of SEND", "Bernard Cole"),
    (Seat.COUNCILLOR, "", "Councillor Joan Attwater"),
    (Seat.COUNCILLOR, "", "Councillor Idris Penhale"),
    (Seat.NHS, "Designated Clinical Officer", "Farida Moss"),
    (Seat.NHS, "Director of Commissioning", "Gwen Tarrant"),
    (Seat.PUBLIC_HEALTH, "Director of Public Health", "Hugh Bellamy"),
    (Seat.SCHOOL, "", "Ingrid Vale"),
    (Seat.SCHOOL, "", "Jonas Whitcombe"),
    (Seat.SCHOOL, "", "Karen Oldroyd"),
    (Seat.PARENT_CARER, "", "Latif Rahmani"),
    (Seat.PARENT_CARER, "", "Mary Stokes"),
    (Seat.YOUNG_PERSON, "", "Noor Haddow"),
    (Seat.VOLUNTARY, "", "Oscar Pym"),
)
HEALTH_SEATS = (
    (Seat.COUNCILLOR, "", "Councillor Peter Granger"),
    (Seat.COUNCILLOR, "", "Councillor Ruth Elsmore"),
    (Seat.COUNCILLOR, "", "Councillor Sanjit Bhavra"),
    (Seat.COUNCILLOR, "", "Councillor Tessa Wynn"),
    (Seat.NHS, "Chief Executive", "Uma Chandra"),
    (Seat.NHS, "Medical Director", "Victor Holroyd"),
    (Seat.PUBLIC_HEALTH, "Director of Public Health", "Wanda Ferris"),
    (Seat.COUNCIL_OFFICER, "Director of Children’s Services", "Xavier Dunn"),
    (Seat.COUNCIL_OFFICER, "Director of Adult Services", "Yvonne Marsh"),
    (Seat.VOLUNTARY, "", "Zachary Poole"),
)


def create_people() -> None:
    """Create a Person for each governance account."""
    for account in ACCOUNTS:
        if account.group not in {"Editor", "Auditor", "Administrator"}:
            user = User.objects.get(email=account.email)
            registers.save_record(row=Person(name=user.get_full_name(), organisation=COUNCIL, user=user), by=COMMAND)


def create_bodies() -> dict[str, Body]:
    board_quorum = _build_quorum(7, Seat.COUNCILLOR, Seat.NHS, Seat.PARENT_CARER)
    health_quorum = _build_quorum(5, Seat.COUNCILLOR, Seat.NHS, Seat.PUBLIC_HEALTH)
    bodies = {
        "workshop": _create_body("SEND strategy workshop", "send-strategy-workshop", LegalKind.WORKSHOP),
        "board": _create_body("SEND and AP Partnership Board", BOARD, LegalKind.PARTNERSHIP, board_quorum),
        "health": _create_body("Health and Wellbeing Board", HEALTH_BOARD, LegalKind.COUNCIL_COMMITTEE, health_quorum),
        "scrutiny": _create_body("Education and Children’s Services Scrutiny Board (2)", SCRUTINY, LegalKind.SCRUTINY),
        "cabinet": _create_body("Cabinet Member", CABINET, LegalKind.INDIVIDUAL_MEMBER),
        "forum": _create_body(
            "Schools Forum",
            "schools-forum",
            LegalKind.COUNCIL_COMMITTEE,
            about="How the money for schools is shared out. Its minutes are kept in the council’s own system.",
            official_record=Body.OfficialRecord.ELSEWHERE,
        ),
    }
    _seat_members(bodies["board"], BOARD_SEATS, chair=get_person("chair"))
    _seat_members(bodies["health"], HEALTH_SEATS, chair=get_person("hwb-chair"))
    appoint = partial(appointments.appoint, valid_from=SINCE, by=COMMAND)
    for person, post, body in (
        ("lead", Post.LEAD_OFFICER, "board"),
        ("clerk", Post.CLERK, "board"),
        ("clerk", Post.CLERK, "health"),
        ("clerk", Post.CLERK, "workshop"),
        ("clerk", Post.CLERK, "scrutiny"),
        ("clerk", Post.CLERK, "cabinet"),
        ("clerk", Post.CLERK, "forum"),
        ("chair", Post.CHAIR, "board"),
        ("hwb-chair", Post.CHAIR, "health"),
        # Not the monitoring officer (Local Government Act 2000, section 9FB(4)).
        ("scrutiny", Post.SCRUTINY_OFFICER, "scrutiny"),
        ("responder", Post.RESPONDER, "cabinet"),
    ):
        appoint(person=get_person(person), body=bodies[body], post=post)
    for person, post in (("monitoring", Post.MONITORING_OFFICER), ("dpo", Post.DATA_PROTECTION_OFFICER)):
        appoint(person=get_person(person), body=None, post=post)
    _seat_members(bodies["cabinet"], (), chair=get_person("cabinet"))
    memberships.seat_member(
        person=get_person("member"),
        body=bodies["board"],
        seat=Seat.VOLUNTARY,
        voting=False,
        valid_from=SINCE,
        by=COMMAND,
    )
    return bodies


def add_joiner_and_leaver(scrutiny: Body, today: date) -> None:
    """Give the administrator a post holder to invite and an account to close."""
    appoint = partial(appointments.appoint, body=scrutiny, post=Post.SCRUTINY_OFFICER, by=COMMAND)
    joiner = Person(name="Ines Calder", organisation=COUNCIL, email="ines-calder@example.org")
    appoint(person=registers.save_record(row=joiner, by=COMMAND), valid_from=today + timedelta(weeks=8))

    account = User.objects.create_user("leaver@example.org", first_name="Wyn", last_name="Pellow")
    account.groups.add(Group.objects.get(name="Scrutiny officer"))
    leaver = Person(name=account.get_full_name(), organisation=COUNCIL, user=account)
    appoint(person=registers.save_record(row=leaver, by=COMMAND), valid_from=SINCE, valid_to=date(2024, 8, 31))


def _build_quorum(size: int, *seats: Seat) -> dict[str, Any]:
    return {"at_least": size, "among_them": [{"seat": seat, "at_least": 1} for seat in seats]}


def _create_body(name: str, slug: str, kind: LegalKind, quorum_rule: dict | None = None, **fields: Any) -> Body:
    body = registers.save_record(row=Body(name=name, slug=slug, **fields), by=COMMAND)
    can_be_called_in = kind in (LegalKind.EXECUTIVE, LegalKind.INDIVIDUAL_MEMBER)
    terms.agree_terms(
        body=body,
        legal_kind=kind,
        quorum_setting=Terms.Quorum.RULE if quorum_rule else Terms.Quorum.NOT_RECORDED,
        quorum_rule=quorum_rule,
        clause=INVENTED if quorum_rule else "",
        call_in_days=5 if can_be_called_in else None,
        call_in_until=time(17) if can_be_called_in else None,
        call_in_members=2 if can_be_called_in else 3,
        publishing=Terms.Publishing.CONFIRMED,
        valid_from=SINCE,
        by=COMMAND,
    )
    return body


def _seat_members(body: Body, seats: tuple[tuple[Seat, str, str], ...], *, chair: Person) -> None:
    """Appoint the chair and the invented members to their seats."""
    seat_member = partial(memberships.seat_member, body=body, valid_from=SINCE, by=COMMAND)
    seat_member(person=chair, seat=Seat.COUNCILLOR, public_form=Membership.PublicForm.NAME)
    for seat, post_title, name in seats:
        # One member of each board has no address, so that the clerk sees the warning.
        email = "" if seat == Seat.VOLUNTARY else f"{slugify(name)}@example.org"
        person = registers.save_record(
            row=Person(name=name, organisation=ORGANISATIONS.get(seat, ""), email=email), by=COMMAND
        )
        seat_member(person=person, seat=seat, post_title=post_title)
