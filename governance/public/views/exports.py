"""What is printed of a meeting: as a page, a PDF or a Word file."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from governance.exports import letterhead
from governance.exports import registry as export_registry
from governance.models import Meeting


@require_safe
def page(request: HttpRequest, pk: int, kind: str) -> HttpResponse:
    meeting = _public(pk, kind)
    context = {"meeting": meeting, "kind": kind, "outline": export_registry.KINDS[kind].outline(meeting)}
    return render(request, "governance/exports/page.html", context | {"forms": export_registry.FORMS})


@require_safe
def file(request: HttpRequest, pk: int, kind: str, form: str) -> HttpResponse:
    return as_file(request, _public(pk, kind), kind, form)


def as_file(request: HttpRequest, meeting: Meeting, kind: str, form: str) -> HttpResponse:
    """The file to be saved. 404 where this machine cannot make it."""
    if form not in export_registry.FORMS or not export_registry.FORMS[form].is_possible():
        raise Http404
    outline, how = export_registry.KINDS[kind].outline(meeting), export_registry.FORMS[form]
    response = HttpResponse(how.written(outline, letterhead.of(request)), content_type=how.media_type)
    response["Content-Disposition"] = f'attachment; filename="{outline.file_name}.{form}"'
    return response


def _public(pk: int, kind: str) -> Meeting:
    meeting = get_object_or_404(Meeting.objects.select_related("body"), pk=pk)
    if kind not in export_registry.KINDS or not export_registry.KINDS[kind].is_public(meeting):
        raise Http404
    return meeting
