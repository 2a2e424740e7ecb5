"""The “Your council” form."""

from datetime import timedelta

import pytest
from django.urls import reverse

from cms.launch.starter_pages import actions
from cms.models import SiteSettings
from cms.starter import files
from cms.starter.files import StarterFile
from localoffer.models import GuidePage, OfferSettings, SchoolTerm
from search.crisis.local_contacts import LOCAL_CONTACTS, get_missing_slugs
from tests.accounts import signed_in
from tests.cms.launch.onboarding.support import get_steps

URL = reverse("onboarding:council")
ANSWERS = {
    "area_name": "Bristol",
    "contact_email": "offer@example.org",
    "safeguarding_email": "safe@example.org",
    "confirm_terms": "on",
    **{f"{slug}-phone": "0117 903 6444" for slug in LOCAL_CONTACTS},
}


@pytest.fixture(autouse=True)
def _one_starter_page(db, monkeypatch):
    guide = StarterFile("guides", "one", "---\ntitle: One\nsummary: Summary.\n---\nText.\n")
    monkeypatch.setattr(files, "read_files", lambda: [guide])
    monkeypatch.setattr(actions, "read_age_guides", dict)


def save(client, answers):
    shown = {field.name: field.value() for field in client.get(URL).context["form"] if field.value()}
    return client.post(URL, shown | answers, follow=True)


def test_one_form_saves_everything_and_adds_the_starter_pages_as_drafts(admin):
    term = SchoolTerm.objects.last()
    last_day = term.ends_on - timedelta(days=1)

    response = save(admin, ANSWERS | {f"term-{term.pk}-ends_on": last_day})

    site = SiteSettings.objects.get()
    assert (site.council_name, site.site_name) == ("Bristol Council", "Bristol SEND Local Offer")
    assert OfferSettings.load().safeguarding_email == "safe@example.org"
    assert not get_missing_slugs()
    assert SchoolTerm.objects.last().ends_on == last_day
    assert not GuidePage.objects.get().live
    assert response.wsgi_request.path == reverse("starter:index")
    assert get_steps(admin)["council"].is_done


def test_the_defaults_confirm_nothing_and_keep_the_councils_own_name(admin):
    save(admin, {"area_name": "Bristol", "council_name": "Bristol City Council"})
    save(admin, {})

    assert SiteSettings.objects.get().council_name == "Bristol City Council"
    assert SchoolTerm.objects.to_confirm().count() == SchoolTerm.objects.count()
    assert len(get_missing_slugs()) == len(LOCAL_CONTACTS)
    assert "urgent numbers" in get_steps(admin)["council"].hint


def test_a_mistake_saves_nothing(admin):
    first, second, third = SchoolTerm.objects.all()[:3]
    mistakes = {
        "council_area_code": "Bristol",
        "contact_phone": "ring us",
        f"term-{second.pk}-starts_on": first.ends_on,
        f"term-{third.pk}-ends_on": first.ends_on,
    }

    form = save(admin, ANSWERS | mistakes).context["form"]

    assert set(form.errors) == set(mistakes)
    assert get_missing_slugs()
    assert not GuidePage.objects.exists()


def test_each_role_saves_only_its_own_sections():
    save(signed_in("Editor"), ANSWERS)
    assert not SiteSettings.objects.filter(area_name="Bristol").exists()
    assert not get_missing_slugs()

    save(signed_in("Administrator"), ANSWERS | {"safeguarding_email": "other@example.org"})
    assert SiteSettings.objects.get().area_name == "Bristol"
    assert OfferSettings.load().safeguarding_email == "safe@example.org"

    assert signed_in("Auditor").get(URL).url == "/admin/"
