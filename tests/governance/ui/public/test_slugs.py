"""A slug made from a title is hidden when the title is withheld or erased."""

import pytest
from django.contrib.auth.models import AnonymousUser
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Page, Site

from governance.approvals.actions import submit
from governance.audit import integrity
from governance.core.ledger import chain
from governance.core.redaction import actions as redaction_actions
from governance.core.redaction.permissions import OfficerRedactor
from governance.models import Document, Edition, Membership, Seat, Withholding
from governance.models.hiding.reader import as_officer
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.privacy.support import erase_row, withhold
from tests.governance.support.database_dump import rows_containing

pytestmark = pytest.mark.django_db

TITLE, NAMED = "The placement of Sam Jones", "the-placement-of-sam-jones"
OLD_URL = f"/strategies/{NAMED}/"


@pytest.fixture
def edition(send_board) -> Edition:
    """An edition in force whose document's title and slug name a person."""
    adopted = making.adopted(send_board, slug="2027")
    document = adopted.document
    document.title, document.slug = TITLE, NAMED
    chain.save_with_entry(document, action="document.named", by=BY)
    return Edition.objects.get(pk=adopted.pk)


def get_public_pages(client, edition) -> dict[str, str]:
    """Return the content of each public page that mentions the document, by URL."""
    decision = edition.pins.get().decisions.get()
    document = Document.objects.get().pk
    urls = [
        "/strategies/",
        "/sitemap.xml",
        "/decisions.json",
        "/decisions.csv",
        f"/strategies/document-{document}/",
        f"/strategies/document-{document}/2027/",
        *(f"/decisions/{decision.pk}{end}" for end in ("/", ".json", "/text/")),
    ]
    return {url: response.content.decode() for url in urls if (response := client.get(url)).status_code == 200}


def test_withholding_title_also_hides_slug(client, monitoring, edition):
    assert client.get(f"{OLD_URL}2027/").status_code == 200
    assert client.get(f"/strategies/document-{edition.document_id}/").status_code == 404

    withhold(edition.document, monitoring, part="title")

    said = get_public_pages(client, edition)
    assert f"/strategies/document-{edition.document_id}/2027/" in said
    assert [url for url, text in said.items() if "sam-jones" in text or "Sam Jones" in text] == []
    assert f"/strategies/document-{edition.document_id}/" in said["/strategies/"]


def test_old_url_returns_410(client, monitoring, edition):
    withhold(edition.document, monitoring)

    for url in (OLD_URL, f"{OLD_URL}2027/"):
        answer = client.get(url)
        page = answer.content.decode()
        assert answer.status_code == 410
        assert "This page has been removed" in page
        assert "Sam Jones" not in page
        assert f"document-{edition.document_id}" not in page


def test_slug_alone_can_be_withheld_and_restored(client, monitoring, edition):
    made = withhold(edition.document, monitoring, part="slug")
    assert client.get(OLD_URL).status_code == 410
    assert TITLE in client.get(f"/strategies/document-{edition.document_id}/").content.decode()

    redaction_actions.lift(withholding=made, reason="They agreed.", by=monitoring)

    assert client.get(OLD_URL).status_code == 200
    assert client.get(f"/strategies/document-{edition.document_id}/").status_code == 404


def test_slug_containing_withheld_name_is_hidden(client, monitoring, send_board, edition):
    seat = making.member(send_board.body, Seat.COUNCILLOR, "Sam Jones")

    redaction_actions.withhold(subject=seat, ground=Withholding.Ground.PERSONAL, by=monitoring)

    assert Membership.objects.get(pk=seat.pk).public_form == Membership.PublicForm.SEAT
    assert client.get(OLD_URL).status_code == 410


def test_numeric_slug_is_kept(client, monitoring, edition):
    withhold(edition, monitoring, part="title")

    assert client.get(f"{OLD_URL}2027/").status_code == 200


def test_edition_url_works_for_every_reader(client, monitoring, send_board, edition):
    withhold(edition.document, monitoring, part="title")

    for reader in (send_board.clerk.user, monitoring.user, AnonymousUser()):
        with as_officer(OfficerRedactor(reader)):
            assert client.get(Edition.objects.get().get_absolute_url()).status_code == 200


def test_erasing_title_removes_slug_everywhere(client, monitoring, protection, send_board):
    edition = making.draft(send_board, slug="2027")
    page = edition.page.specific
    page.title, page.slug = f"{TITLE}, 2027", f"{NAMED}-2027"
    page.save()
    page.save_revision(user=send_board.lead.user)
    document = edition.document
    document.title, document.slug = TITLE, NAMED
    chain.save_with_entry(document, action="document.named", by=BY)
    making.submit(edition, making.route(send_board), send_board)
    edition.refresh_from_db()
    submit.withdraw_edition(edition=edition, reason="It is not needed.", by=send_board.lead)
    Redirect.objects.create(old_path=f"/{NAMED}", redirect_page=page)
    assert rows_containing("sam-jones")
    withhold(document, monitoring)

    erase_row(document, monitoring, protection)

    document.refresh_from_db()
    assert document.slug == f"document-{document.pk}"
    assert rows_containing("sam-jones") == []
    assert rows_containing("Sam Jones") == []
    assert client.get(OLD_URL).status_code == 404
    assert client.get(f"/strategies/document-{document.pk}/").status_code == 200
    assert integrity.verify().is_whole


def test_erasing_title_deletes_only_related_redirects(monitoring, protection, send_board):
    edition = making.draft(send_board, slug="2027", titled=TITLE)
    home = Site.objects.get(is_default_site=True).root_page
    page = edition.page.specific
    page.slug = NAMED
    page.save()
    page.move(home, "last-child")
    page = Page.objects.get(pk=page.pk)
    below, neighbour, elsewhere = (Redirect(old_path=each) for each in (f"/{NAMED}/annex", f"/{NAMED}-town", "/plan"))
    for each in (below, neighbour, elsewhere):
        each.redirect_link = "https://example.org/"
        each.save()
    gone = [
        below,
        Redirect.objects.create(old_path=f"/{NAMED}", redirect_link="https://example.org/"),
        Redirect.objects.create(old_path="/once-there", redirect_page=page),
        Redirect.objects.create(old_path="/by-its-address", redirect_link=f"{home.full_url}{NAMED}/"),
    ]
    edition = submit.withdraw_edition(edition=edition, reason="It is not needed.", by=send_board.lead)
    withhold(edition, monitoring, part="title")

    erase_row(edition, monitoring, protection, part="title")

    left = Redirect.objects.all()
    assert not left.filter(pk__in=[each.pk for each in gone]).exists()
    assert {each.old_path for each in left} == {f"/{NAMED}-town", "/plan"}
