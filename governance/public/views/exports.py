"""A meeting's printable documents, as a web page, PDF or Word file."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from governance.exports import registry as export_registry
from governance.models import Meeting
from signpost.exports import letterhead
from signpost.exports.formats import FORMATS


@require_safe
def page(request: HttpRequest, pk: int, kind: str) -> HttpResponse:
    meeting = _get_meeting_or_404(pk, kind)
    context = {"meeting": meeting, "kind": kind, "outline": export_registry.KINDS[kind].outline(meeting)}
    return render(request, "governance/exports/page.html", context | {"forms": FORMATS})


@require_safe
def file(request: HttpRequest, pk: int, kind: str, form: str) -> HttpResponse:
    return as_file(request, _get_meeting_or_404(pk, kind), kind, form)


def as_file(request: HttpRequest, meeting: Meeting, kind: str, form: str) -> HttpResponse:
    """Return the document as a download. Raise Http404 if this server cannot produce the format."""
    if form not in FORMATS or not FORMATS[form].is_available():
        raise Http404
    outline, file_format = export_registry.KINDS[kind].outline(meeting), FORMATS[form]
    response = HttpResponse(
        file_format.render(outline, letterhead.get_letterhead(request)), content_type=file_format.media_type
    )
    response["Content-Disposition"] = f'attachment; filename="{outline.file_name}.{form}"'
    return response


def _get_meeting_or_404(pk: int, kind: str) -> Meeting:
    meeting = get_object_or_404(Meeting.objects.select_related("body"), pk=pk)
    if kind not in export_registry.KINDS or not export_registry.KINDS[kind].is_public(meeting):
        raise Http404
    return meeting
