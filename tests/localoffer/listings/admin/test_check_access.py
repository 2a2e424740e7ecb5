"""Check access: suggestions, the grid, its queue and importing again."""

import csv

import pytest
from django.contrib.auth.models import Permission
from django.http import QueryDict
from django.urls import reverse

from cms.models import User
from localoffer.imports.actions.run import import_services
from localoffer.imports.sources import rows
from localoffer.listings.access.selectors import count_waiting_venues
from localoffer.models import AccessFact, CheckedBy, ImportPlan, Location, Service, ServiceAtLocation, Term, Way
from localoffer.reviews.actions.confirm import Confirmer, confirm_access
from localoffer.waiting_times.presenters import get_waits
from search.pipeline.parameters import read_parameters
from tests.cms.launch.onboarding.support import get_steps
from tests.localoffer.support.editors import dashboard_links, form_of

pytestmark = pytest.mark.django_db

START = "/admin/check-times/access/"
INDEX = "/admin/check-times/"
PARK = {"Description": "A lake and Changing Places toilet.", "Notes": "Zebedee reports that the lift is broken."}


@pytest.fixture
def load(tmp_path):
    def load(*listings):
        defaults = {"ID": "1", "Name": "Otters", "Type": "Activity", "Venue": "Hall", "Postcode": "CV1 1AA"}
        table = [defaults | listing for listing in listings]
        path = tmp_path / "directory.csv"
        with path.open("w", newline="") as file:
            writer = csv.DictWriter(file, list({heading: None for row in table for heading in row}))
            writer.writeheader()
            writer.writerows(table)
        assert not import_services(rows(str(path), source="sheet"), source="sheet").refused

    return load


def grid(name="Hall"):
    return reverse("check_times:access", args=[Location.objects.get(name=name).pk])


def answer(editor, changes=None, url=None):
    url = url or grid()
    return editor.post(url, form_of(editor, url) | (changes or {}))


def stored():
    return dict(AccessFact.objects.values_list("point__code", "answer"))


def test_one_click_publishes_only_the_plain_suggestions_and_none_of_their_words(editor, client, load):
    load(PARK | {"Fenced?": "Yes"})
    assert stored() == {}
    assert START in editor.get(reverse("imports:plan", args=[ImportPlan.objects.get().pk])).text
    assert PARK["Notes"] in editor.get(START, follow=True).text

    assert answer(editor).url == INDEX

    assert stored() == {"changing_places": "yes", "secure_site": "yes"}
    assert count_waiting_venues() == 0
    assert "Zebedee" not in client.get(Service.objects.get().get_absolute_url()).text


def test_suggestion_that_was_turned_down_is_not_selected_again(editor, load):
    load(PARK)
    answer(editor, {"answer-changing_places": "not_asked"})

    answer(editor)

    assert stored() == {}


def test_import_keeps_answers_and_asks_again_only_about_new_words(editor, load):
    load(PARK | {"Accessibility": "Hoist"})
    answer(editor, {"answer-hoist": "no"})

    load(PARK | {"Accessibility": "Hoist; ring the bell", "Description": f"Ducks. {PARK['Description']}"})
    assert count_waiting_venues() == 0
    assert stored() == {"hoist": "no", "changing_places": "yes"}

    load(PARK | {"Accessibility": "Hoist", "Description": "The Changing Places toilet is closed."})
    assert "Check the saved answer" in editor.get(START, follow=True).text


@pytest.mark.parametrize(
    ("description", "waiting"),
    [("We have a hoist.", 0), ("Ask about the hoist.", 0), ("The hoist is broken.", 1), ("There is no hoist.", 1)],
)
def test_saved_answer_is_questioned_only_by_words_against_it(load, description, waiting):
    load({"Description": description, "Accessibility": "Hoist"})
    assert count_waiting_venues() == waiting


def test_hint_does_not_spoil_a_plain_statement(editor, load):
    load({"Description": "There is a quiet room. Try our sensory room."})

    answer(editor)

    assert stored() == {"quiet_space": "yes"}


def test_words_that_may_be_about_another_venue_or_listing_are_not_selected(editor, load):
    two_venues = {"Description": "There is a lift."}
    neighbour = {"ID": "2", "Name": "Seals", "Description": "Staff use Makaton. There is a hoist."}
    load(two_venues, neighbour)
    ServiceAtLocation.objects.create(
        service=Service.objects.get(name="Otters"), location=Location.objects.create(name="Barn")
    )

    answer(editor)

    assert stored() == {"hoist": "yes"}


def test_places_to_go_come_first_and_wait_without_suggestions(editor, load):
    load(PARK, {"ID": "2", "Name": "Seals", "Venue": "Zoo", "Postcode": "CV6 1AA"})
    Service.objects.filter(name="Seals").update(is_place_to_go=True)
    assert editor.get(START).url == grid("Zoo")
    assert editor.get(grid("Zoo")).context["skip_url"] == grid()
    seals = Service.objects.get(name="Seals")

    assert answer(editor, {f"type-{seals.pk}": "service"}, grid("Zoo")).url == grid()

    latest = seals.history.first()
    assert (latest.is_place_to_go, latest.history_user_id) == (False, User.objects.get().pk)
    assert count_waiting_venues() == 1


def test_grid_keeps_text_and_confirmations_unless_they_are_changed(editor, load):
    load({"Accessibility": "Hoist; Lift; ring the bell"})
    AccessFact.objects.update(details="Two\nlines")
    confirm_access(location=Location.objects.get(), confirmer=Confirmer(CheckedBy.PROVIDER, "Manager", Way.PHONE))
    lift = AccessFact.objects.get(point__code="lift")
    others = AccessFact.objects.exclude(pk=lift.pk)
    before = list(others.values())

    answer(editor, {"answer-lift": "partly", f"fact-{others[0].pk}-details": "Two\r\nlines"})

    lift.refresh_from_db()
    assert list(others.values()) == before
    assert (lift.answer, lift.description, lift.checked_on) == ("partly", "Lift", None)
    assert lift.confirmations.count() == 1


def test_text_can_be_added_and_removed(editor, load):
    load({"Accessibility": "ring the bell"})
    changes = {
        f"fact-{AccessFact.objects.get().pk}-description": "",
        "answer-lift": "partly",
        f"new-{Term.objects.get(code='lift').pk}-description": "Not to the tower",
    }

    answer(editor, changes)

    assert list(AccessFact.objects.values_list("answer", "description")) == [("partly", "Not to the tower")]


def test_bad_link_saves_nothing_and_keeps_the_answers(editor, load):
    load(PARK)

    response = answer(editor, {"answer-hoist": "no", f"new-{Term.objects.get(code='lift').pk}-url": "not a link"})

    assert response.context["form"]["answer-hoist"].value() == "no"
    assert "Enter a valid URL" in response.text
    assert stored() == {}


def test_stale_page_does_not_overwrite_a_colleague(editor, load):
    load(PARK)
    stale = form_of(editor, grid())
    answer(editor, {"answer-changing_places": "no"})

    form = editor.post(grid(), stale).context["form"]

    assert form.has_error("answer-changing_places", "edit_conflict")
    assert form["answer-changing_places"].value() == "yes"
    assert stored() == {"changing_places": "no"}


def test_listing_and_venue_forms_link_to_the_grid_which_returns_to_them(editor, load):
    load(PARK)
    for name, record in (("service:edit", Service.objects.get()), ("location:edit", Location.objects.get())):
        form_url = reverse(name, args=[record.pk])
        link = f"{grid()}?next={form_url}"
        assert link in editor.get(form_url).text
        assert answer(editor, url=link).url == form_url


def test_grid_needs_permission_to_change_venues(editor, load):
    load(PARK)
    values = form_of(editor, grid())
    User.objects.get().groups.get().permissions.remove(Permission.objects.get(codename="change_location"))

    editor.post(grid(), values)

    assert stored() == {}


def test_indoors_is_not_accessibility_on_the_public_page(editor, client, load):
    load({"Description": "An indoor club."})

    answer(editor)

    page = client.get(Service.objects.get().get_absolute_url()).text
    assert "Indoors." in page
    assert "We do not know how accessible this venue is" in page


def test_typing_indoors_is_not_an_access_need():
    request = read_parameters(QueryDict("q=play indoors with a hoist")).request
    assert request.access_needs == (("hoist",),)


def test_the_home_page_asks_about_a_place_to_go_until_it_is_checked(editor, load):
    load(PARK)
    Service.objects.update(is_place_to_go=True)
    assert START in dashboard_links(editor).values()

    answer(editor)

    assert START not in dashboard_links(editor).values()


def test_checking_access_is_a_launch_step(editor, load):
    def get_step():
        return get_steps(editor)["access"]

    load(PARK)
    assert not get_step().is_done
    assert editor.get(get_step().url).url == grid()

    answer(editor)
    assert get_step().is_done


NO_VENUE = {"Venue": "", "Postcode": ""}


def joining_url():
    return reverse("check_times:access", args=[Service.objects.get().pk])


def joining():
    return Service.objects.values_list("booking", "waiting_open", "referral").get()


def test_booking_and_waiting_reach_families_only_when_confirmed(editor, client, load):
    load({"When": "Mon-Sat 4pm-5pm", "Notes": "Booking essential. Waiting list at present, ask Zebedee."})
    assert joining() == ("", None, [])
    assert START in editor.get(reverse("imports:plan", args=[ImportPlan.objects.get().pk])).text
    assert START in editor.get("/admin/").text
    assert "“Waiting list at present, ask Zebedee.”" in editor.get(START, follow=True).text

    assert answer(editor, url=joining_url()).url == INDEX

    for url in (Service.objects.get().get_absolute_url(), "/local-offer/whats-on/"):
        page = client.get(url).text
        assert "Book first" in page
        assert "Currently full" in page
        assert "Zebedee" not in page
    assert f'href="{START}"' not in editor.get("/admin/").text


@pytest.mark.parametrize(
    ("notes", "question"), [("Booking essential on Fridays", "booking"), ("Referral needed if under 5", "referral")]
)
def test_an_unclear_note_needs_an_answer(editor, load, notes, question):
    load(NO_VENUE | {"Notes": notes})

    assert "Choose an answer" in answer(editor, url=joining_url()).text
    answer(editor, {f"joining-{Service.objects.get().pk}-{question}": "not_known"}, joining_url())

    assert (joining(), count_waiting_venues()) == (("", None, []), 0)


def test_clinic_with_no_venue_has_a_waiting_list_but_is_not_full(editor, load):
    clinic = {"Name": "Speech therapy", "Type": "Service", "Notes": "Waiting list at present", "Referral needed?": "Y"}
    load(NO_VENUE | clinic)
    assert editor.get(START).url == joining_url()

    answer(editor, url=joining_url())

    (wait,) = get_waits()
    assert wait.text.answer == "There is a waiting list"
    assert wait.referral == "You need a referral from a professional who knows you."


def test_listing_is_asked_on_the_screen_of_its_waiting_venue(editor, load):
    load({"What they do": "There is a hoist. No need to book. No referral needed."})
    assert count_waiting_venues() == 1

    answer(editor)

    assert (joining(), stored()) == (("turn_up", None, ["self"]), {"hoist": "yes"})
    assert count_waiting_venues() == 0


def test_booking_is_asked_again_only_when_the_words_change(editor, load):
    load(NO_VENUE | {"Notes": "Booking essential. Fully booked."})
    answer(editor, {f"joining-{Service.objects.get().pk}-booking": ""}, joining_url())

    load(NO_VENUE | {"Notes": "Bring socks. Booking essential. Fully booked."})
    assert (joining(), count_waiting_venues()) == (("", False, []), 0)

    for notes in ("Booking essential. No waiting list.", "Booking essential."):
        load(NO_VENUE | {"Notes": notes})
        assert "Check the saved answer" in editor.get(START, follow=True).text
        answer(editor, url=joining_url())
        assert (joining(), count_waiting_venues()) == (("", False, []), 0)


def test_note_on_one_of_several_sessions_is_asked_but_not_selected(editor, load):
    load({"When": "Mondays 4pm-5pm", "Notes": "Bring socks"}, {"When": "Fridays 6pm-7pm", "Notes": "Waiting list"})
    assert "only one of its sessions" in editor.get(START, follow=True).text

    answer(editor, url=joining_url())

    assert joining() == ("", None, [])
