"""The demo has the accounts and data needed to try each feature."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.launch.demo.governance import reform_plan
from cms.launch.onboarding.reachability import find_unreachable_pages
from cms.models import User
from governance.audit import integrity
from governance.core.ledger import corrections
from governance.models import (
    Access,
    Appointment,
    Basis,
    Body,
    Decision,
    Edition,
    Meeting,
    MeetingAction,
    PlanAmendment,
    PlanYear,
    Post,
    SubmittedUpdate,
)
from governance.plan.risks.selectors import list_open_risks
from governance.rules import effective_dates
from governance.states import CallInState, EditionState
from localoffer.listings.pictures import choose_picture
from localoffer.listings.questionnaire import SCHOOL_QUESTIONS
from localoffer.models import Booking, Schedule, Service
from localoffer.places_to_go.selectors import get_places
from signpost.dates import AcademicYear
from signpost.settable_clock import today
from tests.governance.support import officers
from tests.governance.support.todo import get_tasks


def test_clerk_can_import_a_meeting(demonstration, client):
    client.force_login(User.objects.get(email="clerk@example.org"))

    response = client.get(reverse("governance_admin:import-meeting"))

    assert "Schools Forum" in response.text
    assert Body.objects.get(official_record=Body.OfficialRecord.ELSEWHERE).slug == "schools-forum"
    assert client.get("/bodies/schools-forum/").status_code == 200


def test_demo_has_a_corrected_decision_and_action(demonstration):
    assert Decision.records.latest_versions().get(body__slug="nhs-commissioning-committee").corrected_on
    assert corrections.get_public_corrections(MeetingAction.objects.all())


def test_scrutiny_has_an_officer_of_its_own(demonstration):
    appointed = Appointment.objects.on(timezone.localdate()).get(post=Post.SCRUTINY_OFFICER)
    assert appointed.person.user.email == "scrutiny@example.org"

    assert appointed.body.slug == "scrutiny-board-2"
    assert not Appointment.objects.filter(post=Post.MONITORING_OFFICER, person=appointed.person).exists()


def test_demo_has_a_called_in_key_decision(demonstration, client):
    decision = Decision.records.get(basis=Basis.INDIVIDUAL_EXECUTIVE, is_key=True)
    (call_in,) = decision.call_ins.all()

    assert decision.is_key
    assert decision.confirmation.confirmed_by.user.email == "cabinet@example.org"
    assert (call_in.state, effective_dates.starts_on(decision)) == (
        CallInState.UPHELD,
        timezone.localdate(call_in.heard_at.starts_at),
    )
    text = officers.text(client.get(f"/decisions/{decision.pk}/"))
    assert "called in" in text.lower()
    assert "key decision" in text.lower()
    assert integrity.verify().is_whole


def test_exempt_delegated_decision_shows_only_its_public_summary(demonstration, client):
    decision = Decision.records.get(basis=Basis.INDIVIDUAL_EXECUTIVE, access=Access.EXEMPT)
    assert "Larkspur Minibuses" in decision.wording

    for url in (f"/decisions/{decision.pk}/", f"/decisions/{decision.pk}.json", "/decisions/", "/decisions.csv"):
        content = client.get(url).content.decode()
        assert "A fee for taking children to school" in content
        assert "Larkspur Minibuses" not in content
    page = officers.text(client.get(f"/decisions/{decision.pk}/"))
    assert "be agreed" in page
    assert "paragraph 3 of Schedule 12A" in page


def test_school_listing_answers_all_standard_questions(demonstration, client):
    school = Service.objects.get(name__startswith="Dyers’ Croft")

    text = officers.text(client.get(school.get_absolute_url()))

    assert [question for question in SCHOOL_QUESTIONS if question not in text] == []
    assert "Every child goes on every trip." in text


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Plumstone Nursery", "Registered with Ofsted: EY000000."),
        ("Sit-In: a trained sitter in your own home", "Registered with the Care Quality Commission: 1-000000000."),
        ("Warm water sessions at Otterlade", "Charity number 0000000"),
    ],
)
def test_listing_shows_regulator_registration_number(name, expected, demonstration, client):
    text = officers.text(client.get(Service.objects.get(name=name).get_absolute_url()))

    assert expected in text


def test_places_to_go_differ_in_what_families_filter_by(demonstration):
    places = get_places()

    assert len({place.listing.pk for place in places}) >= 20
    assert {place.listing.booking for place in places} == {Booking.BOOK_FIRST, Booking.TURN_UP, ""}
    assert {"free" in place.costs for place in places} == {True, False}
    for code in ("indoors", "step_free", "changing_places", "secure_site"):
        assert any(code in place.access.yes for place in places), code
        assert any(code in place.access.no for place in places), code
    assert all("/scenes/" in choose_picture(place.listing).drawing for place in places)


def test_the_sitemap_has_whats_on_places_to_go_and_the_school_finder(demonstration, client):
    text = client.get("/sitemap.xml").text

    for page in ("whats-on", "places-to-go", "schools"):
        assert f"/local-offer/{page}/</loc>" in text


def test_a_session_is_cancelled_in_the_coming_week(demonstration):
    week = {str(today() + timedelta(days=days)) for days in range(7)}
    sessions = Schedule.objects.filter(service__name="Save Point gaming club")

    assert week & {str(day) for session in sessions for day in session.except_dates}


def test_the_strategy_in_force_has_a_text_that_is_marked_as_invented(demonstration, client):
    edition = Edition.objects.get(document__slug="strategy", state=EditionState.IN_FORCE)

    page = officers.words(client.get(edition.get_absolute_url()))

    assert "Specialist places close to home" in page
    assert "This strategy is invented for the demonstration." in page
    assert "We added a promise" in client.get(f"{edition.get_absolute_url()}co-production/", follow=True).text


def test_meetings_are_on_weekdays(demonstration):
    weekdays = {timezone.localtime(meeting.starts_at).isoweekday() for meeting in Meeting.objects.all()}

    assert weekdays
    assert weekdays <= {1, 2, 3, 4, 5}


def test_a_three_year_plan_is_in_its_fifth_round_beside_the_annual_plan(demonstration, client):
    year = PlanYear.objects.get(edition__document__slug=reform_plan.SLUG)
    *closed, current = year.rounds.all()
    answers = SubmittedUpdate.objects.filter(round=current)

    assert [bool(each.closed_on) for each in (*closed, current)] == [True, True, True, True, False]
    assert {each.state for each in answers} == {"waiting", "returned", "published"}
    assert answers.filter(author__organisation="NHS", author__user=None).exists()
    assert {each.kind for each in PlanAmendment.objects.all()} == set(PlanAmendment.Kind)
    assert year.get_absolute_url() in client.get("/plan/").text
    assert "We have completed 8 of our 29 actions." in officers.words(client.get(year.get_absolute_url()))


def test_the_three_year_plan_has_four_invented_risks_that_have_moved(demonstration):
    risks = list_open_risks([PlanYear.objects.get(edition__document__slug=reform_plan.SLUG)])

    assert [row.movement for row in risks] == ["Rose", "Rose", "No change", "Fell"]
    assert all("Invented" in row.risk.description for row in risks)


def test_each_promise_leads_to_this_years_plan_which_follows_a_closed_year(demonstration, client):
    this_year = AcademicYear.containing(timezone.localdate())
    strategy = client.get("/strategies/strategy/").text
    plan = officers.words(client.get("/plan/"))

    for number in range(1, 7):
        assert f'href="/plan/{this_year.slug}/{number}/"' in strategy
    assert plan.count(f"Retained from {this_year.before}") == 6
    assert f"Carried over from {this_year.before}, first due 31 July 2025" in plan
    assert "We have completed 5 of our 18 actions." in plan
    assert "Specialist places close to home" in plan
    assert "Completed on 21 August" in client.get(f"/plan/{this_year.slug}/6/").text
    assert f"What we delivered in {this_year.before}" in plan
    assert "They are invented" in client.get(f"/plan/{this_year.before.slug}/outturn/").text


def test_each_officer_has_a_few_recent_tasks(demonstration):
    month_ago = timezone.localdate() - timedelta(weeks=4)
    titles = {}
    for name in ("lead", "clerk", "chair", "scrutiny", "cabinet"):
        tasks = get_tasks(User.objects.get(email=f"{name}@example.org").person)
        titles[name] = [task.title for task in tasks]
        lines = {task.kind or task.title for task in tasks}
        assert 1 <= len(lines) <= 8, titles[name]
        assert [task.title for task in tasks if task.on < month_ago] == []

    assert "Confirm 3 decisions" in titles["chair"]


def test_every_page_can_be_reached(demonstration, rf):
    assert find_unreachable_pages(rf.get("/")) == []
