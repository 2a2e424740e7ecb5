"""The set-up list, and appointing the statutory officers."""

from unittest import mock

import pytest
from django.core import mail
from django.urls import reverse
from wagtail.models import PageViewRestriction

from cms.appointments.actions import NewPerson, appoint_officer, end_appointment
from cms.launch.onboarding.going_live import search_common_questions
from cms.launch.onboarding.reachability import find_unreachable_pages
from cms.models import StandardPage, User
from governance.exceptions import ActionError
from governance.models import Appointment, LedgerEntry
from localoffer.bootstrap import set_up_coverage
from localoffer.models import CoverageRow, GuideIndexPage, GuidePage, Organization, ReviewSettings, Service
from localoffer.reviews.actions.request import send_review_requests
from search.models import UnmetNeed
from search.query import Hit
from tests.accounts import signed_in
from tests.cms.launch.onboarding.support import assert_opens, finish_list, get_steps
from tests.errors import raises_code
from tests.localoffer.reviews.support import MONDAY, create_listing

pytestmark = pytest.mark.django_db

URL = "/admin/set-up/launch/"
OFFICER = {"name": "Mo Khan", "email": "mo@example.org", "post": "monitoring_officer"}


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("role", "own", "others"), [("Editor", "listings", "moderator"), ("Administrator", "editor", "starter_pages")]
)
def test_every_link_opens_for_its_reader(role, own, others, settings, tmp_path):
    settings.DATA_DIR = tmp_path  # an empty search index
    client = signed_in(role)
    context = client.get(URL).context

    steps = get_steps(client)
    assert steps[own].can_open
    assert not steps[others].can_open
    assert {"council", "crisis_contacts"} <= set(steps)
    for url in {step.url for step in steps.values() if step.can_open}:
        assert_opens(client, url)
    assert not any(question.answer for question in context["questions"])
    assert not UnmetNeed.objects.exists()


def test_an_empty_site_has_three_parts_with_nothing_done_and_a_link_for_every_step(admin):
    parts = admin.get(URL).context["parts"]
    steps = get_steps(admin).values()

    assert [part.title for part in parts] == ["A site to look at", "The boards and plan", "Going live"]
    assert [step.code for step in steps if step.is_done or not step.can_open] == []


def test_the_list_replaces_the_tasks_that_repeat_it_until_it_is_finished(admin):
    titles = ("Add the council’s urgent numbers", "Update school term dates", "Fill gaps in the Local Offer")
    before = admin.get("/admin/").text
    finish_list(admin)
    after = admin.get("/admin/").text

    assert "urgent numbers" in before
    assert not any(title in before for title in titles)
    assert all(title in after for title in titles)


def test_the_old_website_is_moved_before_local_details_are_typed(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    codes = list(get_steps(signed_in("Editor")))

    assert codes.index("starter_pages") < codes.index("old_website") < codes.index("local_details")


def test_dashboard_runs_no_search_and_links_to_the_checklist_until_it_is_finished():
    editor = signed_in("Editor")
    link = "Open the set-up list"
    signed_in("Auditor").post(URL, {"finish": ""})

    with mock.patch("cms.launch.onboarding.going_live.search_page_filters", side_effect=AssertionError):
        assert link in editor.get("/admin/").text
        assert link not in editor.post(URL, {"finish": ""}, follow=True).text
        assert link in editor.post(URL, {"reopen": ""}, follow=True).text


@pytest.mark.parametrize(("is_partial", "answer"), [(False, "Blue Badge"), (True, "")])
def test_partial_match_does_not_answer_a_question(is_partial, answer):
    with mock.patch("cms.launch.onboarding.going_live.search_page_filters") as search:
        search.return_value.result.hits = [Hit("1", "guide", "Blue Badge", "/", "", "", only_fills=is_partial)]
        assert search_common_questions()[0].answer == answer


def test_upgrade_adds_higher_education_but_no_deleted_requirement():
    CoverageRow.objects.filter(code__in=["LO01", "LO54"]).delete()
    CoverageRow.history.filter(code="LO54").delete()
    set_up_coverage()
    assert [row.code for row in CoverageRow.objects.filter(code__in=["LO01", "LO54"])] == ["LO54"]


def test_no_statutory_post_is_preselected(admin):
    assert admin.get(reverse("appointments:officers")).context["form"]["post"].value() is None


def test_officer_is_appointed_ended_and_reinstated(admin, django_capture_on_commit_callbacks):
    superuser = User.objects.get()
    admin.post(reverse("appointments:officers"), OFFICER)
    appointment = Appointment.objects.get()
    assert LedgerEntry.objects.get(action="appointment.made").actor == f"account:{superuser.pk}"

    mail.outbox.clear()
    with django_capture_on_commit_callbacks(execute=True):
        admin.post(reverse("appointments:end-appointment"), {"appointment": appointment.pk})
    assert Appointment.objects.get().valid_to
    assert not appointment.person.user.groups.exists()
    assert any("ends on" in email.body for email in mail.outbox)

    admin.post(reverse("appointments:officers"), OFFICER, follow=True)
    assert Appointment.objects.filter(valid_to=None).count() == 1
    assert appointment.person.user.groups.get().name == "Monitoring officer"


def test_only_a_superuser_appoints_and_never_themselves(admin):
    superuser = User.objects.get()
    signed_in("Administrator")
    administrator = User.objects.get(is_superuser=False)
    appoint_officer(details=NewPerson(**OFFICER), user=superuser)

    with raises_code(ActionError, "self_appointment"):
        appoint_officer(details=NewPerson(**OFFICER | {"email": superuser.email}), user=superuser)
    with raises_code(ActionError, "not_superuser"):
        appoint_officer(details=NewPerson(**OFFICER), user=administrator)
    with raises_code(ActionError, "not_superuser"):
        end_appointment(appointment=Appointment.objects.get(), user=administrator)


def test_pages_that_link_only_to_each_other_are_named_until_one_is_listed(home, rf):
    first = home.add_child(instance=StandardPage(title="First", body='<p><a href="/second/">Next</a></p>'))
    back = f'<p><a linktype="page" id="{first.pk}">Back</a></p>'
    second = home.add_child(instance=StandardPage(title="Second", body=back))
    second.add_child(instance=StandardPage(title="Child", show_in_menus=True))
    home.add_child(instance=StandardPage(title="Draft", body=back, is_listed=True, live=False))
    private = home.add_child(instance=StandardPage(title="Staff", body=back, is_listed=True))
    PageViewRestriction.objects.create(page=private, restriction_type="login")

    assert [page.title for page in find_unreachable_pages(rf.get("/"))] == ["First", "Second", "Child"]
    assert f'/pages/{second.pk}/edit/">Second</a>' in signed_in("Editor").get(URL).text

    first.is_listed = True
    first.save_revision().publish()
    assert find_unreachable_pages(rf.get("/")) == []


def test_waiting_times_are_a_step_until_each_has_been_checked(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    editor = signed_in("Editor")
    service = Service.objects.create(name="Autism assessment", organization=Organization.objects.create(name="NHS"))

    def get_step():
        return get_steps(editor)["waiting_times"]

    assert not get_step().is_done
    editor.post(get_step().url, {f"{service.pk}-waiting_weeks": "104"})
    assert get_step().is_done


def test_a_guide_with_a_suggested_wait_is_a_step(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    editor = signed_in("Editor")
    service = Service.objects.create(name="Autism assessment")
    guide = GuidePage(title="Autism assessment", summary="How to ask.", body="## How long it takes\n\nAsk.", live=False)
    GuideIndexPage.objects.get().add_child(instance=guide).save_revision()

    def get_step():
        return get_steps(editor)["guide_waits"]

    assert not get_step().is_done
    editor.post(get_step().url, {f"{service.pk}-guides": guide.pk})
    assert get_step().is_done
    assert not GuidePage.objects.get(pk=guide.pk).live


def test_asking_providers_is_in_progress_until_all_have_been_asked(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    editor = signed_in("Editor")

    def get_step():
        return get_steps(editor)["review_emails"]

    assert not get_step().is_done
    ReviewSettings.load()
    ReviewSettings.objects.update(is_on=True)
    settings.TODAY = MONDAY
    create_listing("One", days=None)
    create_listing("Silent", days=None, organization=None)

    page = editor.get(URL).text
    assert "In progress" in page
    assert "The last will be asked on 10 November 2026." in page

    send_review_requests(today=MONDAY)
    step = get_step()
    assert step.is_done
    assert "1 of 2 asked, 0 answered, 1 with no email address" in step.label
