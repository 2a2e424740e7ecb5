"""An Easy Read or translation belongs to one edition."""

from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from django.utils import timezone
from wagtail.images.models import Image

from cms.models import StandardPage
from cms.repairs.easy_reads import link_to_editions
from cms.translations.selectors import document_versions
from cms.translations.versions import actions
from governance.approvals.actions import submit
from governance.coproduction.consultations.actions import consultations
from governance.core.redaction.actions import withhold
from governance.models import Access, Post, Withholding
from governance.rules.types import Privacy
from search.indexing.actions import rebuild
from search.models import LoadedTable
from signpost.home.tasks import get_tasks
from signpost.pages.publishing import PageRefusedError
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

PUBLISH_TASK = "Publish an Easy Read or translation"
CHOOSE_TASK = "Say which version an Easy Read or translation is about"
FORM = {"title": "Easy words", "slug": "easy-words", "body-count": 0}


@pytest.fixture
def cast(home):
    return approval_rounds.boards()


@pytest.fixture
def lead(cast):
    return officers.signed_in(cast.lead, "Lead officer")


@pytest.fixture
def in_force(cast):
    return approval_rounds.adopt(cast, start_draft(cast, "2019", "Shorter waits"))


@pytest.fixture
def draft(cast, in_force):
    return start_draft(cast, "2027", "A club in every street")


@pytest.fixture(autouse=True)
def no_drawings(request, monkeypatch):
    if "drawings" not in request.node.name:
        monkeypatch.setattr(actions, "add_drawings", dict)


def start_draft(cast, slug, priority):
    edition = approval_rounds.draft(cast, slug=slug)
    page = approval_rounds.page_of(edition)
    page.body = [("priorities", [{"title": priority, "text": "For <everyone>."}])]
    page.save_revision(user=cast.lead.user)
    return edition


def consult(cast, edition):
    today = timezone.localdate()
    return consultations.create_consultation(
        edition=edition,
        title="Have your say",
        introduction="Tell us.",
        opens_on=today,
        closes_on=today + timedelta(days=30),
        by=cast.lead,
    )


def add(cast, edition, version="easy-read"):
    return actions.add_version(edition=edition, version=version, by=cast.lead.user)


def publish(page):
    page.refresh_from_db()
    page.latest_revision.publish()
    page.refresh_from_db()
    return page


def read_label(client, page):
    return BeautifulSoup(client.get(page.url).text, "html.parser").find(id="version-label")


def list_tasks(user):
    return [row.title for row in get_tasks(user)]


def edit_url(page):
    return reverse("wagtailadmin_pages:edit", args=[page.pk])


def choose_url(page):
    return reverse("choose-document-version", args=[page.pk])


def add_old_page(home, document):
    """Publish a page that names only its document."""
    page = home.add_child(instance=StandardPage(title="Easy words", slug="easy-words"))
    page.save_revision().publish()
    StandardPage.objects.filter(pk=page.pk).update(version_of=document, is_easy_read=True)
    return page


def repair(page):
    LoadedTable.objects.filter(name="easy-read-editions").delete()
    link_to_editions()
    page.refresh_from_db()


def test_the_lead_officer_starts_from_the_drafts_priorities_with_drawings(lead, draft):
    url = reverse("add-document-version", args=[draft.pk])
    assert url in lead.get(reverse("governance_admin:edition", args=[draft.pk])).text

    response = lead.post(url, {"version": "easy-read"})
    lead.post(url, {"version": "easy-read"})

    page = StandardPage.objects.filter(edition=draft).first()
    assert page.title == "Strategy 2027: Easy Read"
    assert [row["text"] for row in page.body[1].value] == ["A club in every street"]
    assert "once that version’s text is public" in lead.get(response.url).text
    assert Image.objects.filter(title="Drawing: family talking").count() == 1


def test_a_translation_starts_from_the_approved_priorities_and_not_later_edits(client, cast, in_force):
    edited = approval_rounds.page_of(in_force)
    edited.body = [("priorities", [{"title": "Never approved", "text": ""}])]
    edited.save_revision()

    page = publish(add(cast, in_force, "pl"))

    text = client.get(page.url).text
    assert "Shorter waits" in text
    assert "For &lt;everyone&gt;." in text
    assert "Never approved" not in text


def test_it_cannot_be_published_before_its_version(client, cast, lead, draft):
    page = add(cast, draft)

    response = lead.post(edit_url(page), FORM | {"action-publish": "yes"})
    with pytest.raises(PageRefusedError):
        publish(page)

    assert response.context["form"].has_error("__all__", "version_not_public")
    assert client.get(page.url).status_code == 404
    assert PUBLISH_TASK not in list_tasks(cast.lead.user)


def test_a_public_drafts_page_says_so_and_is_not_listed_with_the_strategy_in_force(client, cast, lead, in_force, draft):
    page = add(cast, draft)
    consultation = consult(cast, draft)
    assert PUBLISH_TASK in list_tasks(cast.lead.user)

    lead.post(edit_url(page), FORM | {"action-publish": "yes"})

    page.refresh_from_db()
    label = read_label(client, page)
    assert "This is a draft" in label.text
    assert label.find(href=consultation.get_absolute_url()).text == "Strategy 2027"
    assert document_versions(in_force, None) == []
    assert PUBLISH_TASK not in list_tasks(cast.lead.user)


def test_it_is_taken_down_when_its_version_stops_being_public(client, cast, draft, django_capture_on_commit_callbacks):
    consultation = consult(cast, draft)
    page = publish(add(cast, draft))
    scheduled = add(cast, draft, "pl")
    scheduled.go_live_at = timezone.now() + timedelta(days=1)
    scheduled.save_revision().publish()
    assert page.url in client.get("/sitemap.xml").text

    with django_capture_on_commit_callbacks(execute=True):
        consultations.cancel_consultation(consultation=consultation, reason="Opened too soon.", by=cast.lead)

    assert client.get(page.url).status_code == 404
    assert page.url not in client.get("/sitemap.xml").text
    assert not StandardPage.objects.get(pk=scheduled.pk).approved_schedule


@pytest.mark.everyday
def test_redacting_its_version_removes_it_from_search(
    client, cast, in_force, settings, tmp_path, django_capture_on_commit_callbacks
):
    settings.DATA_DIR = tmp_path
    page = publish(add(cast, in_force))
    officer = making.council_officer(Post.MONITORING_OFFICER)
    rebuild()
    assert page.url in client.get("/local-offer/search/?q=easy+read+strategy").text

    with django_capture_on_commit_callbacks(execute=True):
        withhold(subject=in_force.pins.get(), ground=Withholding.Ground.PERSONAL, by=officer)

    assert page.url not in client.get("/local-offer/search/?q=easy+read+strategy").text


def test_the_label_follows_its_version_into_force_and_out(client, cast, in_force, draft):
    old = publish(add(cast, in_force))
    assert not read_label(client, old).select(".govuk-warning-text")

    approval_rounds.adopt(cast, draft)
    assert "This is an old version" in read_label(client, old).text
    assert read_label(client, old).find(href=draft.document.get_absolute_url())

    new = publish(add(cast, draft))
    assert read_label(client, old).find(href=new.url)


def test_a_withdrawn_drafts_page_says_so(client, cast, draft):
    approval_rounds.submit(cast, draft)
    approval_rounds.decide(cast, draft)
    page = publish(add(cast, draft))

    submit.withdraw_edition(edition=draft, reason="Starting again.", by=cast.lead)

    assert "We are not going to use it" in read_label(client, page).text


def test_links_have_short_labels_with_easy_read_first(cast, in_force):
    publish(add(cast, in_force, "pl"))
    publish(add(cast, in_force))

    assert [version.label for version in document_versions(in_force, None)] == ["Easy Read", "Polski"]


def test_a_lead_officer_without_the_post_cannot_add_or_edit_one(cast, draft):
    page = add(cast, draft)
    other = accounts.signed_in("Lead officer")

    for url in (reverse("add-document-version", args=[draft.pk]), edit_url(page), choose_url(page)):
        assert other.get(url).url == "/admin/"


@pytest.mark.everyday
def test_an_exempt_drafts_page_is_hidden_from_editors(cast, editor, home, draft):
    page = add(cast, draft)
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Commercial terms.")
    submit.submit_edition(
        edition=draft, route=cast.route, by=cast.lead, privacy=privacy, public_title="A plan", engagement_reason="None."
    )

    assert editor.get(edit_url(page)).url == "/admin/"
    assert editor.get(reverse("wagtailadmin_pages:view_draft", args=[page.pk])).url == "/admin/"
    assert "Strategy 2027" not in editor.get(reverse("wagtailadmin_explore", args=[home.pk])).text
    assert editor.get(reverse("add-document-version", args=[draft.pk])).status_code == 404


def test_moving_it_to_a_private_version_unpublishes_it(client, cast, editor, in_force, draft):
    page = publish(add(cast, in_force))

    editor.post(choose_url(page), {"edition": draft.pk, "is_easy_read": "on"})

    assert client.get(page.url).status_code == 404


def test_an_old_page_gets_the_only_version_that_it_can_be_about(cast, home, in_force):
    page = add_old_page(home, in_force.document)
    start_draft(cast, "2027", "Written after the page")

    repair(page)
    publish(page)  # a revision that names no edition

    assert (page.edition, page.version_of, page.url) == (in_force, None, "/easy-words/")


def test_an_old_page_of_an_unpublished_draft_is_taken_down(cast, home):
    page = add_old_page(home, start_draft(cast, "2027", "Not public").document)

    repair(page)

    assert not page.live


def test_an_editor_is_asked_about_an_old_page_that_is_in_doubt(client, editor, editor_user, home, in_force, draft):
    page = add_old_page(home, draft.document)
    repair(page)
    assert "We are checking which version" in read_label(client, page).text
    assert document_versions(in_force, None) == []
    assert CHOOSE_TASK in list_tasks(editor_user)
    assert editor.post(choose_url(page), {}).status_code == 422

    editor.post(choose_url(page), {"edition": in_force.pk, "is_easy_read": "on"})

    assert [version.url for version in document_versions(in_force, None)] == ["/easy-words/"]
    assert CHOOSE_TASK not in list_tasks(editor_user)
