"""A listing has one wait, whoever writes it and wherever it is shown."""

from datetime import date
from io import StringIO

import pytest
from django.core.exceptions import ValidationError
from django.core.management import call_command
from django.urls import reverse

from localoffer.cards.text import build_card_text
from localoffer.exceptions import ActionError
from localoffer.lib.values.waits import WAITING_LIST_TEXT, read_wait
from localoffer.models import GuideIndexPage, GuidePage, Organization, Service
from localoffer.models.services.availability import get_wait_changes
from localoffer.providers.actions.changes import apply_quick_update
from localoffer.providers.quick_updates import get_availability_values
from localoffer.when.claims import find_claims
from tests.localoffer.support.council import page, text
from tests.localoffer.support.editors import form_of
from tests.localoffer.support.oruk_feed import get

TODAY = date(2026, 11, 10)
SCREEN = "/admin/service/waiting-times/"
CHAIRS = "Powered chairs take about 9 months"


@pytest.fixture
def load(directory, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.TODAY = TODAY

    def load(heading, cells):
        path = tmp_path / "services.csv"
        rows = [f"{name},Help for children.,CV1 2GN,{cell}\n" for name, cell in cells.items()]
        path.write_text(f"Name,Description,Postcode,{heading}\n{''.join(rows)}")
        output = StringIO()
        call_command("import_services", str(path), source="test", stdout=output, stderr=output)
        return output.getvalue()

    return load


def read_table(client):
    return {text(row.a): text(row.td) for row in page(client, "/local-offer/waiting-times/").select("tbody tr[id]")}


def read_everywhere(client):
    service = Service.objects.with_parts().get()
    return [
        read_table(client)[service.name],
        text(page(client, service.get_absolute_url()).find(id="get-in-touch")),
        build_card_text(service, on=TODAY).get("waiting", ""),
        get(client, f"/services/{service.pk}")["wait_time"],
    ]


def update(editor, **values):
    service = Service.objects.get()
    typed = {f"{service.pk}-{name}": value for name, value in values.items()}
    return editor.post(SCREEN, form_of(editor, SCREEN) | typed, follow=True)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ("6 weeks", (6, "", "")),
        ("The wait is about three months. Ask Jo.", (13, "", "Ask Jo.")),
        ("Yes\n2 years", (104, "", "")),
        ("No waiting list", (0, "", "")),
        ("TRUE", (None, WAITING_LIST_TEXT, "")),
        ("6-8 weeks", (None, "6-8 weeks", "")),
        ("Over a year", (None, "Over a year", "")),
        (CHAIRS, (None, "", CHAIRS)),
        ("No referral is needed", (None, "", "No referral is needed")),
        ("6 weeks\n9 weeks", (None, "", "6 weeks\n9 weeks")),
    ],
)
def test_only_a_plain_statement_is_read_as_the_wait(written, expected):
    assert read_wait(written) == expected


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("stored", "entered", "expected"),
    [
        ((None, "6 weeks"), {"waiting_weeks": 60}, (60, "", TODAY)),
        ((14, "About 14 weeks for Saturdays. Ask Jo."), {"waiting_weeks": 60}, (60, "Ask Jo.", TODAY)),
        ((None, CHAIRS), {"waiting_weeks": 0}, (0, CHAIRS, TODAY)),
        ((60, "6 weeks"), {"waiting_weeks": None}, (None, "", TODAY)),
        ((60, ""), {"wait_time": "8 weeks"}, (8, "", TODAY)),
        ((60, ""), {"wait_time": "6 to 8 weeks"}, (None, "6 to 8 weeks", TODAY)),
        ((60, "6 weeks"), {"wait_time": "6 weeks. Ask Jo."}, (60, "Ask Jo.", None)),
        ((0, ""), {"waiting_open": False}, (None, "", TODAY)),
    ],
)
def test_a_new_wait_replaces_the_old_one(stored, entered, expected):
    service = Service(waiting_weeks=stored[0], wait_time=stored[1])

    saved = vars(service) | get_wait_changes(service, entered, TODAY)

    assert (saved["waiting_weeks"], saved["wait_time"], saved["waiting_as_of"]) == expected


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("entered", "code"),
    [
        ({"waiting_weeks": 60, "wait_time": "6 weeks"}, "two_waits"),
        ({"waiting_weeks": 0, "waiting_open": False}, "full_with_no_wait"),
    ],
)
def test_a_contradiction_is_refused(entered, code):
    with pytest.raises(ValidationError) as raised:
        get_wait_changes(Service(), entered, TODAY)

    assert [errors[0].code for errors in raised.value.error_dict.values()] == [code]


def test_both_of_an_editors_forms_show_a_contradiction(load, editor):
    load("Waiting time", {"Alder Speech Therapy": "12 weeks"})
    Service.objects.update(organization=Organization.objects.create(name="Health trust"))
    url = reverse("service:edit", args=[Service.objects.get().pk])
    values = {"waiting_weeks": "60", "wait_time": "6 weeks"}

    assert update(editor, **values).context["view"].forms[0].has_error("wait_time", "two_waits")
    assert editor.post(url, form_of(editor, url) | values).context["form"].has_error("wait_time", "two_waits")


def test_an_editors_wait_replaces_an_imported_one_and_outlasts_the_next_import(load, editor, client):
    load("Waiting time", {"Alder Speech Therapy": "6 weeks"})
    assert all("about 6 weeks" in shown.lower() for shown in read_everywhere(client))

    update(editor, waiting_weeks="60")
    load("Waiting time", {"Alder Speech Therapy": "6 to 8 weeks"})

    *pages, feed = read_everywhere(client)
    assert all("about 14 months" in shown.lower() and "weeks" not in shown for shown in pages)
    assert feed == "Waiting list: about 60 weeks (as of 10 November 2026)"
    assert Service.objects.get().wait_time == ""


def test_a_note_is_shown_with_no_wait_and_the_editor_is_asked_to_check_it(load, editor, client):
    load("Waiting time", {"Wheelchair assessment": CHAIRS})

    assert "Check the note for Wheelchair assessment" in update(editor, waiting_weeks="0").text

    assert all("No wait" in shown and CHAIRS in shown for shown in read_everywhere(client))


@pytest.mark.parametrize(
    ("written", "expected"), [("6 weeks", "Had a waiting list in Mar 2026"), (CHAIRS, f"Mar 2026: {CHAIRS}")]
)
def test_an_old_wait_in_the_note_says_that_it_is_old(load, client, written, expected):
    service = Service.objects.create(name="Speech therapy", wait_time=written, checked_on=date(2026, 3, 2))

    assert expected in read_table(client)[service.name]
    assert expected in text(page(client, service.get_absolute_url()).main)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("action", "weeks", "code"),
    [("space", "12", "spaces_with_wait"), ("waiting", "", "required"), ("full", "0", "full_with_no_wait")],
)
def test_a_providers_button_must_fit_the_weeks(action, weeks, code):
    with pytest.raises(ActionError) as raised:
        get_availability_values(Service(), action, weeks)

    assert raised.value.code == code


@pytest.mark.parametrize(
    ("action", "weeks", "expected"), [("space", "", "No wait"), ("waiting", "12", "About 3 months")]
)
def test_a_providers_wait_replaces_an_imported_one(load, client, action, weeks, expected):
    load("Waiting time", {"Alder Speech Therapy": "6 to 8 weeks"})
    service = Service.objects.get()

    values = get_availability_values(service, action, weeks)
    apply_quick_update(service=service, provider=None, values=values, role="")

    assert read_table(client) == {service.name: expected}
    assert Service.objects.get().wait_time == ""


def test_a_column_of_weeks_is_imported(load, client):
    load("Waiting time (weeks)", {"Hazel Art Therapy": "0", "Larch Physiotherapy": "8", "Maple Assessment": "104"})

    assert list(read_table(client).values()) == ["No wait", "About 8 weeks", "About 2 years"]


def test_a_number_with_no_unit_is_reported_and_not_published(load):
    assert "Add “weeks” or “months”" in load("Waiting time", {"Larch Physiotherapy": "8"})
    assert not Service.objects.get().availability.is_stated


@pytest.mark.parametrize(("yes", "no"), [("Yes", "No"), ("True", "False")])
def test_a_column_of_yes_and_no_is_imported(load, client, yes, no):
    cells = {"Nettle Counselling": yes, "Campion Family Therapy": no, "Quince Football": no, "Rowan Chess Club": yes}

    load("Waiting list", cells)

    assert read_table(client) == {"Campion Family Therapy": "No wait", "Nettle Counselling": "There is a waiting list"}


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("note", "lengths"),
    [
        ("Wait is 18 weeks", []),
        ("Waiting list (about 18 weeks)", []),
        ("There is an 18-week waiting list", []),
        ("Waiting list for the 6 week course", ["6 week"]),
        ("Runs for 6 weeks, waiting list", ["6 weeks"]),
    ],
)
def test_a_wait_is_not_the_length_of_a_course(note, lengths):
    assert [claim.words for claim in find_claims(note)] == lengths


@pytest.mark.parametrize("heading", ["Notes", "Waiting time"])
def test_a_club_with_a_wait_keeps_its_dates(load, client, heading):
    load(f"When,{heading}", {"Rowan Chess": "Tuesdays 4pm-5pm,Wait is 18 weeks"})

    assert "17 November" in text(page(client, Service.objects.get().get_absolute_url()).main)


def test_a_guide_shows_a_suggested_wait_once_an_editor_ticks_it(load, editor, client):
    names = ("Maple Autism Assessment", "Autism-friendly dentist", "Cafe in the autism assessment centre")
    load("Waiting time", dict.fromkeys(names, "2 years"))
    assessment = Service.objects.get(name="Maple Autism Assessment")
    guide = GuidePage(
        title="Autism or ADHD",
        summary="How to ask.",
        also_called=["autism", "autism assessment"],
        body="## How long it takes\n\nIt should start within 3 months.",
    )
    GuideIndexPage.objects.get().add_child(instance=guide).save_revision().publish()
    assert [box["name"] for box in page(editor, SCREEN).select("[name$=guides]")] == [f"{assessment.pk}-guides"]
    editor.post(SCREEN, form_of(editor, SCREEN))
    assert not page(client, guide.address).find(id="local-waits")

    editor.post(SCREEN, form_of(editor, SCREEN) | {f"{assessment.pk}-guides": guide.pk})

    assert "Waiting list: about 2 years" in text(page(client, guide.address).find(id="local-waits"))
    assert not page(editor, SCREEN).select("[name$=guides]")
