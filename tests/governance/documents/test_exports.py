"""Download an edition's draft, submitted version or approved version."""

from io import BytesIO

import pytest
from django.contrib.auth.models import Group
from django.urls import reverse
from docx import Document
from wagtail.models import GroupPagePermission, Page

from cms.models import StrategyPage
from governance.core.redaction import actions as redaction_actions
from governance.meetings.actions import private_session
from governance.models.submissions import Access
from signpost.exports.formats import available_formats
from tests import accounts
from tests.answers import response_text
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db

TEXT = "Every child is heard."


def public_url(edition, extension="docx"):
    return f"{edition.get_absolute_url()}download.{extension}"


def admin_urls(edition, extension="docx"):
    """Return the URLs of the draft and of the locked version."""
    return [
        reverse("page-download", args=[edition.page_id, extension]),
        reverse("governance_admin:edition-download", args=[edition.pk, extension]),
    ]


@pytest.fixture
def officer(send_board):
    group = Group.objects.get(name=officers.GROUPS["lead"])
    GroupPagePermission.objects.create(group=group, page=Page.get_first_root_node(), permission_type="change")
    return officers.signed_in(send_board.lead, role=officers.GROUPS["lead"])


def test_only_the_approved_text_is_labelled_approved_or_given_to_the_public(client, send_board, officer):
    edition = making.adopted(send_board, text=TEXT)
    making.write(edition, "A later idea.", author=send_board.lead)

    for extension in available_formats():
        assert public_url(edition, extension) in client.get(edition.get_absolute_url()).text
        public = response_text(client.get(public_url(edition, extension)))
        assert TEXT in public
        assert "Approved version. In force." in public
    draft, locked = (response_text(officer.get(url)) for url in admin_urls(edition))
    assert "A later idea." in draft
    assert "Working copy." in draft
    assert TEXT in locked


def test_a_submitted_version_is_for_officers_only(client, send_board, route, edition, officer):
    page = StrategyPage.objects.get(pk=edition.page_id).get_latest_revision_as_object()
    page.summary = "Children's needs & hopes."
    page.save_revision()
    making.submit(edition, route, send_board)

    file = Document(BytesIO(officer.get(admin_urls(edition)[1]).content))

    by_style = {each.style.name: each.text for each in file.paragraphs}
    assert by_style["Summary"] == page.summary
    assert by_style["Document Status"].startswith("Submitted version. Awaiting approval.")
    assert client.get(public_url(edition)).status_code == 404
    screen = officer.get(reverse("governance_admin:edition-text", args=[edition.pk])).text
    assert all(url in screen for url in admin_urls(edition))


@pytest.mark.everyday
def test_a_redacted_version_cannot_be_downloaded_by_the_public(client, send_board, monitoring):
    edition = making.adopted(send_board)

    redaction_actions.withhold(subject=edition.pins.get(), ground="personal", by=monitoring)

    assert client.get(public_url(edition)).status_code == 404
    assert public_url(edition) not in client.get(edition.get_absolute_url()).text


@pytest.mark.everyday
def test_private_text_is_marked_and_kept_to_its_board(send_board, edition, item, officer):
    private_session.make_item_private(
        agenda_item=item,
        access=Access.NOT_FOR_PUBLICATION,
        public_title="A contract",
        closed_reason="It would harm the negotiation.",
        by=send_board.clerk,
    )
    outsider = accounts.signed_in(officers.GROUPS["lead"])

    for url in admin_urls(edition):
        header = Document(BytesIO(officer.get(url).content)).sections[0].header
        assert header.paragraphs[-1].text.startswith("Not for publication")
        assert outsider.get(url).status_code == 302
