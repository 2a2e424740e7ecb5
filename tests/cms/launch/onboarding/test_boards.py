"""The set-up list’s steps for governance, and the form that creates the usual boards."""

import io
from urllib.parse import urlsplit

import pytest
from django.contrib.auth.models import Group
from django.core import mail
from django.core.management import call_command
from django.urls import reverse
from django.utils.html import escape

from cms.launch.onboarding import actions
from cms.launch.onboarding.forms import OTHER_BODIES
from cms.models import User
from governance.approvals.prior_approvals.actions import accept_document, add_document
from governance.core.files.actions import store_file
from governance.documents.actions import editions
from governance.indicators.actions import import_release
from governance.indicators.imports.release import read_release
from governance.models import Body, Person, Route
from governance.plan.actions import years
from search.models import CouncilArea
from tests.cms.launch.onboarding.support import assert_opens, boards_data, finish_list, get_steps
from tests.factories import governance as making
from tests.factories.governance import Board
from tests.governance.indicators.tables import build_release, set_council
from tests.governance.support.prior_approvals import build_word_file, get_details, publish

pytestmark = pytest.mark.usefixtures("send_email_without_a_commit")

URL = "/admin/set-up/boards/"


def steps_to_do(client):
    _, governance, _ = client.get(reverse("onboarding:launch")).context["parts"]
    return [step.code for step in governance.steps if not step.is_done]


def steps_to_ask_for(client):
    """Check that each step for governance leads to a screen that the user can use, or else to an email."""
    response = client.get(reverse("onboarding:launch"))
    addresses = {}
    for step in response.context["parts"][1].steps:
        if step.can_open:
            assert f'<a href="{step.url}">{step.label}</a>' in response.text
            assert_opens(client, step.url)
        elif not step.is_done:
            assert f'href="{escape(step.email_url)}"' in response.text
            addresses[step.code] = urlsplit(step.email_url).path
    return addresses


def test_one_form_creates_the_boards_route_people_and_invitations(board):
    stages, plan_stages = (route.stages.current() for route in Route.objects.order_by("pk"))

    assert [stage.body.name for stage in plan_stages] == [board.name, "Health and Wellbeing Board"]
    assert [stage.body.name for stage in stages] == ["Partnership workshop", board.name, "Health and Wellbeing Board"]
    assert [stage.body.terms.get().legal_kind for stage in stages] == ["workshop", "partnership", "council_committee"]
    assert [stage.body.terms.get().publishing for stage in stages[1:]] == ["confirmed", "confirmed"]
    assert sorted(board.appointments.values_list("post", flat=True)) == ["chair", "clerk", "lead_officer"]
    assert board.memberships.count() == 3
    assert Person.objects.count() == 5, "someone on both boards is one person"
    assert sorted(email.to[0] for email in mail.outbox) == [
        "chair@example.org",
        "clerk@example.org",
        "lead@example.org",
    ]


def test_the_form_also_creates_a_scrutiny_board_and_cabinet_member(admin):
    admin.post(URL, boards_data(scrutiny_name="Scrutiny", cabinet_name="Cabinet Member", cabinet_members="Al Fox"))

    scrutiny, cabinet = (Body.objects.get(terms__legal_kind=kind) for kind in OTHER_BODIES.values())
    assert [body.appointments.get().post for body in (scrutiny, cabinet)] == ["clerk", "clerk"]
    assert (cabinet.memberships.get().person.name, cabinet.terms.get().call_in_days) == ("Al Fox", 5)


def test_a_board_that_another_team_runs_needs_no_chair_or_quorum(admin):
    blank = dict.fromkeys(("health_quorum", "health_chair_name", "health_chair_email"), "")
    assert admin.post(URL, boards_data(**blank)).context["form"].has_error("health_chair_name", "required")

    admin.post(URL, boards_data(health_record="external", cabinet_name="Cabinet", cabinet_record="external", **blank))

    cabinet, health = Body.objects.filter(official_record=Body.OfficialRecord.EXTERNAL)
    assert (health.memberships.count(), health.terms.get().quorum_rule) == (0, {})
    assert cabinet.terms.get().call_in_days == 5
    assert cabinet.terms.get().publishing == "confirmed"
    assert "members" not in steps_to_do(admin)


def test_an_optional_body_with_members_needs_a_name_of_its_own(admin):
    response = admin.post(URL, boards_data(scrutiny_name="Health and Wellbeing Board", cabinet_members="Al Fox"))

    assert response.context["form"].has_error("scrutiny_name", "same_name")
    assert response.context["form"].has_error("cabinet_name", "required")


def test_the_clerk_cannot_also_be_the_chair(admin):
    response = admin.post(URL, boards_data(health_chair_email="Clerk@example.org"))

    assert response.context["form"].has_error("health_chair_email", "same_person")
    assert not Body.objects.exists()


def test_an_error_in_the_second_board_saves_and_sends_nothing(admin):
    response = admin.post(URL, boards_data(health_members="Name,Seat\nAl Fox,councillor\nAl Fox,councillor"))

    assert "Health and Wellbeing Board, line 3: " in response.text
    assert (Body.objects.count(), Person.objects.count(), User.objects.count(), mail.outbox) == (0, 0, 1, [])


def test_only_a_superuser_can_set_up_boards_and_only_once(admin, clerk):
    for client, code in ((clerk, "not_superuser"), (admin, "already_set_up")):
        response = client.post(URL, boards_data(partnership_name="Another board"))

        assert response.context["form"].has_error("__all__", code)
    assert not Body.objects.filter(name="Another board").exists()


@pytest.mark.usefixtures("no_area")
def test_the_list_follows_the_site_and_leaves_the_home_page_when_finished(admin):
    dashboard = admin.get("/admin/")
    assert "This site has no area yet" in get_steps(admin)["area"].hint
    later = ["members", "plan", "in_force", "draft", "national_figures", "monitoring_officer"]
    assert steps_to_do(admin) == ["boards", *later]
    assert steps_to_ask_for(admin) == {}
    assert get_steps(admin)["plan"].url == URL

    CouncilArea.objects.create(codes=["E06000023"])
    admin.post(URL, boards_data(health_quorum=4))
    assert "area" not in get_steps(admin)
    assert steps_to_do(admin) == later

    body = Body.objects.get(name="Health and Wellbeing Board")
    member = {"body": body.pk, "name": "Al Fox", "seat": "councillor", "voting": "on", "valid_from": "2020-01-01"}
    admin.post(reverse("appointments:add-person"), member)
    User.objects.create_user("mo@example.org").groups.add(Group.objects.get(name="Monitoring officer"))
    assert "monitoring_officer" in steps_to_do(admin)
    call_command("appoint", "mo@example.org", "--post", "monitoring_officer")
    lead = Person.objects.get(user__email="lead@example.org")
    document = editions.create_document(title="Plan", slug="plan", kind="action_plan", overseen_by=body, by=lead)
    years.start_year(document=document, start_year=2030, by=lead)
    assert steps_to_do(admin) == ["plan", "in_force", "draft", "national_figures"]
    assert get_steps(admin)["plan"].is_in_progress
    set_council("E08000026")
    import_release(release=read_release(io.BytesIO(build_release())), by=lead)
    clerk = Person.objects.get(user__email="clerk@example.org")
    board = Board(body, lead, clerk, chair=None)
    publish(board)
    assert steps_to_do(admin) == ["in_force", "draft"], "a plan in force is not a strategy"
    strategy = editions.create_document(title="Strategy", slug="strategy", kind="strategy", overseen_by=body, by=lead)
    file = store_file(name="strategy.docx", data=build_word_file(), by=lead)
    approval = add_document(document=strategy, file=file, by=lead, **get_details())
    assert get_steps(admin)["in_force"].status == "In progress"
    accept_document(approval=approval, by=clerk)
    assert steps_to_do(admin) == ["draft"]

    finish_list(admin)
    finished = admin.get("/admin/")
    assert "Open the set-up list" in dashboard.text
    assert "Open the set-up list" not in finished.text
    assert all("Stop using the superuser account" in page.text for page in (dashboard, finished))


def test_only_a_step_that_the_reader_cannot_do_asks_someone_else(admin, board):
    set_council("E08000026")
    steps = ["plan", "in_force", "draft", "national_figures"]
    assert steps_to_ask_for(admin) == dict.fromkeys(steps, "lead@example.org")
    assert "Ask the lead officer" in admin.get(reverse("onboarding:launch")).text

    admin.force_login(User.objects.get(email="lead@example.org"))
    assert "Open the set-up list" in admin.get("/admin/").text
    assert steps_to_ask_for(admin) == {"monitoring_officer": "admin@example.org"}
    assert "Ask the lead officer" not in admin.get(reverse("onboarding:launch")).text
    admin.post(reverse("onboarding:launch"), {"finish": ""})
    assert not actions.is_finished()


def test_the_list_links_only_to_what_the_superuser_can_still_do(admin):
    other = making.board()
    making.adopted(other)
    assert set(steps_to_ask_for(admin)) == {"plan"}

    other.lead.user.is_superuser = True
    other.lead.user.save()
    admin.force_login(other.lead.user)
    assert steps_to_ask_for(admin) == {}
    assert get_steps(admin)["national_figures"].is_waiting


def test_cabinet_member_with_an_email_address_can_sign_in_to_respond(admin):
    data = boards_data(cabinet_name="Cabinet Member", cabinet_chair_email="al@example.org")
    assert admin.post(URL, data).context["form"].has_error("cabinet_members", "required")

    admin.post(URL, data | {"cabinet_members": "Al Fox"})

    member = Body.objects.get(name="Cabinet Member").memberships.get().person
    assert member.user.groups.get().name == "Cabinet Member"
