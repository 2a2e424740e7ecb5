"""The adopted text stays public and unchanged whatever happens to its revisions, users and files."""

import pytest
from django.core.management import call_command
from wagtail.models import (
    PageLogEntry,
    Revision,
)

from cms.models import HomePage, StandardPage
from governance.audit import integrity
from governance.core.files import storage
from governance.models import Decision, LedgerEntry, Pin
from tests.answers import download_status
from tests.governance.support import governed_page
from tests.governance.support.approval_rounds import body_of, document

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(module_db):
    return {"governed": governed_page.adopted_then_edited()}


def test_purging_revisions_keeps_public_text(governed):
    call_command("purge_revisions")

    assert Revision.objects.filter(pk=Pin.objects.get().revision_id).exists()
    assert governed.unchanged()


def test_deleting_author_keeps_public_text(governed):
    governed.cast.lead.user.delete()

    assert governed.unchanged()


def test_a_replaced_file_is_still_served_as_it_was(governed, upload):
    governed_page.replace(upload)

    assert (
        b"".join(governed_page.Client().get(governed_page.attachment_url(governed)).streaming_content)
        == b"the plan as it was"
    )
    assert governed.unchanged()


def test_a_deleted_file_is_still_served_as_it_was(governed, upload):
    upload.file.delete(save=False)
    upload.delete()

    assert (
        b"".join(governed_page.Client().get(governed_page.attachment_url(governed)).streaming_content)
        == b"the plan as it was"
    )
    assert governed.unchanged()


def test_the_file_of_an_earlier_draft_is_for_editors_only(governed):
    drafted = document("draft.txt", b"a plan that was taken out again")
    page = governed.page
    page.body = body_of(governed_page.UNAPPROVED, drafted)
    page.save_revision()
    page.body = body_of(governed_page.UNAPPROVED)
    page.save_revision()

    assert governed_page.read(drafted.url)[0] == 404


def test_a_file_that_no_page_shows_is_for_editors_only(governed):
    uploaded = document("not-yet.txt")

    assert governed_page.read(uploaded.url)[0] == 404
    assert download_status(governed_page.superuser(), uploaded.url) == 200


def test_a_file_that_an_ordinary_page_shows_is_public(governed):
    leaflet = document("leaflet.txt")
    link = f'<p><a linktype="document" id="{leaflet.pk}">Leaflet</a></p>'
    HomePage.objects.get().add_child(instance=StandardPage(title="Leaflet", slug="leaflet", body=link))

    assert download_status(governed_page.Client(), leaflet.url) == 200


def test_a_pinned_file_that_was_changed_in_the_store_is_not_served(governed):
    stored = storage.path(Pin.objects.get().files.get().sha256)
    kept = stored.read_bytes()
    stored.chmod(0o644)
    stored.write_bytes(b"forged")
    try:
        assert governed_page.read(governed_page.attachment_url(governed))[0] == 404
    finally:
        stored.write_bytes(kept)


def test_recorder_and_confirmer_survive_account_deletion(governed):
    cast = governed.cast

    for person in (cast.clerk, cast.chair, cast.lead):
        person.user.delete()

    decision = Decision.records.first()
    assert decision.recorded_by.name == "Rowan Clerk"
    assert decision.confirmation.confirmed_by.name == "Rowan Chair"
    assert governed.unchanged()
    assert integrity.verify().is_whole


def test_republishing_adopted_text_is_idempotent(governed):
    before = governed.page.pinned_content()

    for _ in range(2):
        governed.edition.pins.get().revision.publish()

    assert governed.page.pinned_content() == before
    assert governed.unchanged()
    assert integrity.verify().is_whole
    assert integrity.verify().differences == ()


def test_ledger_does_not_depend_on_wagtail_log(governed):
    entries = LedgerEntry.objects.count()
    assert PageLogEntry.objects.exists()

    PageLogEntry.objects.update(action="wagtail.delete")
    PageLogEntry.objects.all().delete()

    assert governed.unchanged()
    assert integrity.verify().is_whole
    assert LedgerEntry.objects.count() == entries
