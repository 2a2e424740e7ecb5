"""Check a meeting's packs before publishing, and open the draft and exempt ones."""

from functools import wraps
from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.decorators.http import require_safe
from wagtail.admin import messages
from wagtail.admin.auth import any_permission_required

from governance.core.files.responses import serve_file
from governance.core.permissions import PERMISSION
from governance.core.redaction.permissions import can_open_files
from governance.meetings.packs import storage, tasks
from governance.meetings.packs.content import FRONT, list_files
from governance.meetings.packs.file_warnings import get_warning
from governance.meetings.packs.public import serve_volume
from governance.meetings.volumes import Volume, list_volumes
from governance.models import Meeting
from governance.ui.base import View, can_view_governance, render_admin


def officers_and_members(view: View) -> View:
    """Allow governance users and the board's own members, and call `view(request, meeting, ...)`."""

    @any_permission_required(PERMISSION, "governance.view_paper")
    @wraps(view)
    def wrapper(request: HttpRequest, pk: int, **kwargs: str) -> HttpResponseBase:
        meeting = get_object_or_404(Meeting, pk=pk)
        if not (can_view_governance(request.user) or can_open_files(meeting, request.user)):
            raise PermissionDenied
        return view(request, meeting, **kwargs)

    return wrapper


@officers_and_members
@require_safe
def index(request: HttpRequest, meeting: Meeting) -> HttpResponse:
    is_officer = can_view_governance(request.user)
    crumbs = [(str(meeting), reverse("governance_admin:meeting", args=[meeting.pk]))] if is_officer else []
    volumes = [_describe(volume) for volume in readable_volumes(meeting, request.user)]
    return render_admin(
        request,
        "governance/admin/meetings/packs/index.html",
        "Meeting papers",
        *crumbs,
        meeting=meeting,
        volumes=volumes,
        is_officer=is_officer,
    )


@officers_and_members
@require_safe
def file(request: HttpRequest, meeting: Meeting, slug: str) -> HttpResponseBase:
    volumes = {volume.slug: volume for volume in readable_volumes(meeting, request.user)}
    if slug not in volumes:
        messages.error(request, "That pack does not exist, or is only for this board’s members and officers.")
    elif pdf := serve_volume(volumes[slug]):
        return pdf
    else:
        messages.warning(request, "The PDF is not ready yet. Try again in a minute.")
    return redirect("governance_admin:meeting-packs", meeting.pk)


@officers_and_members
@require_safe
def original(request: HttpRequest, meeting: Meeting, sha256: str) -> HttpResponseBase:
    """Serve one of a volume's files as it was uploaded."""
    volumes = readable_volumes(meeting, request.user)
    for pack_file in (found for volume in volumes for paper in volume.papers for found in list_files(paper)):
        if pack_file.sha256 == sha256:
            return serve_file(pack_file)
    raise Http404


def _describe(volume: Volume) -> dict[str, Any]:
    """Return the volume with each section's warning and notices. Only a build finds the notices, so ask for one."""
    pack = storage.find(volume.meeting.pk, volume.slug)
    if pack is None:
        raise Http404
    if pack.content.sections:
        tasks.request_build(pack, wait=False)
    notices = pack.read_notices()
    sections = [
        (
            section,
            get_warning(section.extension, section.sha256, is_public=not volume.is_exempt) if section.url else "",
            (notices or {}).get(section.key, []),
        )
        for section in pack.content.sections
    ]
    return {
        "volume": volume,
        "sections": sections,
        "agenda_notices": (notices or {}).get(FRONT, []),
        "is_waiting": bool(sections) and notices is None,
    }


def readable_volumes(meeting: Meeting, user: Any) -> list[Volume]:
    """Exempt volumes are for those who may read the body's private items. Drafts also need access to governance."""
    return [
        volume
        for volume in list_volumes(meeting)
        if volume.is_public or ((volume.published_at or user.has_perm(PERMISSION)) and can_open_files(meeting, user))
    ]
