"""Comments in the page editor stay private, and are covered by subject access and erasure."""

from datetime import date

import pytest
from django.urls import reverse
from wagtail.models import Comment, PageSubscription

from cms.models import StandardPage
from governance.approvals.actions import submit
from governance.audit import integrity
from governance.bodies.actions import registers
from governance.exceptions import ActionError
from governance.models import Access, Person, PinAuthor
from governance.privacy import subject_access
from governance.privacy.actions import dispose
from governance.rules.types import Privacy
from tests import accounts
from tests.cms.integrations.support import erase_everywhere
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.privacy.support import COMMENT_TEXT, add_comment_thread, erase_row
from tests.governance.support import approval_rounds, governed_page
from tests.governance.support.database_dump import rows_containing

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(draft_and_officers_data):
    return draft_and_officers_data


@pytest.fixture
def page(edition):
    return approval_rounds.page_of(edition).get_latest_revision_as_object()


@pytest.fixture
def standard_page(page):
    return page.get_parent().get_parent().add_child(instance=StandardPage(title="About us"))


def test_editor_saves_a_comment_and_emails_only_a_link(cast, lead, page, mailoutbox):
    editor = accounts.signed_in("Editor").session["_auth_user_id"]
    PageSubscription.objects.create(page=page, user_id=editor, comment_notifications=True)
    url = reverse("wagtailadmin_pages:edit", args=[page.pk])
    fields = {
        "TOTAL_FORMS": "1",
        "0-text": COMMENT_TEXT,
        "0-contentpath": "title",
        "0-replies-TOTAL_FORMS": "0",
        "0-replies-INITIAL_FORMS": "0",
    }

    lead.post(url, governed_page.editor_form(page, **{f"comments-{name}": value for name, value in fields.items()}))

    (mail,) = mailoutbox
    assert COMMENT_TEXT in lead.get(url).text
    assert url in mail.body
    assert not [private for private in (COMMENT_TEXT, page.title) if private in mail.subject + mail.body]


@pytest.mark.parametrize("edits", [False, True])
def test_commenter_is_an_author_only_if_they_change_the_text(cast, edition, page, edits):
    if edits:
        page.summary = "A new summary."
    add_comment_thread(page, cast.clerk)

    pin = approval_rounds.submit(cast, edition).pin

    assert PinAuthor.objects.filter(pin=pin, person=cast.clerk).exists() is edits
    assert pin.revision.as_object().wagtail_admin_comments.get().position == "[1]"


def test_site_history_hides_comments_once_the_draft_is_exempt(cast, edition, page):
    add_comment_thread(page, cast.lead)
    administrator, url = governed_page.superuser(), reverse("wagtailadmin_reports:site_history")
    assert COMMENT_TEXT in administrator.get(url).text

    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It names a child.")
    submit.submit_edition(edition=edition, route=cast.route, privacy=privacy, public_title="A plan", by=cast.lead)

    assert COMMENT_TEXT not in administrator.get(url).text


def test_subject_access_finds_comments_by_text_and_author(cast, page, standard_page):
    add_comment_thread(page, cast.clerk)
    add_comment_thread(standard_page, cast.lead).delete()

    def search(name, **filters):
        return " ".join(each.says for each in subject_access.search_by_name(name, **filters))

    assert f"in “{page.title}”: Yes. {COMMENT_TEXT}" in search("nia nurse")
    assert f"About us: saved version: “{COMMENT_TEXT}”" in search("nia nurse")
    assert search(cast.clerk.name).count(COMMENT_TEXT) == 2
    assert search("nia nurse", until=date(2020, 1, 1)) == ""


def test_erasing_a_name_reaches_every_copy_and_keeps_the_comments(
    cast, edition, page, standard_page, monitoring, protection
):
    person = registers.save_record(row=Person(name="Nia Nurse", email="nn@example.org"), by=making.BY)
    page.summary = "Written with Nia Nurse."
    add_comment_thread(page, cast.lead)
    approval_rounds.submit(cast, edition)
    add_comment_thread(approval_rounds.page_of(edition).get_latest_revision_as_object(), cast.lead, "Too long.")
    add_comment_thread(standard_page, cast.lead)
    standard_page.copy(update_attrs={"slug": "copy"})

    erase_row(person, monitoring, protection)
    erase_everywhere("Nia Nurse", protection)

    assert rows_containing("Nia Nurse") == rows_containing("nn@example.org") == []
    assert {each.text for each in Comment.objects.filter(page=page)} == {"Ask [erased] about this.", "Too long."}
    assert integrity.verify().is_whole


def test_legal_hold_protects_comments(cast, edition, page, monitoring, protection):
    add_comment_thread(page, cast.lead)
    dispose.place_hold(subject=edition, reason="A claim.", by=monitoring)

    with raises_code(ActionError, "related_record_needed"):
        erase_row(registers.save_record(row=Person(name="Nia Nurse"), by=making.BY), monitoring, protection)
