"""Adding members and officers, one at a time or from a pasted list."""

import pytest
from django.core import mail
from django.core.exceptions import ValidationError
from django.urls import reverse

from cms.appointments.forms import PeopleField
from cms.models import User
from governance.bodies.actions import registers
from governance.core.ledger.actors import Command
from governance.models import Person
from tests.errors import raises_code

pytestmark = pytest.mark.usefixtures("send_email_without_a_commit")


def add(client, body, **data):
    return client.post(reverse("appointments:add-person"), {"body": body.pk, "valid_from": "2020-01-01", **data})


def paste(client, body, text):
    data = {"body": body.pk, "valid_from": "2020-01-01", "people": text}
    return client.post(reverse("appointments:paste-people"), data)


def test_one_form_adds_a_seat_a_post_and_an_account(admin, board):
    add(admin, board, name="Vic Hale", seat="school", voting="on", post="vice_chair", email="Vic@example.org")

    person = Person.objects.get(user__email="vic@example.org")
    assert (person.memberships.get().seat, person.appointments.get().post) == ("school", "vice_chair")
    assert person.user.groups.get().name == "Chair"
    assert not person.user.has_usable_password()
    assert mail.outbox[-1].to == ["vic@example.org"]


@pytest.mark.everyday
def test_a_clerk_pastes_a_list_from_the_board_page(clerk, board):
    page = clerk.get(reverse("governance_bodies_modeladmin_inspect", args=[board.pk]))
    assert f"{reverse('appointments:paste-people')}?body={board.pk}" in page.text

    paste(clerk, board, "Full name\tSeat\tVoting\r\nO'Neil, Jo\tYoung people's representative\tNo\r\n")

    seat = board.memberships.get(person__name="O'Neil, Jo")
    assert (seat.seat, seat.voting) == ("young_person", False)


def test_a_clerk_cannot_create_an_account_and_the_rest_of_the_list_is_not_saved(clerk, board):
    response = paste(
        clerk, board, "Name,Seat,Post,Email\nAl Fox,councillor,,\nBo Lin,councillor,Vice chair,bo@example.org"
    )

    assert "Line 3: bo@example.org has no account" in response.text
    assert not Person.objects.filter(name="Al Fox").exists()
    assert not User.objects.filter(email="bo@example.org").exists()


def test_a_clerk_adds_a_members_address_without_an_account(clerk, board):
    add(clerk, board, name="Bo Lin", seat="councillor", email="bo@example.org")
    again = add(clerk, board, name="Bo Lin", seat="school", email="other@example.org")

    assert "different email address" in again.text
    assert Person.objects.get(name="Bo Lin").email == "bo@example.org"
    assert not User.objects.filter(email="bo@example.org").exists()


def test_a_clerk_cannot_appoint_themselves(clerk, board):
    assert add(clerk, board, name="Cleo Marsh", post="chair", email="clerk@example.org").status_code == 422
    assert board.appointments.filter(post="chair").count() == 1


def test_an_address_that_belongs_to_someone_else_is_rejected(admin, board):
    assert "belongs to Lee Dunn" in add(admin, board, name="Al Fox", post="chair", email="lead@example.org").text


def test_other_officers_cannot_add_people(client, board):
    client.force_login(User.objects.get(email="lead@example.org"))

    assert add(client, board, name="Al Fox", seat="councillor").status_code == 422
    assert not Person.objects.filter(name="Al Fox").exists()


def test_a_name_that_two_people_share_needs_an_organisation(admin, board):
    registers.save_record(row=Person(name="Nia Cole", organisation="A school"), by=Command("test"))

    assert "More than one person" in add(admin, board, name="Nia Cole", seat="school").text
    assert add(admin, board, name="Nia Cole", organisation="A school", seat="school").status_code == 302


def test_every_bad_line_is_reported():
    text = "Name,Seat,Voting,Email\nAl,mayor,,\n\n,councillor,,\nBo,councillor,maybe,\nCy,councillor,,cy@\nDi,,,\nEd,other,,"

    with pytest.raises(ValidationError) as raised:
        PeopleField().clean(text)

    assert [message.partition(":")[0] for message in raised.value.messages] == [f"Line {n}" for n in (2, 4, 5, 6, 7)]


@pytest.mark.parametrize(
    ("text", "code"),
    [("Al Fox\tcouncillor", "no_headings"), ("Name\tRole\nAl\tChair", "unknown_column"), ("Name\tSeat", "row_count")],
)
def test_a_list_needs_known_headings_and_people(text, code):
    with raises_code(ValidationError, code):
        PeopleField().clean(text)


def test_pasted_names_are_tidied_and_spreadsheet_errors_are_refused():
    [person] = PeopleField().clean('Name,Seat\n"Zoe\u0308\u00a0Ann\nFox",councillor')
    assert person.name == "Zoë Ann Fox"
    with pytest.raises(ValidationError) as raised:
        PeopleField().clean("Name,Seat\n#N/A,councillor")
    assert raised.value.error_list[0].code == "invalid_line"


def test_a_seat_is_offered_for_a_word_that_is_not_one(admin, board):
    url = reverse("appointments:paste-people")
    people = "Name,Seat\nAl Fox,Headteacher\nBo Ray,councillor\nCy Lee,Headteacher\nDi May,Police"
    data = {"body": board.pk, "valid_from": "2020-01-01", "people": people}

    form = admin.post(url, data).context["form"]
    school, police = (field for field in form if "_seat_" in field.name)
    assert (school.value(), police.value(), form["people"].value()) == ("school", "", people)
    assert not board.memberships.filter(person__name="Al Fox").exists()

    admin.post(url, data | {school.name: "school", police.name: "other"})
    seats = dict(board.memberships.values_list("person__name", "seat"))
    assert [seats[name] for name in ("Al Fox", "Bo Ray", "Cy Lee", "Di May")] == [
        "school",
        "councillor",
        "school",
        "other",
    ]
