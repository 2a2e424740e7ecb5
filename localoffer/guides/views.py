"""Download a guide's letter. Everyone gets the same blank file."""

from io import BytesIO

from django.http import FileResponse, Http404, HttpRequest
from django.views.decorators.http import require_safe

from localoffer.models import GuideLetter
from signpost.exports.formats import FORMATS


@require_safe
def letter(request: HttpRequest, slug: str) -> FileResponse:
    from localoffer.guides.letters import render_letter  # noqa: PLC0415 (the Word library is slow to import)

    if slug not in GuideLetter.values:
        raise Http404
    file = BytesIO(render_letter(GuideLetter(slug)))
    return FileResponse(
        file, as_attachment=True, filename=f"{slug}-letter.docx", content_type=FORMATS["docx"].media_type
    )
