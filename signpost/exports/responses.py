"""Send an outline as a download."""

from http import HTTPStatus

from django.http import Http404, HttpRequest, HttpResponse
from django.utils.http import content_disposition_header

from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import InvalidTemplateError, get_letterhead
from signpost.exports.outline import Outline


def file_response(request: HttpRequest, outline: Outline, extension: str) -> HttpResponse:
    """Raises Http404 if this server cannot produce the format."""
    if extension not in FORMATS or not FORMATS[extension].is_available():
        raise Http404
    try:
        data = FORMATS[extension].render(outline, get_letterhead(request))
    except InvalidTemplateError as error:
        return HttpResponse(str(error), content_type="text/plain; charset=utf-8", status=HTTPStatus.SERVICE_UNAVAILABLE)
    disposition = content_disposition_header(True, f"{outline.file_name or 'document'}.{extension}")
    return HttpResponse(data, content_type=FORMATS[extension].media_type, headers={"Content-Disposition": disposition})
