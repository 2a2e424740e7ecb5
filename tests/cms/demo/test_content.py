"""What can be tried in the demonstration, because it has somebody to do it and something to do it to."""

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.models import User
from governance.audit import integrity
from governance.models import Access, Appointment, Basis, Body, Decision, Meeting, Post
from governance.rules import effective_dates
from governance.states import CallInState
from localoffer.listings.questionnaire import SCHOOL_QUESTIONS
from localoffer.models import Service
from tests.governance.support import officers


def test_the_clerk_can_take_in_a_meeting_whose_record_is_elsewhere(demonstration, client):
    client.force_login(User.objects.get(email="clerk@example.org"), backend=officers.BACKEND)

    shown = officers.text(client.get(reverse("governance_admin:import-meeting")))

    assert "You must be the clerk of a body whose official record" not in shown
    assert "Schools Forum" in shown
    assert Body.objects.get(official_record=Body.OfficialRecord.ELSEWHERE).slug == "schools-forum"
    assert client.get("/bodies/schools-forum/").status_code == 200


def test_scrutiny_has_an_officer_of_its_own(demonstration):
    appointed = Appointment.objects.get(post=Post.SCRUTINY_OFFICER)
    assert appointed.person.user.email == "scrutiny@example.org"

    assert appointed.body.slug == "scrutiny-board-2"
    assert not Appointment.objects.filter(post=Post.MONITORING_OFFICER, person=appointed.person).exists()


def test_one_member_of_the_executive_decided_alone_and_was_called_in(demonstration, client):
    decision = Decision.objects.get(basis=Basis.INDIVIDUAL_EXECUTIVE, is_key=True)
    (call_in,) = decision.call_ins.all()

    assert decision.is_key
    assert decision.confirmation.confirmed_by.user.email == "cabinet@example.org"
    assert (call_in.state, effective_dates.starts_on(decision)) == (
        CallInState.UPHELD,
        timezone.localdate(call_in.heard_at.starts_at),
    )
    shown = officers.text(client.get(f"/decisions/{decision.pk}/"))
    assert "called in" in shown.lower()
    assert "key decision" in shown.lower()
    assert integrity.verify().is_whole


def test_what_was_decided_in_private_between_meetings_shows_its_lawful_public_part_alone(demonstration, client):
    decision = Decision.objects.get(basis=Basis.INDIVIDUAL_EXECUTIVE, access=Access.EXEMPT)

    for address in (f"/decisions/{decision.pk}/", f"/decisions/{decision.pk}.json", "/decisions/", "/decisions.csv"):
        shown = client.get(address).content.decode()
        assert "A fee for taking children to school" in shown
        assert "Larkspur Minibuses" not in shown
    page = officers.text(client.get(f"/decisions/{decision.pk}/"))
    assert "be agreed" in page
    assert "paragraph 3 of Schedule 12A" in page


def test_a_school_answers_all_of_the_older_questions(demonstration, client):
    school = Service.objects.get(name__startswith="Dyers’ Croft")

    shown = officers.text(client.get(school.get_absolute_url()))

    assert [question for question in SCHOOL_QUESTIONS if question not in shown] == []
    assert "Every child goes on every trip." in shown


@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("Plumstone Nursery", "Number at Ofsted: EY000000."),
        ("Sit-In: a trained sitter in your own home", "Number at the Care Quality Commission: 1-000000000."),
        ("Warm water sessions at Otterlade", "Charity number 0000000"),
    ],
)
def test_who_runs_a_listing_has_a_number_at_those_who_watch_over_it(name, said, demonstration, client):
    shown = officers.text(client.get(Service.objects.get(name=name).get_absolute_url()))

    assert said in shown


def test_meetings_are_on_weekdays(demonstration):
    weekdays = {timezone.localtime(meeting.starts_at).isoweekday() for meeting in Meeting.objects.all()}

    assert weekdays
    assert weekdays <= {1, 2, 3, 4, 5}
