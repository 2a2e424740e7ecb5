"""Crisis contacts must be confirmed and real."""

from datetime import date, timedelta

import pytest
from bs4 import BeautifulSoup
from django.core.management import call_command
from django.urls import reverse
from wagtail.models import ModelLogEntry

from cms.checks import get_launch_blockers
from cms.repairs.crisis_contacts import add_themed_contacts
from search import bootstrap
from search.crisis import site_contacts
from search.crisis.assessment import assess
from search.crisis.checks import CONFIRMATION_PERIOD, WARNING_PERIOD, validate_contacts
from search.crisis.site_contacts import contact_rows
from search.lib.placeholders import find_placeholder
from search.models import CrisisContact, LoadedTable
from signpost import settable_clock
from signpost.dates import format_date
from signpost.errors import error_codes
from tests.accounts import signed_in
from tests.cms.launch.onboarding.support import finish_list
from tests.localoffer.support.editors import dashboard_links, form_of, read_form

TODAY = date(2026, 11, 24)
INDEX, CONFIRM = reverse("crisis_contacts:index"), reverse("crisis_contacts:confirm")
LOCAL, INSTRUCTIONS = reverse("crisis_contacts:local"), reverse("crisis_contacts:instructions")


@pytest.fixture
def contacts(db):
    """The default contacts of a new site."""
    bootstrap.set_up_crisis_contacts()


def contact(**known):
    return CrisisContact(**{"name": "Samaritans", "phone": "116 123", "confirmed_on": TODAY} | known)


@pytest.mark.parametrize(
    ("known", "code"),
    [
        ({"confirmed_on": None}, "unconfirmed"),
        ({"confirmed_on": date(2026, 5, 1)}, "expired"),
        ({"phone": "01632 960101"}, "placeholder"),
        ({"text": "Text HELP to 07700 900123"}, "placeholder"),
        ({"url": "https://www.example.org/help"}, "placeholder"),
    ],
)
def test_invalid_contact_is_reported(known, code):
    assert error_codes(validate_contacts([contact(**known)], on=TODAY)) == [code]


def test_a_number_is_good_for_half_a_year():
    assert not list(validate_contacts([contact()], on=TODAY + CONFIRMATION_PERIOD))
    assert list(validate_contacts([contact()], on=TODAY + CONFIRMATION_PERIOD + timedelta(1)))


def test_having_no_contacts_is_an_error():
    assert list(validate_contacts([], on=TODAY))


def test_no_national_number_is_taken_for_a_placeholder():
    assert not any(find_placeholder("\n".join(row.values())) for row in contact_rows())


@pytest.mark.usefixtures("contacts")
def test_daily_command_lists_contacts_due_a_check(own_index, capsys):
    CrisisContact.objects.update(confirmed_on=settable_clock.today() - CONFIRMATION_PERIOD + WARNING_PERIOD)
    CrisisContact.objects.filter(name="Childline").update(confirmed_on=settable_clock.today() - CONFIRMATION_PERIOD)

    call_command("maintain_listings")

    output = [line for line in capsys.readouterr().out.splitlines() if "Crisis contact" in line]
    assert len(output) == 1
    assert "Childline: nobody has confirmed this number since" in output[0]


@pytest.mark.usefixtures("contacts")
def test_editor_is_prompted_and_can_confirm_contacts():
    editor = signed_in("Editor")
    finish_list(editor)
    assert [address for says, address in dashboard_links(editor).items() if "crisis contact" in says] == [CONFIRM]
    assert "0800 1111" in editor.get(CONFIRM).content.decode()

    editor.post(CONFIRM)

    assert not [says for says in dashboard_links(editor) if "crisis contact" in says]
    shown = BeautifulSoup(editor.get(INDEX).content, "html.parser").get_text(" ", strip=True)
    assert f"{format_date(settable_clock.today())} by editor@example.org" in shown


@pytest.mark.usefixtures("contacts")
def test_editor_is_prompted_a_month_before_expiry():
    editor = signed_in("Editor")

    for age, is_told in (
        (CONFIRMATION_PERIOD - WARNING_PERIOD, False),
        (CONFIRMATION_PERIOD - WARNING_PERIOD + timedelta(1), True),
    ):
        CrisisContact.objects.update(confirmed_on=settable_clock.today() - age)
        assert any("crisis contact" in says for says in dashboard_links(editor)) == is_told


@pytest.mark.usefixtures("contacts")
def test_editing_a_contact_confirms_and_publishes_it():
    editor, address = signed_in("Editor"), reverse("crisis_contacts:edit", args=["shout"])

    assert editor.post(address, form_of(editor, address) | {"hours": "Evenings"}).status_code == 302

    changed = CrisisContact.objects.get(slug="shout")
    assert (changed.hours, changed.confirmed_on, changed.confirmed_by.email) == (
        "Evenings",
        settable_clock.today(),
        "editor@example.org",
    )
    assert "Evenings" in [item.hours for item in site_contacts.contacts()]


@pytest.mark.usefixtures("contacts")
def test_new_contact_goes_last_and_cannot_be_a_placeholder():
    editor, address = signed_in("Editor"), reverse("crisis_contacts:add")
    known = {"name": "Our own helpline", "text": "Talk to us.", "url": "", "hours": ""}

    assert "not a real number" in editor.post(address, known | {"phone": "01632 960101"}).content.decode()
    assert editor.post(address, known | {"phone": "024 7683 3333"}).status_code == 302

    assert site_contacts.contacts()[-1].name == "Our own helpline"


@pytest.mark.usefixtures("contacts")
@pytest.mark.parametrize("role", ["Moderator", "Governance officer", "Lead officer", "Chair", "Administrator"])
def test_other_roles_cannot_edit_contacts(role):
    other = signed_in(role)

    for address in (INDEX, CONFIRM, LOCAL, INSTRUCTIONS, reverse("crisis_contacts:edit", args=["shout"])):
        assert other.get(address).status_code in (302, 403)
    other.post(CONFIRM)
    assert not CrisisContact.objects.exclude(confirmed_on=None).exists()


@pytest.mark.usefixtures("contacts")
def test_command_confirms_contacts(capsys, django_user_model):
    django_user_model.objects.create_user("it@council.example")

    with pytest.raises(SystemExit):
        call_command("crisis_contacts")
    assert "Childline: nobody has confirmed this number yet." in capsys.readouterr().out

    call_command("crisis_contacts", confirmed_by="IT@council.example")
    assert "All crisis contacts are confirmed." in capsys.readouterr().out


def slugs_for(message):
    return [item.slug for item in assess(message).urgent.main_contacts]


@pytest.mark.usefixtures("contacts")
def test_editor_chooses_what_a_contact_is_shown_for():
    editor, address = signed_in("Editor"), reverse("crisis_contacts:edit", args=["childline"])

    editor.post(address, form_of(editor, address) | {"themes": ["missing"]})

    assert "childline" in slugs_for("my child is missing")
    assert "childline" not in slugs_for("school hurt my child")


@pytest.mark.usefixtures("contacts")
def test_editor_changes_an_instruction():
    editor = signed_in("Editor")

    refused = editor.post(INSTRUCTIONS, form_of(editor, INSTRUCTIONS) | {"housing": "Call 01632 960101", "medical": ""})
    editor.post(INSTRUCTIONS, form_of(editor, INSTRUCTIONS) | {"housing": "Go to the Civic Centre."})

    assert refused.context["form"].has_error("housing", "placeholder")
    assert refused.context["form"].has_error("medical", "required")
    assert assess("we are homeless tonight").urgent.instruction == "Go to the Civic Centre."
    assert ModelLogEntry.objects.get(action="wagtail.edit").object_id == "housing"


@pytest.mark.usefixtures("contacts")
def test_local_numbers_are_asked_for_and_lead_their_theme_once_entered():
    editor = signed_in("Editor")
    finish_list(editor)
    assert LOCAL in dashboard_links(editor).values()
    assert slugs_for("school hurt my child") == ["999", "nspcc", "childline"]

    editor.post(LOCAL, {"social-care-phone": "024 7678 8555", "social-care-hours": "Office hours"})

    assert slugs_for("school hurt my child") == ["999", "social-care", "nspcc", "childline"]
    assert editor.get(LOCAL).context["form"].slugs == ["housing-line", "out-of-hours"]
    assert CrisisContact.objects.get(slug="social-care").confirmed_on == settable_clock.today()


@pytest.mark.usefixtures("contacts")
@pytest.mark.parametrize(
    ("phone", "code"),
    [("01632 960101", "placeholder"), ("tbc", "invalid"), ("0113 222 440", "invalid"), ("", "required")],
)
def test_a_local_number_must_be_real(phone, code):
    response = signed_in("Editor").post(LOCAL, {"social-care-phone": phone, "social-care-hours": "Office hours"})

    assert response.context["form"].has_error("social-care-phone", code)


@pytest.fixture
def contacts_without_themes(db):
    """A confirmed site that has edited one contact, deleted some and added Shelter itself."""
    LoadedTable.objects.all().delete()
    CrisisContact.objects.all().delete()
    CrisisContact.objects.bulk_create(
        [
            contact(slug="samaritans", position=1, name="Samaritans of Bristol", phone="0330 094 5717"),
            contact(slug="999", position=2, name="Emergency services", phone="999"),
            contact(slug="own", position=3, name="Shelter England", phone="08088004444"),
        ]
    )
    CrisisContact.objects.update(confirmed_on=settable_clock.today())


@pytest.mark.usefixtures("contacts_without_themes")
def test_upgrade_adds_themed_contacts_once_and_keeps_edits():
    add_themed_contacts()
    CrisisContact.objects.filter(slug="police-101").delete()
    add_themed_contacts()

    assert [(row.slug, row.themes) for row in CrisisContact.objects.all()] == [
        ("samaritans", ["mental_health"]),
        ("999", []),
        ("own", ["housing"]),
        ("nhs-111-medical", ["medical"]),
        ("missing-people", ["missing"]),
        ("nspcc", ["child_abuse"]),
        ("mens-advice-line", ["domestic_abuse"]),
    ]
    assert CrisisContact.objects.get(slug="samaritans").phone == "0330 094 5717"


@pytest.mark.usefixtures("contacts_without_themes")
def test_upgrade_does_not_block_a_launch(settings):
    settings.IS_HTTPS = True

    add_themed_contacts()

    assert get_launch_blockers() == ""


@pytest.mark.usefixtures("places")
def test_a_number_that_changed_after_the_page_was_opened_is_not_confirmed():
    bootstrap.set_up()
    editor = signed_in("Editor")
    CrisisContact.objects.update(confirmed_on=None)
    opened = form_of(editor, CONFIRM)
    CrisisContact.objects.filter(slug="samaritans").update(phone="116 124")

    refused = editor.post(CONFIRM, opened)

    assert "116 124" in refused.text
    assert not CrisisContact.objects.exclude(confirmed_on=None).exists()
    assert editor.post(CONFIRM, read_form(refused)).status_code == 302
