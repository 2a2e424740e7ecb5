"""A full disk is named as the cause, gives the form back and leaves no partial file."""

import errno
import sqlite3
from contextlib import closing

import pytest
from bs4 import BeautifulSoup
from django.core.files.uploadedfile import InMemoryUploadedFile, SimpleUploadedFile
from django.core.files.uploadhandler import TemporaryFileUploadHandler
from django.test import Client
from django.urls import reverse
from wagtail.documents import get_document_model

from cms.middleware.storage_errors import UPLOAD_ERROR
from cms.models import User
from signpost.inputs.pending_uploads import PendingUpload
from signpost.storage_errors import is_disk_full


def fail(*args, **kwargs):
    raise OSError(errno.ENOSPC, "No space left on device")


@pytest.fixture
def list_files(settings, tmp_path, monkeypatch):
    """Fill the disk part of the way through storing an upload."""

    def write_half(self, chunk_size=None):
        yield b"name,"
        fail()

    settings.MEDIA_ROOT = settings.DATA_DIR = tmp_path
    monkeypatch.setattr(InMemoryUploadedFile, "chunks", write_half)
    return lambda: [path for path in tmp_path.rglob("*") if path.is_file()]


@pytest.fixture
def editor(db, client):
    client.force_login(User.objects.create_superuser("ada@example.org", "unused"))
    return client


@pytest.fixture
def upload():
    return SimpleUploadedFile("clubs.csv", b"name,day")


def test_the_form_comes_back_and_nothing_is_left(editor, list_files, upload):
    response = editor.post(reverse("wagtaildocs:add"), {"title": "Holiday clubs", "file": upload})

    assert response.status_code == 507
    page = BeautifulSoup(response.content, "html.parser")
    assert page.select_one("#send-again [name=title]")["value"] == "Holiday clubs"
    assert list_files() == []
    assert not get_document_model().objects.exists()


def test_a_multiple_upload_shows_the_cause(editor, list_files, upload):
    response = editor.post(reverse("wagtaildocs:add_multiple"), {"files[]": upload})
    assert response.json()["error_message"] == UPLOAD_ERROR


def test_an_import_leaves_no_partial_file(list_files, upload):
    with pytest.raises(OSError, match="No space"):
        PendingUpload("key").save(upload, {})
    assert list_files() == []


def test_an_upload_that_fills_the_disk_as_it_arrives_is_explained(db, settings, monkeypatch, upload, tmp_path):
    settings.FILE_UPLOAD_TEMP_DIR = tmp_path
    settings.FILE_UPLOAD_MAX_MEMORY_SIZE = 0
    monkeypatch.setattr(TemporaryFileUploadHandler, "receive_data_chunk", fail)
    client = Client(enforce_csrf_checks=True, raise_request_exception=False)
    client.get(reverse("account_login"))

    assert client.post(reverse("wagtaildocs:add"), {"file": upload}).status_code == 507
    assert list(tmp_path.glob("*.upload.*")) == []


def test_a_full_database_counts_and_other_errors_do_not():
    with closing(sqlite3.connect(":memory:")) as database:
        database.execute("PRAGMA max_page_count = 1")
        with pytest.raises(sqlite3.OperationalError) as raised:
            database.execute("CREATE TABLE papers (title)")
    assert is_disk_full(raised.value)
    assert not is_disk_full(PermissionError(errno.EACCES, "Permission denied"))
