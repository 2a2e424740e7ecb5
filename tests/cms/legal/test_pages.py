"""The legal pages say only what the council entered, and an upgrade keeps an editor's wording."""

from pathlib import Path

import pytest
import yaml
from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from django.urls import reverse
from markdown_it import MarkdownIt

from cms.bootstrap.site import LEGAL_SLUGS
from cms.models import AccessibilitySettings, StandardPage
from cms.models.legal import SETTINGS_BY_SLUG
from cms.repairs.legal_pages import update_unedited_pages
from tests.cms.accounts.support import make_user

pytestmark = pytest.mark.django_db

OLD_PROMISE = "We will reply within 5 working days"
DRAFT_URL = "/admin/legal-pages/accessibility/draft/"
DETAILS = {
    "accessibility": {
        "compliance": "partial",
        "non_compliances": "Some <table> elements have no headings.",
        "tested_on": "2025-03-04",
        "tested_by": "Avon Audits",
        "prepared_on": "2025-04-05",
        "reply_days": "10",
    },
    "privacy": {
        "controller": "Avonford Council",
        "officer_email": "dpo@example.org",
        "lawful_basis": "We rely on our public task.",
        "retention": "We keep comments for 2 years.",
    },
}
CLAIMS = ("compliant", "tested", "prepared on", "We will", "committed", "lawful basis", "run by")


def get_problem(slug):
    return SETTINGS_BY_SLUG[slug].get_or_blank().describe_problem()


def get_settings_url(slug):
    return reverse("wagtailsettings:edit", args=["cms", f"{slug}settings"])


def read(client, slug):
    return " ".join(BeautifulSoup(client.get(f"/{slug}/").text, "html.parser").main.text.split())


@pytest.fixture
def old_page(home):
    _, front_matter, text = Path(__file__).with_name("release_3_accessibility.md").read_text().split("---\n", 2)
    StandardPage.objects.get(slug="accessibility").delete()
    home.refresh_from_db()
    page = StandardPage(slug="accessibility", body=MarkdownIt().render(text), **yaml.safe_load(front_matter))
    return home.add_child(instance=page)


def test_blank_settings_claim_nothing(client):
    text = " ".join(read(client, slug) for slug in LEGAL_SLUGS)

    for claim in (*CLAIMS, "None", "["):
        assert claim not in text
    assert "Enforcement procedure" in text
    assert "right to complain to us" in text
    assert all(map(get_problem, SETTINGS_BY_SLUG))


def test_an_editor_fills_in_both_pages(client, site_settings):
    site_settings.council_name = "Avonford Council"
    site_settings.save()
    client.force_login(make_user("editor", "Editor"))
    read(client, "privacy")

    for slug in SETTINGS_BY_SLUG:
        form_url = client.get(get_settings_url(slug)).url
        assert client.post(form_url, DETAILS[slug]).status_code == 302

    statement = read(client, "accessibility")
    for phrase in ("partially compliant", "the non-compliances listed", "<table>", "4 March 2025", "10 working days"):
        assert phrase in statement
    notice = read(client, "privacy")
    assert all(value in notice for value in DETAILS["privacy"].values())
    assert [claim for claim in CLAIMS if claim not in statement + notice] == []
    assert not any(map(get_problem, SETTINGS_BY_SLUG))


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"compliance": "full"}, "compliant_with_problems"),
        ({"non_compliances": ""}, "problems_required"),
        ({"reviewed_on": "2025-01-01"}, "reviewed_before_prepared"),
        ({"tested_on": "2999-01-01"}, "future_date"),
    ],
)
def test_a_statement_cannot_contradict_itself(change, code):
    with pytest.raises(ValidationError) as raised:
        AccessibilitySettings(**DETAILS["accessibility"] | change).full_clean()

    assert [errors[0].code for errors in raised.value.error_dict.values()] == [code]


def test_an_unedited_page_is_updated_once_and_can_be_restored(client, home, old_page):
    update_unedited_pages()
    update_unedited_pages()

    assert OLD_PROMISE not in read(client, "accessibility")
    original, _ = old_page.revisions.order_by("pk")
    original.as_object().save_revision(previous_revision=original, log_action=True).publish()
    update_unedited_pages()
    assert OLD_PROMISE in read(client, "accessibility")


@pytest.mark.parametrize("is_published", [True, False])
def test_an_edited_page_is_left_alone(home, old_page, is_published):
    old_page.introduction = "Our own words."
    revision = old_page.save_revision()
    if is_published:
        revision.publish()

    update_unedited_pages()

    assert list(old_page.revisions.all()) == [revision]


def test_only_an_editor_can_draft_the_standard_wording(client, old_page):
    AccessibilitySettings.objects.create(**DETAILS["accessibility"])
    client.force_login(make_user("moderator", "Moderator"))
    client.post(DRAFT_URL)
    assert not old_page.revisions.exists()

    client.force_login(make_user("editor", "Editor"))
    assert get_problem("accessibility")
    assert DRAFT_URL in client.get(get_settings_url("accessibility"), follow=True).text
    assert client.post(DRAFT_URL, follow=True).status_code == 200

    assert OLD_PROMISE in read(client, "accessibility")
    old_page.revisions.latest("pk").publish()
    assert "Avon Audits" in read(client, "accessibility")
