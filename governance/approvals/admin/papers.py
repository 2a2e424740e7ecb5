"""Download a submission's papers: the cover report, the draft, its attachments and its appendices."""

from collections.abc import Callable

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.approvals import exports as cover_report
from governance.core.files import snapshot_html
from governance.core.redaction import permissions as redaction_permissions
from governance.core.redaction import report_files
from governance.documents import exports as edition_export
from governance.documents.admin.views import get_crumb
from governance.meetings.draft_papers import selectors as draft_papers
from governance.models import Submission
from governance.models.hiding.reader import as_the_public, unredacted
from governance.rules import exempt_information
from governance.ui.base import read_only_view, render_admin
from signpost.exports.formats import available_formats
from signpost.exports.outline import Outline
from signpost.exports.responses import file_response


@read_only_view
def index(request: HttpRequest, pk: int) -> HttpResponse:
    submission = _get_readable(request, pk)
    assert submission.pin is not None
    edition = submission.passage.edition
    return render_admin(
        request,
        "governance/admin/approvals/papers.html",
        f"Papers for the {submission.body}",
        get_crumb(),
        (str(edition), reverse("governance_admin:edition", args=[edition.pk])),
        submission=submission,
        ground=exempt_information.describe_ground(submission),
        supporting=draft_papers.for_submission(submission),
        formats=available_formats(),
        attachments=[
            (attachment, report_files.is_withheld(attachment))
            for attachment in snapshot_html.list_attachments(submission.pin)
        ],
        may_open_files=redaction_permissions.can_open_files(submission.pin, request.user),
    )


@read_only_view
def download_cover_report(request: HttpRequest, pk: int, form: str) -> HttpResponse:
    return _download(request, pk, form, cover_report.for_submission)


@read_only_view
def download_draft(request: HttpRequest, pk: int, form: str) -> HttpResponse:
    return _download(request, pk, form, edition_export.for_submission)


def _download(request: HttpRequest, pk: int, form: str, build: Callable[[Submission], Outline]) -> HttpResponse:
    """Send a file without redacted text, even to an officer who may read it, because another team will publish it."""
    _get_readable(request, pk)
    with unredacted(), as_the_public():
        outline = build(Submission.objects.get(pk=pk))
    return file_response(request, outline, form)


def _get_readable(request: HttpRequest, pk: int) -> Submission:
    submission = get_object_or_404(Submission.objects.select_related("passage__edition"), pk=pk, pin__isnull=False)
    if not redaction_permissions.can_read_draft(submission.passage.edition, request.user):
        raise PermissionDenied
    return submission
