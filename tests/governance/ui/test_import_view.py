"""The upload, preview and confirm steps that every import shares, shown with past decisions."""

import os

import pytest
from bs4 import BeautifulSoup
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from cms.operations.backup import site_files
from cms.operations.jobs.schedule import JOBS
from governance.models import Decision
from signpost.inputs import pending_uploads
from tests.governance.support import approval_rounds, officers
from tests.journeys.support import read_form

pytestmark = pytest.mark.django_db
URL = "/admin/governance/imports/decisions/"


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


@pytest.fixture
def folder(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    return tmp_path / pending_uploads.FOLDER


@pytest.fixture
def clerk(cast, folder):
    return officers.signed_in(cast.clerk)


def preview(client, title="The plan"):
    table = f"body,outcome,source,title\nSEND Board,approved,A paper,{title}\n"
    return client.post(URL, {"file": SimpleUploadedFile("past.csv", table.encode())})


def test_the_previewed_file_is_imported_once_and_deleted(clerk, folder):
    first, _ = preview(clerk, "First tab"), preview(clerk, "Second tab")

    confirmed, repeated = officers.confirm_import(clerk, first), officers.confirm_import(clerk, first)

    assert Decision.records.get().title == "First tab"
    assert (confirmed.url, repeated.url) == (reverse("decisions_admin:index"), URL)
    assert len(list(folder.iterdir())) == 1


def test_an_upload_belongs_to_its_user(cast, clerk):
    previewed = preview(clerk)
    cast.clerk.user = officers.account("another")
    approval_rounds.registers.save_record(row=cast.clerk, by=approval_rounds.BY)

    response = officers.confirm_import(officers.signed_in(cast.clerk, role="Governance officer"), previewed)

    assert response.url == URL
    assert not Decision.records.exists()


def test_a_confirmation_survives_signing_in_again(cast, clerk):
    previewed = preview(clerk)
    url = previewed.context["view"].action_url
    confirmation = {"confirm": previewed.context["choices"]} | officers.get_ticket(clerk, URL)
    clerk.logout()

    expired = BeautifulSoup(clerk.post(url, confirmation).content, "html.parser")
    officers.signed_in(cast.clerk).post(url, read_form(expired.select_one("#send-again")))

    assert Decision.records.exists()


def test_a_rejected_file_is_not_stored(clerk, folder):
    assert preview(clerk, "The pl\x00an").status_code == 422
    assert not list(folder.iterdir())


def test_an_unconfirmed_upload_is_not_backed_up_and_is_deleted_after_a_day(clerk, folder):
    prune = next(job.run for job in JOBS if job.name == "maintain_listings")
    preview(clerk)
    assert not site_files.list_files(["imports"])

    prune()
    (upload,) = folder.iterdir()
    os.utime(upload, (0, 0))
    prune()

    assert not upload.exists()


def test_an_upload_is_held_by_one_request_and_kept_if_the_import_fails(folder):
    upload = pending_uploads.PendingUpload("key")
    upload.save(SimpleUploadedFile("past.csv", b"rows"), {})

    with pytest.raises(pending_uploads.UploadGoneError), upload.consume(), upload.consume():
        pass

    with upload.consume() as file:
        assert file.read() == b"rows"
