from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from docx import Document
from wagtail.models import ModelLogEntry, Site

from cms.models import SiteSettings
from localoffer.guides.letters import render_letter
from localoffer.models import GuideLetter, SharedContact
from localoffer.shared_contacts.blocks import SharedContactBlock
from localoffer.shared_contacts.selectors import get_missing_contacts
from localoffer.shared_contacts.standard import URGENT
from search.models import CrisisContact
from tests.accounts import signed_in

pytestmark = pytest.mark.django_db

FORM = "/admin/starter-contacts/"
MAIN_PHONE = "01632 960000"
PHONE = "0117 903 6444"


@pytest.fixture
def main_contact():
    site = SiteSettings.for_site(Site.objects.get(is_default_site=True))
    site.contact_phone = MAIN_PHONE
    site.contact_email = "main@example.org"
    site.save()


def render(key):
    return SharedContactBlock().render(key)


def open_form(client):
    return read_inputs(client.get(FORM))


def read_inputs(response):
    return {
        field["name"]: field.get("value", "")
        for field in BeautifulSoup(response.text, "html.parser").select("details input")
    }


def read_recipient():
    return Document(BytesIO(render_letter(GuideLetter.EHC_NEEDS_ASSESSMENT))).paragraphs[1].text


def test_a_missing_team_labels_the_main_contact_as_such(main_contact):
    assert f"Main phone: {MAIN_PHONE}" in render("send-team")


def test_a_site_without_a_main_contact_points_to_the_council():
    assert "find-your-local-council" in render("send-team")
    assert "[Name and address" in read_recipient()


def test_urgent_and_independent_services_never_show_the_main_contact(main_contact):
    for key in (*URGENT, "sendiass", "parent-carer-forum", "mediation", "young-carers"):
        box = render(key)
        assert MAIN_PHONE not in box
        assert 'href="https://' in box
        assert ("999" in box) == (key in URGENT)


def test_a_contact_is_entered_and_cleared_on_one_form(editor):
    missing = get_missing_contacts()

    editor.post(FORM, open_form(editor) | {"send-team-phone": PHONE})

    assert f"Phone: {PHONE}" in render("send-team")
    assert len(get_missing_contacts()) == len(missing) - 1

    editor.post(FORM, open_form(editor) | {"send-team-phone": ""})

    assert get_missing_contacts() == missing
    assert ModelLogEntry.objects.for_instance(SharedContact.objects.get()).count() == 2


def test_a_refused_form_can_be_corrected_without_losing_the_other_contacts(editor):
    response = editor.post(FORM, open_form(editor) | {"send-team-phone": PHONE, "local-offer-hours": "Mondays"})

    assert response.context["view"].sections[0].form.has_error("phone", "required")
    assert not SharedContact.objects.exists()

    editor.post(FORM, read_inputs(response) | {"local-offer-hours": ""})

    assert SharedContact.objects.get().phone == PHONE


def test_an_untouched_section_keeps_a_colleagues_change(editor):
    opened = open_form(editor)
    SharedContact.objects.create(key="sendiass", name="Advice", phone=PHONE)

    editor.post(FORM, opened | {"send-team-phone": PHONE})

    assert SharedContact.objects.filter(phone=PHONE).count() == 2


def test_child_safeguarding_is_the_crisis_contact(editor):
    editor.post(FORM, open_form(editor) | {"child-safeguarding-phone": PHONE})

    assert CrisisContact.objects.get(slug="social-care", phone=PHONE).confirmed_on

    CrisisContact.objects.filter(slug="social-care").update(phone="0117 903 6555")

    assert "0117 903 6555" in render("child-safeguarding")
    assert open_form(editor)["child-safeguarding-phone"] == "0117 903 6555"


def test_an_editor_adds_a_contact_that_reuses_a_crisis_number(editor):
    CrisisContact.objects.create(slug="duty", name="Duty line", phone=PHONE)

    editor.post(reverse("contacts:add"), {"name": "SEND team", "crisis_contact": "duty"})

    key = SharedContactBlock().clean(SharedContact.objects.get().key)
    assert PHONE in render(key)
    for view in ("edit", "history", "usage", "delete"):
        assert editor.get(reverse(f"contacts:{view}", args=[key])).status_code == 200


def test_the_form_says_that_a_new_contact_is_public(editor):
    assert "Families can find this contact in search" in editor.get(reverse("contacts:add")).text


def test_a_moderator_cannot_change_contacts():
    signed_in("Moderator").post(FORM, {"send-team-name": "SEND team", "send-team-phone": PHONE})

    assert not SharedContact.objects.exists()


def test_the_letter_is_addressed_to_the_team_or_care_of_the_council(main_contact):
    assert "Care of" in read_recipient()
    assert "main@example.org" in read_recipient()

    SharedContact.objects.create(key="send-team", name="EHC team", address="1 High Street\r\n\r\nBristol")

    assert read_recipient() == "EHC team\n1 High Street\nBristol"
