"""Comments on a draft reach those who work on it, and the lead officer can return it with a note."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.contrib.auth import get_user_model
from django.db import connection
from django.urls import reverse
from wagtail.models import PageSubscription

from cms.word.actions import save_draft
from governance.approvals.actions import submit
from governance.coproduction.actions import answers
from governance.coproduction.comments import list_comments
from governance.coproduction.consultations.actions import comments as review_comments
from governance.decisions.conditions.actions import send_changes
from governance.documents.actions import editions
from governance.documents.drafting import actions, comments, selectors
from governance.exceptions import ActionError
from governance.models import Access, Condition, LedgerPayload
from governance.privacy import subject_access
from governance.rules.types import Privacy
from governance.states import Outcome
from signpost.home.tasks import get_tasks
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.coproduction.consultations.support import CRISIS_TEXT, circulate
from tests.governance.support import approval_rounds
from tests.governance.support.edition_page import module_data, page, read_step, tab

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db

NOTE = "Ask Nia Nurse about <b>travel</b>."
ESCAPED_NOTE = "Ask Nia Nurse about &lt;b&gt;travel&lt;/b&gt;."
TASK = "Revise the draft and send it back"
COMMENT = {
    "comments-TOTAL_FORMS": "1",
    "comments-INITIAL_FORMS": "0",
    "comments-0-text": "Too long.",
    "comments-0-contentpath": "title",
    "comments-0-replies-TOTAL_FORMS": "0",
    "comments-0-replies-INITIAL_FORMS": "0",
}


@pytest.fixture
def user(editor):
    return get_user_model().objects.get(email="editor@example.org")


@pytest.fixture
def edition(initial_data, user):
    """A draft that the editor has worked on."""
    edition = initial_data["edition"]
    approval_rounds.page_of(edition).get_latest_revision_as_object().save_revision(user=user, log_action=True)
    return edition


@pytest.fixture
def new_draft(cast, edition):
    return editions.begin_edition(document=edition.document, title="Next", period="2040", by=cast.lead)


def edit_url(edition):
    return reverse("wagtailadmin_pages:edit", args=[edition.page_id])


def progress_url(edition):
    return reverse("drafts:progress", args=[edition.pk])


def save(client, edition, **fields):
    text = {"title": edition.title, "slug": "next", "summary": "Help comes early.", "cover-count": 0, "body-count": 0}
    response = client.post(edit_url(edition), text | fields)
    assert response.status_code == 302
    return response


def list_task_titles(user):
    return [task.title for task in get_tasks(user)]


def approve_with_condition(cast, edition):
    approval_rounds.submit(cast, edition)
    board = making.Board(cast.board, lead=cast.lead, clerk=cast.clerk, chair=cast.chair, members=[])
    asked = making.condition(changes_text=True, discharging=Condition.Discharging.CHAIR)
    decision = making.decide(board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[asked])
    edition.refresh_from_db()
    return decision


def test_whoever_starts_a_draft_is_emailed_about_comments(editor, lead, new_draft, mailoutbox):
    save(editor, new_draft, **COMMENT)

    assert [mail.to for mail in mailoutbox] == [["lead@example.org"]]


def test_turning_notifications_off_lasts(editor, lead, new_draft, mailoutbox):
    save(lead, new_draft)
    assert not lead.get(edit_url(new_draft)).context["form"]["comment_notifications"].value()

    save(editor, new_draft, **COMMENT)

    assert not mailoutbox


def test_the_editor_opens_with_notifications_on(editor, new_draft):
    assert editor.get(edit_url(new_draft)).context["form"]["comment_notifications"].value()


def test_importing_from_word_subscribes(user, new_draft):
    draft = approval_rounds.page_of(new_draft)

    save_draft(draft, [], user=user)

    assert user in comments.list_subscribers(draft)


def test_a_subscriber_who_cannot_open_the_draft_is_not_emailed(cast, editor, lead, new_draft, mailoutbox):
    cast.lead.user.groups.clear()

    save(editor, new_draft, **COMMENT)

    assert not mailoutbox


def test_upgrade_subscribes_those_who_worked_on_existing_drafts(cast, lead, user, edition, new_draft):
    PageSubscription.objects.update(comment_notifications=False)
    migration = import_module("governance.migrations.0061_subscribe_to_draft_comments")

    migration.subscribe(apps, SimpleNamespace(connection=connection))

    assert user in comments.list_subscribers(edition.page)
    assert comments.list_subscribers(new_draft.page) == [cast.lead.user]


@pytest.mark.parametrize(
    ("text", "is_subscribed", "expected"),
    [("More clubs.", True, [["lead@example.org"]]), ("More clubs.", False, []), (CRISIS_TEXT, True, [])],
)
def test_a_reviewers_comments_are_emailed_to_the_lead_once(
    cast, edition, mailoutbox, django_capture_on_commit_callbacks, text, is_subscribed, expected
):
    reviewer = circulate(cast, edition).reviewers.first()
    PageSubscription.objects.update_or_create(
        page=edition.page, user=cast.lead.user, defaults={"comment_notifications": is_subscribed}
    )

    with django_capture_on_commit_callbacks(execute=True):
        for form_id in "ab":
            review_comments.submit_review(reviewer=reviewer, texts={0: text}, form_id=form_id)

    assert [mail.to for mail in mailoutbox if mail.subject.startswith("New comments")] == expected
    assert not [mail for mail in mailoutbox if text in mail.body]


def test_open_comments_are_listed_and_do_not_block(cast, lead, clerk, user, edition):
    assert "Circulate for comment" in lead.get(page(edition)).text
    reviewer = circulate(cast, edition).reviewers.first()
    _, done = review_comments.submit_review(reviewer=reviewer, texts={0: "More clubs.", 1: "Done."}, form_id="")
    keys = [comment.key for comment in list_comments(edition) if comment.record == done]
    answers.close_comments(edition=edition, keys=keys, by=cast.lead)
    user.wagtail_admin_comments.create(page=edition.page, contentpath="title", text=NOTE)
    user.wagtail_admin_comments.create(page=edition.page, contentpath="body.deleted", text="Gone.")

    tasks = lead.get(page(edition)).text
    check = lead.get(tab(edition, "submit")).text

    assert f"1 comment in the text, from {user}." in tasks
    assert f"1 comment under Co-production, from {reviewer.name}." in tasks
    assert ESCAPED_NOTE in check
    assert "More clubs." in check
    assert reviewer.name not in clerk.get(page(edition)).text
    assert approval_rounds.submit(cast, edition)


def test_a_returned_draft_is_the_editors_task_until_they_send_it_back(
    cast, editor, lead, user, edition, mailoutbox, django_capture_on_commit_callbacks
):
    editor.post(progress_url(edition))
    assert "Return to the editor" in lead.get(page(edition)).text
    with django_capture_on_commit_callbacks(execute=True):
        lead.post(reverse("governance_admin:act", args=["edition", edition.pk, "return-to-editor"]), {"note": NOTE})

    (mail,) = mailoutbox
    assert mail.to == [user.email]
    assert "Nia Nurse" not in mail.body
    assert ESCAPED_NOTE in editor.get(progress_url(edition)).text
    assert TASK in editor.get("/admin/").text
    assert read_step(lead, edition) == ("Waiting for the editor",)
    assert not [task for task in get_tasks(cast.lead.user) if task.subject == edition]

    editor.post(progress_url(edition))

    assert TASK not in list_task_titles(user)
    assert selectors.get_sent_at(edition)


def test_an_editor_makes_a_conditions_changes_only_when_asked(cast, editor, lead, user, edition):
    decision = approve_with_condition(cast, edition)
    assert approval_rounds.page_of(edition).get_lock().for_user(user)
    assert "Return to the editor" in lead.get(page(edition)).text

    actions.return_to_editor(edition=edition, note=NOTE, by=cast.lead)
    assert read_step(lead, edition)[0] == "Waiting for the editor"
    assert TASK in list_task_titles(user)
    assert save(editor, edition, **{"continue-to-submit": "yes"}).url == progress_url(edition)
    editor.post(progress_url(edition))
    assert selectors.get_sent_at(edition)

    version = send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    assert "Help comes early." in version.html
    assert approval_rounds.page_of(edition).get_lock().for_user(user)


def test_the_note_is_found_by_subject_access_and_hidden_with_an_exempt_draft(cast, editor, user, edition):
    actions.return_to_editor(edition=edition, note=NOTE, by=cast.lead)
    assert subject_access.search_by_name("Nia Nurse")
    assert not LedgerPayload.objects.filter(canonical__contains="Nia Nurse").exists()

    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Commercial terms.")
    submit.submit_edition(edition=edition, route=cast.route, by=cast.lead, privacy=privacy, public_title="A contract")

    assert "Nia Nurse" not in editor.get(progress_url(edition), follow=True).text
    assert TASK not in list_task_titles(user)


def test_returning_needs_the_lead_a_note_an_editor_and_an_open_text(cast, edition, new_draft):
    assert actions.validate_return(edition=edition, by=cast.clerk)
    with raises_code(ActionError, "note_required"):
        actions.return_to_editor(edition=edition, note=" ", by=cast.lead)
    with raises_code(ActionError, "no_editor"):
        actions.return_to_editor(edition=new_draft, note=NOTE, by=cast.lead)
    actions.return_to_editor(edition=edition, note=NOTE, by=cast.lead)
    with raises_code(ActionError, "already_returned"):
        actions.return_to_editor(edition=edition, note=NOTE, by=cast.lead)
    approval_rounds.submit(cast, edition)
    with raises_code(ActionError, "edition_not_draft"):
        actions.return_to_editor(edition=edition, note=NOTE, by=cast.lead)
