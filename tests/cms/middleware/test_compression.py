"""Compression and ETags."""

import gzip
import io

import pytest
from django.http import FileResponse, HttpResponse

from cms.middleware.compression import CompressionMiddleware

TEXT = b"Short breaks. " * 100
WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"


def is_compressed(rf, response, **headers):
    request = rf.get("/", headers={"accept-encoding": "gzip"} | headers)
    return "Content-Encoding" in CompressionMiddleware(lambda request: response)(request)


@pytest.mark.parametrize(
    "content_type", ["text/html; charset=utf-8", "text/csv", "application/json", "application/atom+xml; charset=utf-8"]
)
def test_text_is_compressed(rf, content_type):
    assert is_compressed(rf, HttpResponse(TEXT, content_type=content_type))


@pytest.mark.parametrize("content_type", ["application/pdf", "image/png", WORD])
def test_other_types_are_not_compressed(rf, content_type):
    assert not is_compressed(rf, HttpResponse(TEXT, content_type=content_type))


def test_download_is_not_compressed(rf):
    assert not is_compressed(rf, FileResponse(io.BytesIO(TEXT), content_type="text/plain"))


def test_pages_that_may_hold_secrets_are_not_compressed(rf):
    assert not is_compressed(rf, HttpResponse(TEXT), cookie="sessionid=abc")
    assert not is_compressed(rf, HttpResponse(TEXT, headers={"Cache-Control": "no-cache, no-store, private"}))


def test_compressed_page_has_stable_etag(client, db):
    first = client.get("/privacy/", headers={"accept-encoding": "gzip"})
    again = client.get("/privacy/", headers={"accept-encoding": "gzip", "if-none-match": first["ETag"]})

    assert gzip.decompress(first.content) == client.get("/privacy/").content
    assert again.status_code == 304
