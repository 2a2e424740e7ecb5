"""Check times: answering, correcting, importing again and counting what families can reach."""

from datetime import date, time
from importlib import import_module
from types import SimpleNamespace

import pytest
from bs4 import BeautifulSoup
from django.apps import apps
from django.db import connection
from django.urls import reverse

from cms.models import User
from localoffer.imports.actions.run import import_services
from localoffer.imports.actions.undo import undo
from localoffer.imports.admin.clubs import find_clubs
from localoffer.imports.formats.table import schedules
from localoffer.imports.formats.unsure import unsure_session
from localoffer.listings.presenters.schedules import present_times
from localoffer.models import Contact, ImportPlan, Schedule, Service
from localoffer.models.services.time_checks import NO_CHECK
from localoffer.oruk.serializers import serialize_parts
from localoffer.providers.editable_fields.schedules import TIMES
from localoffer.reviews.actions.flag import flag_date_conflicts
from localoffer.schedules.timetable import get_timetable
from localoffer.schedules.unsure import count_unsure_listings
from localoffer.when.types import Reading
from tests.accounts import signed_in
from tests.cms.launch.onboarding.support import get_steps
from tests.localoffer.imports.support import import_csv
from tests.localoffer.support.editors import dashboard_links, form_of

pytestmark = pytest.mark.django_db

START = "/admin/check-times/start/"
INDEX = "/admin/check-times/"
WORDS = "Most Thursdays at teatime"
REASON = "The Notes column says “Zebedee is often away”."
THURSDAY = {"freq": "WEEKLY", "byday": "TH", "opens_at": "16:07"}
FRIDAY = {"freq": "WEEKLY", "byday": "FR", "opens_at": "18:00"}
UNSURE = unsure_session(WORDS, [THURSDAY], REASON)
TWO_GUESSES = unsure_session(WORDS, [THURSDAY, FRIDAY], REASON)
NO_SET_TIMES = {"no-set-times": ""}


def club(*schedules, name="Otters", **values):
    return {
        "id": name,
        "name": name,
        "status": "active",
        "send": {"kind": "activity"},
        "schedules": [*schedules],
    } | values


def load(*clubs):
    outcome = import_services(clubs, source="feed")
    assert not outcome.refused
    return outcome


def answer(editor, changes=None, url=None):
    url = url or editor.get(START).url
    return editor.post(url, form_of(editor, url) | (changes or {}))


def stored():
    return sorted(Schedule.objects.values_list("byday", "description", "is_unsure"))


def test_right_guess_takes_one_click_and_replaces_only_the_words(editor):
    load(club(UNSURE | {"description": f"{WORDS}\nBring a towel"}))
    Schedule.objects.update(price=3, is_online=True)
    assert START in dashboard_links(editor).values()
    assert START in editor.get(reverse("imports:plan", args=[ImportPlan.objects.get().pk])).text
    page = editor.get(START, follow=True).text
    assert all(text in page for text in (WORDS, REASON, "Every Thursday, 4:07pm"))

    assert answer(editor).url == INDEX

    session = Schedule.objects.get()
    assert stored() == [("TH", "Bring a towel", False)]
    assert (session.opens_at, session.price, session.is_online) == (time(16, 7), 3, True)
    assert session.history.latest().history_user == User.objects.get()
    assert START not in dashboard_links(editor).values()


def test_queue_has_drafts_and_venues_and_keeps_what_is_skipped(editor):
    venue = {"location": {"id": "1", "name": "Mill Hall"}, "schedules": [UNSURE]}
    load(
        club(UNSURE, name="Draft", status="inactive"),
        club(UNSURE, name="Closed", status="defunct"),
        club(UNSURE | {"valid_to": "2020-01-01"}, name="Ended"),
        club(service_at_locations=[venue]),
    )
    skip_url = editor.get(START, follow=True).context["skip_url"]

    assert answer(editor, url=skip_url).url == INDEX
    assert Schedule.objects.get(byday="TH").service_at_location
    assert count_unsure_listings() == 1


def test_sessions_can_be_added_and_removed(editor):
    load(club(TWO_GUESSES))
    added = {"byday": "SA", "opens_at": "10am", "interval": "1", "season": "all_year"}
    changes = {f"sessions-2-{name}": value for name, value in added.items()}

    answer(editor, changes | {"sessions-TOTAL_FORMS": "3", "sessions-0-DELETE": "on"})

    assert stored() == [("FR", "", False), ("SA", "", False)]


@pytest.mark.parametrize("change", [{"0-opens_at": ""}, {"0-interval": "2"}, {"0-DELETE": "on"}, {"TOTAL_FORMS": "x"}])
def test_answer_without_dates_is_refused(editor, change):
    load(club(UNSURE))

    assert "Not saved" in answer(editor, {f"sessions-{name}": value for name, value in change.items()}).text
    assert stored() == [("", WORDS, True)]


def test_answer_can_be_changed_but_not_from_a_stale_page(editor):
    load(club(TWO_GUESSES))
    url = editor.get(START).url
    stale = form_of(editor, url)
    answer(editor)
    assert url in editor.get(INDEX).text

    answer(editor, {"sessions-1-byday": "MO"}, url)
    assert stored() == [("MO", "", False), ("TH", "", False)]
    answer(editor, NO_SET_TIMES, url)
    editor.post(url, stale)
    assert stored() == [("", WORDS, False)]


def test_dates_on_the_listing_form_answer_the_question(editor):
    load(club(UNSURE))
    url = reverse("service:edit", args=[Service.objects.get().pk])
    answer(editor, url=url)
    assert stored() == [("", WORDS, True)]

    answer(editor, {"schedules-0-byday": "WE", "schedules-0-opens_at": "4pm"}, url)

    assert stored() == [("WE", "", False)]


@pytest.mark.parametrize("changes", [{"sessions-0-byday": "WE"}, NO_SET_TIMES])
def test_answer_lasts_until_the_words_change(editor, changes):
    load(club(TWO_GUESSES))
    answer(editor, changes)
    expected = sorted([*stored(), ("MO", "", False)])

    load(club(FRIDAY | {"byday": "MO"}, TWO_GUESSES | {"notes": "Side door"}))
    assert stored() == expected
    assert {session.notes for session in Schedule.objects.exclude(byday="MO")} == {"Side door"}

    load(club(unsure_session("Some Sundays", [], REASON)))
    assert stored() == [("", "Some Sundays", True)]

    undo(plan=ImportPlan.objects.latest("pk"), by=User.objects.get())
    assert stored() == expected


def test_age_groups_with_the_same_words_keep_their_own_answers(editor):
    juniors = UNSURE | {"notes": "Juniors"}
    seniors = UNSURE | {"notes": "Seniors"}
    load(club(juniors, seniors))
    answer(editor, {"sessions-0-byday": "WE"})

    load(club(seniors, juniors))

    assert dict(Schedule.objects.values_list("notes", "byday")) == {"Juniors": "WE", "Seniors": ""}


def test_corrected_source_leaves_the_queue():
    load(club(FRIDAY | {"interval": 2}), club(FRIDAY | {"byweekno": "3"}, name="Seals"))
    assert count_unsure_listings() == 2
    load(club(FRIDAY), club(FRIDAY, name="Seals"))
    assert count_unsure_listings() == 0


def test_answer_is_not_flagged_for_the_same_doubt(editor):
    load(club(UNSURE, description="We meet monthly."))
    answer(editor)

    assert flag_date_conflicts() == 0


def test_guess_and_reason_are_for_editors_only(client, editor):
    load(club(UNSURE))
    listing = Service.objects.get()
    for url in (listing.get_absolute_url(), f"/api/oruk/v3/services/{listing.pk}"):
        page = client.get(url).text
        assert WORDS in page
        assert not any(private in page for private in ("Zebedee", '"16:07', "4:07pm"))

    url = editor.get(START).url
    moderator = signed_in("Moderator")
    assert {moderator.get(each).url for each in (INDEX, START, url)} == {"/admin/"}
    moderator.post(url, form_of(editor, url))
    assert count_unsure_listings() == 1


def test_changing_an_answer_does_not_bring_back_a_private_number(editor):
    load(club(unsure_session("Ring 07700 900123 for dates", [THURSDAY], REASON)))
    url = editor.get(START).url
    answer(editor)
    Contact.objects.create(
        service=Service.objects.get(), name="Sam Lee", phone="07700 900123", is_personal=True
    ).delete()

    answer(editor, NO_SET_TIMES, url)

    assert stored() == [("", "Ring (kept private) for dates", False)]


def test_upgrade_queues_undated_imports_with_a_guess(editor):
    load(club({"description": "By appointment"}, {"description": "Ask"}))
    Schedule.objects.update(**NO_CHECK)
    Schedule.objects.filter(description="Ask").update(description="Thurs 6pm til 8pm\nBring a towel")
    Schedule.objects.create(service=Service.objects.get(), description="Some Mondays")
    migration = import_module("localoffer.migrations.0057_undated_sessions_to_check")
    migration.queue_undated_sessions(apps, SimpleNamespace(connection=connection))

    assert answer(editor).url == INDEX
    assert load(club(UNSURE)).held_back == 1
    assert ("TH", "Bring a towel", False) in stored()


def test_launch_checklist_counts_the_clubs_in_whats_on(editor):
    def outstanding():
        steps = get_steps(editor).values()
        return {step.code for step in steps if not step.is_done} & {"times", "whats_on"}

    office = club(FRIDAY | {"opens_at": "09:00", "closes_at": "17:00"}, name="Office", send={})
    mistyped = club(FRIDAY | {"closes_at": "20:00"}, name="Seals", send={})
    load(club(UNSURE), club(FRIDAY, name="Crabs"), mistyped, office)
    assert [(each.name, why) for each, why in find_clubs().missing] == [("Otters", "no_dates"), ("Seals", "wrong_type")]
    assert outstanding() == {"times", "whats_on"}

    answer(editor, NO_SET_TIMES)
    assert outstanding() == {"whats_on"}
    assert "Select at least one listing." in editor.post(INDEX, follow=True).text
    editor.post(INDEX, {"listings": Service.objects.get(name="Seals").pk})
    assert not outstanding()


def test_childcare_is_asked_about_but_not_counted_as_a_club(editor):
    load(club(FRIDAY | {"closes_at": "20:00"}))
    Service.objects.update(kind="childcare")

    context = editor.get(INDEX).context

    assert context["possible_clubs"] == [Service.objects.get()]
    assert context["clubs"].total == 0


def test_a_paused_club_shows_its_note_and_can_be_closed(editor):
    load(club(UNSURE))
    Service.objects.update(extra={"Notes (column)": "Paused <no coach>"})
    page = BeautifulSoup(editor.get(reverse("check_times:start"), follow=True).text, "html.parser")
    assert "Notes: Paused <no coach>" in page.get_text()

    url = page.find("a", string="change its status")["href"]
    response = editor.post(url, {"status": "temporarily closed", "reason": "No coach"}, follow=True)

    assert response.resolver_match.view_name == "check_times:question"
    assert Service.objects.get().status == "temporarily closed"


@pytest.mark.parametrize(
    ("words", "unused"),
    [
        ("Mon-Fri 10-3 Feb half term", "Feb half term"),
        ("Mondays 4-6pm, not at Christmas", "not at Christmas"),
        ("Selected Saturdays 10-12", "Selected Saturdays"),
        ("Saturdays 10-12, outdoors April to October", "April to October"),
    ],
)
def test_guess_that_leaves_out_a_restriction_takes_more_than_one_click(editor, words, unused):
    import_csv(f'Name,When\nOtters,"{words}"\n')

    refused = answer(editor)

    assert refused.context["question"].unused_restrictions == [unused]
    assert refused.context["formset"].non_form_errors().as_data()[0].code == "restriction_unused"
    assert "<details open>" in refused.text
    assert answer(editor, {"dates-are-right": "on"}).url == INDEX


def test_a_places_holiday_events_do_not_close_it_in_term_time(editor):
    description = '"Hands-on exhibits, with quiet mornings in the holidays and a chill-out room."'
    import_csv(f"Name,When,Description\nScience Centre,Wed-Sun 10am-5pm,{description}\n")
    Service.objects.update(is_place_to_go=True)

    assert answer(editor).context["question"].unused_restrictions == ["holidays"]
    answer(editor, {"dates-are-right": "on"})

    assert Schedule.objects.values_list("season", "is_unsure").get() == ("all_year", False)


def test_guess_with_yearly_limits_takes_one_click(editor):
    import_csv("Name,When,Notes\nOtters,Mondays 4-6pm,Not August or bank holidays\n")

    answer(editor)

    session = Schedule.objects.get()
    assert (session.months, session.skips_bank_holidays) == ([1, 2, 3, 4, 5, 6, 7, 9, 10, 11, 12], True)


def test_answer_stays_when_the_reader_becomes_sure_of_its_words(editor, monkeypatch):
    table = "Name,When,Description\nOtters,Sat 10-12 April to October,{}\n"
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(Reading, "is_sure", False)
        import_csv(table.format("Swimming"))
    answer(editor, {"sessions-0-byday": "SU"})

    import_csv(table.format("Diving"))

    assert stored() == [("SU", "", False)]


MUSEUM = (
    "Name,When,Notes,Description\nMuseum,Tue-Sun 10am-4pm,Ask for Jo. Quiet hour first Sunday of the month 9-10am,{}\n"
)
OPENING_HOURS = ("TU,WE,TH,FR,SA,SU", "", False)


def test_quiet_hour_in_a_note_is_unpublished_until_it_is_accepted(editor):
    import_csv(MUSEUM.format("Clocks"))
    museum = Service.objects.get()
    assert stored() == [("", "", True), OPENING_HOURS]
    assert len(serialize_parts(museum)["schedules"]) == len(present_times(get_timetable(museum), date.min)) == 1
    assert len(TIMES.parts(museum)) == 1

    answer(editor)
    import_csv(MUSEUM.format("Watches"))

    assert stored() == [("1SU", "Quiet hour", False), OPENING_HOURS]


def test_declined_session_leaves_no_row_and_is_not_offered_again(editor):
    import_csv(MUSEUM.format("Clocks"))

    answer(editor, NO_SET_TIMES)
    assert stored() == [OPENING_HOURS]

    import_csv(MUSEUM.format("Watches"))
    assert stored() == [OPENING_HOURS]


def test_earlier_answer_about_a_note_is_not_replaced_by_an_offer(editor, monkeypatch):
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(schedules, "split_extra_sessions", lambda entry, own: ([], entry))
        import_csv(MUSEUM.format("Clocks"))
    answer(editor, {"sessions-0-byday": "SA"})
    expected = stored()

    import_csv(MUSEUM.format("Watches"))

    assert stored() == expected
    assert count_unsure_listings() == 0


@pytest.mark.parametrize(
    ("words", "missing"),
    [
        ("Fri 7-9", []),
        ("Alternate Saturdays 10am-12pm", ["the date of the first session"]),
        ("Saturday mornings", ["a start time"]),
        ("Monthly, Sat 10-12", ["the days or a date"]),
    ],
)
def test_only_what_can_be_saved_is_called_a_best_guess(editor, words, missing):
    import_csv(f'Name,When\nYouth club,"{words}"\n')

    page = editor.get(START, follow=True)

    assert page.context["question"].missing_details == missing
    is_accepted = answer(editor).status_code == 302
    assert is_accepted == ("Best guess" in page.text) == (not missing)


def test_second_import_does_not_warn_about_an_answered_question(editor):
    assert "Check times" in import_csv("Name,When\nOtters,Fri 7-9\n").trouble
    assert "Check times" in import_csv("Name,When\nOtters,Fri 7-9\n").trouble
    answer(editor)

    assert "Check times" not in import_csv("Name,When\nOtters,Fri 7-9\n").trouble
    assert "Check times" in import_csv("Name,When\nOtters,Sat 7-9\n").trouble
