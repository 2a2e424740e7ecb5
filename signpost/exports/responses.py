"""Send a file or an outline as a download."""

from functools import partial
from hashlib import sha256
from http import HTTPStatus
from typing import cast

from django.core.cache import cache
from django.http import Http404, HttpRequest, HttpResponse
from django.utils.http import content_disposition_header

from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import InvalidTemplateError, get_letterhead
from signpost.exports.outline import Outline

# A strategy's PDF takes two seconds to make.
CACHE_SECONDS = 3600


def file_response(request: HttpRequest, outline: Outline, extension: str, *, cached: bool = False) -> HttpResponse:
    """Raises Http404 if this server cannot produce the format.

    `cached` reuses a recent file made from the same content, so a redaction still takes effect at once.
    """
    if extension not in FORMATS or not FORMATS[extension].is_available():
        raise Http404
    letterhead = get_letterhead(request)
    render = partial(FORMATS[extension].render, outline, letterhead)
    key = f"download.{extension}.{sha256(repr((outline, letterhead)).encode()).hexdigest()}"
    try:
        data = cast(bytes, cache.get_or_set(key, render, CACHE_SECONDS)) if cached else render()
    except InvalidTemplateError as error:
        return HttpResponse(str(error), content_type="text/plain; charset=utf-8", status=HTTPStatus.SERVICE_UNAVAILABLE)
    return attachment_response(f"{outline.file_name or 'document'}.{extension}", data, FORMATS[extension].media_type)


def attachment_response(name: str, content: bytes | str, media_type: str) -> HttpResponse:
    return HttpResponse(content, media_type, headers={"Content-Disposition": content_disposition_header(True, name)})
