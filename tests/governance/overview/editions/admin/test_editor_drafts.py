"""An editor, who is not under People and has no governance role, takes a draft to the lead officer."""

import re
from io import BytesIO

import docx
import pytest
from django.contrib.auth import get_user_model
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from cms.models import StandardPage, StrategyPage
from governance.approvals.actions import submit
from governance.bodies.actions import appointments
from governance.documents import publishing
from governance.documents.drafting import actions
from governance.exceptions import ActionError
from governance.models import Access, Appointment, Document, Edition, Post
from governance.rules.types import Privacy
from tests import accounts
from tests.cms.admin.support import read_sidebar
from tests.errors import raises_code
from tests.governance.support import approval_rounds, officers
from tests.governance.support.edition_page import module_data, page

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db

START = "/admin/drafts/new/"
STRATEGIES = "/admin/drafts/"
TITLE = "Inclusion strategy"
TASK = "Check the editor’s draft and submit it"


@pytest.fixture
def user(editor):
    return get_user_model().objects.get(email="editor@example.org")


@pytest.fixture
def details(cast):
    return {"title": TITLE, "period": "2030", "kind": "strategy", "overseen_by": cast.board.pk}


@pytest.fixture
def empty_draft(editor, details):
    editor.post(START, details)
    return Edition.objects.get(title=TITLE)


@pytest.fixture
def draft(editor, empty_draft):
    text = {"title": TITLE, "slug": "inclusion", "summary": "Help comes early.", "body-count": 0, "cover-count": 0}
    url = reverse("wagtailadmin_pages:edit", args=[empty_draft.page_id])
    assert editor.post(url, text | {"continue-to-submit": "yes"}).url == progress(empty_draft)
    return Edition.objects.get(title=TITLE)


@pytest.fixture
def stranded(user):
    stranded = StrategyPage(title="Stranded", slug="inclusion-strategy-2030", live=False)
    approval_rounds.strategies_page().add_child(instance=stranded)
    stranded.summary = "Written last week."
    stranded.save_revision(user=user)
    return stranded


def progress(edition):
    return reverse("drafts:progress", args=[edition.pk])


def add_child_url():
    return reverse("wagtailadmin_pages:add", args=["cms", "strategypage", approval_rounds.strategies_page().pk])


def test_a_repeated_start_goes_to_the_draft_that_it_made(editor, details):
    form = details | officers.get_ticket(editor, START)

    destinations = {editor.post(START, form).url for _ in range(2)}

    assert destinations == {reverse("wagtailadmin_pages:edit", args=[Edition.objects.get(title=TITLE).page_id])}


def test_home_page_and_add_child_page_lead_to_one_screen(editor):
    assert START in editor.get("/admin/").text
    assert editor.get(add_child_url()).url == f"{START}?kind=strategy"


def test_text_can_be_written_before_there_is_a_lead(editor, user, draft):
    for post in Appointment.objects.filter(post=Post.LEAD_OFFICER):
        appointments.end(dated=post, on=post.valid_from, by=approval_rounds.BY)

    assert "Write the text" in editor.get(START).text
    assert "then start a draft from it" in editor.get(add_child_url()).text
    with raises_code(ActionError, "no_lead_officer"):
        actions.send_to_lead(edition=draft, by=user)


def test_new_edition_starts_from_the_approved_text(cast, editor, initial_data):
    current = approval_rounds.adopt(cast, initial_data["edition"])

    editor.post(START, {"document": current.document_id, "title": TITLE, "period": "2030", "copy_current": "on"})

    assert "Every child is heard." in current.successors.get().page.specific.readable_html()


@pytest.mark.parametrize("bad", [{"period": ""}, {"period": "?"}, {"title": "x" * 201}, {"overseen_by": ""}])
def test_bad_input_saves_nothing(editor, details, bad):
    assert "There is a problem" in editor.post(START, details | bad).text
    assert Document.objects.count() == 1


def test_word_import_ends_on_the_drafts_page(editor, lead, empty_draft):
    for client, expected in ((editor, progress(empty_draft)), (lead, page(empty_draft))):
        word = docx.Document()
        word.add_paragraph(f"Read {expected} first.")
        file = BytesIO()
        word.save(file)
        url = reverse("word:revise", args=[empty_draft.page_id])
        preview = client.post(url, {"file": SimpleUploadedFile("draft.docx", file.getvalue())}, follow=True)

        choices = {"confirm": preview.context["choices"], "title": TITLE, "summary": "In short."}
        choices |= dict.fromkeys(re.findall(r'name="(replace_\w+)"', preview.text), "on")
        assert client.post(preview.context["view"].action_url, choices).url == expected


def test_sending_gives_the_lead_a_task_and_one_email(
    editor, lead, draft, mailoutbox, django_capture_on_commit_callbacks
):
    assert TASK not in lead.get("/admin/").text

    with django_capture_on_commit_callbacks(execute=True):
        editor.post(progress(draft))
        editor.post(progress(draft))

    assert [each.to for each in mailoutbox] == [["lead@example.org"]]
    assert TASK in lead.get("/admin/").text
    assert "With the lead officer" in editor.get("/admin/").text


def test_empty_draft_cannot_be_sent(user, empty_draft):
    with raises_code(ActionError, "no_text"):
        actions.send_to_lead(edition=empty_draft, by=user)


def test_draft_that_is_referred_back_can_be_sent_again(cast, editor, draft):
    editor.post(progress(draft))
    approval_rounds.submit(cast, draft)
    assert "Current stage" in editor.get(progress(draft)).text

    approval_rounds.decide(cast, draft, "referred_back")

    assert "Send to the lead officer" in editor.get(progress(draft)).text


def test_editor_is_an_author_and_is_told_once_of_publication(
    cast, editor, user, draft, mailoutbox, django_capture_on_commit_callbacks
):
    with django_capture_on_commit_callbacks(execute=True):
        approval_rounds.adopt(cast, draft)
        publishing.publish_edition(draft)

    assert draft.pins.get().authors.get().user == user
    assert [each.to for each in mailoutbox if "has been published" in each.subject] == [[user.email]]
    assert "View public page" in editor.get(progress(draft)).text
    assert editor.get(page(draft)).url == "/admin/"


def test_exempt_draft_is_hidden_from_its_editor(cast, editor, user, draft):
    editor.get("/admin/")  # Shows the messages from saving.
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Commercial terms.")
    submit.submit_edition(edition=draft, route=cast.route, by=cast.lead, privacy=privacy, public_title="A contract")

    assert editor.get(progress(draft)).url == "/admin/"
    assert TITLE not in editor.get("/admin/").text + editor.get(f"{START}?page={draft.page_id}").text
    assert TITLE not in editor.get(STRATEGIES).text
    assert draft.document not in editor.get(START).context["form"].fields["document"].queryset
    assert editor.post(reverse("add-document-version", args=[draft.pk])).status_code == 404
    with raises_code(ActionError, "document_private"):
        actions.start_draft(document=draft.document, title="Next", period="2040", by=user)


def test_the_sidebar_leads_an_editor_to_every_draft(editor, draft, edition):
    assert read_sidebar(editor)["Strategies"] == STRATEGIES

    shown = editor.get(STRATEGIES).text

    for listed in (draft, edition):
        assert f'<a href="{progress(listed)}">{listed.title}</a>' in shown
        assert f"{START}?document={listed.document_id}" in shown
    moderator = accounts.signed_in("Moderator")
    assert "Strategies" not in read_sidebar(moderator)
    assert moderator.get(STRATEGIES).url == "/admin/"


def test_an_exempt_version_of_a_public_document_is_not_listed(cast, editor, edition):
    approval_rounds.adopt(cast, edition)
    exempt = approval_rounds.draft_titled(cast, "Closing Larkspur school")
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Commercial terms.")
    submit.submit_edition(
        edition=exempt,
        route=cast.route,
        by=cast.lead,
        privacy=privacy,
        public_title="A contract",
        engagement_reason="Later.",
    )

    shown = editor.get(STRATEGIES).text

    assert progress(edition) in shown
    assert "Larkspur" not in shown
    assert progress(exempt) not in shown


def test_other_roles_are_refused(draft, details):
    moderator = accounts.signed_in("Moderator")

    for url in (START, progress(draft), reverse("add-document-version", args=[draft.pk])):
        assert moderator.get(url).url == "/admin/"
        assert moderator.post(url, details).url == "/admin/"


@pytest.mark.parametrize("role", ["editor", "lead"])
def test_stranded_page_is_adopted_once_with_its_text(request, role, stranded, details):
    client = request.getfixturevalue(role)
    url = f"{START}?page={stranded.pk}"
    assert url in client.get(reverse("wagtailadmin_pages:edit", args=[stranded.pk])).text

    client.post(url, details)
    client.post(url, details | {"title": "Again"})

    text = Edition.objects.get(period="2030").page.specific.get_latest_revision_as_object()
    assert (text.pk, text.title, text.summary) == (stranded.pk, TITLE, "Written last week.")


def test_stranded_page_does_not_block_a_draft_with_its_slug(stranded, empty_draft):
    assert empty_draft.page_id != stranded.pk


@pytest.mark.parametrize(("version", "label"), [("easy-read", "an Easy Read version"), ("pl", "a translation")])
def test_editor_adds_another_version(cast, client, editor, draft, version, label):
    approval_rounds.adopt(cast, draft)
    url = reverse("add-document-version", args=[draft.pk])
    assert url in editor.get(reverse("wagtailadmin_pages:edit", args=[draft.page_id])).text

    response = editor.post(url, {"version": version})

    added = StandardPage.objects.get(edition=draft, live=False)
    assert editor.get(response.url).status_code == 200
    added.latest_revision.publish()
    assert label in client.get(added.url).text
    assert added.url in client.get(draft.document.get_absolute_url()).text
