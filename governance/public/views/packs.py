"""The agenda pack and its supplements as PDF files."""

from contextlib import suppress
from http import HTTPStatus

from django.http import FileResponse, Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from governance.models import Meeting
from governance.packs import storage, tasks
from governance.packs.volumes import Volume, get_volume
from signpost.exports.formats import FORMATS


@require_safe
def file(request: HttpRequest, pk: int, slug: str) -> HttpResponseBase:
    """Serve the PDF or, until it has been built, a page that links to the agenda and each paper."""
    volume = get_volume(get_object_or_404(Meeting.objects.select_related("body"), pk=pk), slug)
    if volume is None or not volume.is_public:
        raise Http404
    # A program would save the page as if it were the PDF, so it waits for the build.
    if "text/html" not in request.headers.get("Accept", "") and FORMATS["pdf"].is_available():
        return _build_and_serve(volume)
    if pdf := serve_volume(volume):
        return pdf
    response = render(
        request, "governance/meetings/pack_not_ready.html", {"volume": volume}, status=HTTPStatus.ACCEPTED
    )
    response["Retry-After"] = "30"
    return response


def _build_and_serve(volume: Volume) -> HttpResponseBase:
    pack = storage.find(volume.meeting.pk, volume.slug)
    if pack and (pdf := _open(pack)):
        return pdf
    with suppress(TimeoutError):
        storage.build(volume.meeting.pk, volume.slug)
    return serve_volume(volume) or HttpResponse(status=HTTPStatus.SERVICE_UNAVAILABLE, headers={"Retry-After": "30"})


def serve_volume(volume: Volume) -> FileResponse | None:
    """Return the up-to-date PDF, or None if it is not ready."""
    pack = storage.find(volume.meeting.pk, volume.slug)
    if pack is None:
        raise Http404
    tasks.request_build(pack, wait=True)
    return _open(pack)


def _open(pack: storage.StoredPack) -> FileResponse | None:
    pdf = pack.open()
    return FileResponse(pdf, filename=f"{pack.content.cover.file_name}.pdf") if pdf else None
