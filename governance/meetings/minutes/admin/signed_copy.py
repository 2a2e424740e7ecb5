"""The comparison of the minutes with their signed copy."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.core.files import storage
from governance.core.redaction import permissions as redaction_permissions
from governance.meetings.admin.context import crumb
from governance.models import Minutes
from governance.ui.base import read_only_view, render_admin
from signpost.exports import letterhead


@read_only_view
def signed(request: HttpRequest, pk: int) -> HttpResponse:
    """Show the signed minutes file and its differences from the recorded text."""
    minutes = get_object_or_404(Minutes.objects.select_related("meeting__body", "signed"), pk=pk, signed__isnull=False)
    if not (
        redaction_permissions.can_open_files(minutes, request.user)
        and minutes.signed
        and storage.is_intact(minutes.signed.sha256)
    ):
        raise Http404
    from governance.meetings.minutes.exports import signed_diff  # noqa: PLC0415 (python-docx is slow to import)

    is_word = signed_diff.can_be_compared(minutes)
    return render_admin(
        request,
        "governance/admin/meetings/minutes/signed.html",
        "Signed minutes",
        crumb(),
        (str(minutes.meeting), reverse("governance_admin:meeting", args=[minutes.meeting_id])),
        minutes=minutes,
        is_word=is_word,
        changed=signed_diff.get_differences(minutes, letterhead.get_letterhead(request)) if is_word else (),
    )
