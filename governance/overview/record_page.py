"""A generic detail page for any governance record: its fields, public text, actions and history."""

from typing import Any

from django.db.models import Field, Model
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.audit import field_changes, timeline
from governance.core.files.responses import serve_file, serve_unredacted_file
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger import visibility
from governance.core.ledger.serializers import serialize_redacted, subject_of
from governance.core.permissions import cache_lookups
from governance.core.redaction import permissions as redaction_permissions
from governance.core.redaction.private_answers import can_read_private
from governance.meetings import papers
from governance.models import (
    Appendix,
    Body,
    CallIn,
    ConsultationComment,
    ConsultationResponse,
    FeedbackTheme,
    KeptFile,
    MeetingAction,
    Paper,
    Person,
    PinnedFile,
    PriorApproval,
    ReportingLink,
    ResponseAttachment,
    Reviewer,
    Risk,
    SubmittedUpdate,
    Terms,
    Withholding,
)
from governance.models.base import Ledgered
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS
from governance.models.hiding.reader import redacted
from governance.privacy.erasure import blockers as erasure_blockers
from governance.ui.base import get_current_person, is_information_officer, read_only_view, render_admin
from governance.ui.buttons import registry as action_registry
from governance.ui.record_urls import get_record_url

KINDS = {str(model._meta.model_name): model for model in map(ledger_registry.get_model, ledger_registry.POLICIES)}


@read_only_view
@cache_lookups()
def record(request: HttpRequest, kind: str, pk: int) -> HttpResponse:
    if kind not in KINDS:
        raise Http404
    row = get_object_or_404(KINDS[kind]._base_manager.select_related(), pk=pk)
    # Only the safeguarding team reads a held comment, and other officers must not read a withdrawn one.
    if isinstance(row, ConsultationComment) and (row.status == row.Status.HELD or not is_information_officer(request)):
        raise Http404
    is_restricted = isinstance(row, Reviewer | ConsultationResponse | ReportingLink | Risk | SubmittedUpdate)
    if is_restricted and not is_information_officer(request):
        raise Http404
    if isinstance(row, FeedbackTheme) and row.is_private and not can_read_private(row.edition, request.user):
        raise Http404
    return render_admin(
        request,
        "governance/admin/audit/record.html",
        str(row),
        kind=row._meta.verbose_name,
        subject=subject_of(row),
        ground=visibility.grounds(subject_of(row)).get(subject_of(row)),
        facts=_field_values(row),
        public=_public_values(row),
        withheld=Withholding.objects.filter(subject=subject_of(row)),
        files=_file_links(row) if _offers_files(request, row) else [],
        related=_related_records(row) if is_information_officer(request) else [],
        available_actions=action_registry.get_available(
            action_registry.get_kind(row), row, get_current_person(request)
        ),
        erasure_errors=erasure_blockers.still_needed_errors(row) if is_information_officer(request) else [],
        history=timeline.of_record(row),
    )


@read_only_view
def file(request: HttpRequest, kind: str, pk: int, column: str) -> FileResponse:
    """Serve a record's file (signed minutes, a signed sheet, evidence or a snapshot's attachment) to its body's people."""
    row = get_object_or_404(KINDS[kind]._base_manager, pk=pk) if kind in KINDS else None
    kept_file = getattr(row, column) if column in _file_fields(type(row)) else None
    stored = row if isinstance(row, PinnedFile) else kept_file
    if row is None or stored is None or not redaction_permissions.can_open_files(row, request.user):
        raise Http404
    if _reviews_paper(request, row):
        return serve_unredacted_file(stored)
    if isinstance(row, ResponseAttachment) and row.is_removed:
        raise Http404
    return serve_file(stored)


def _reviews_paper(request: HttpRequest, row: Model) -> bool:
    """Return whether the row is a paper or attachment that the user may open while it is withheld."""
    return isinstance(row, Paper | Appendix | PriorApproval | ResponseAttachment) and is_information_officer(request)


def _offers_files(request: HttpRequest, row: Model) -> bool:
    if isinstance(row, ResponseAttachment):
        return _reviews_paper(request, row)
    if isinstance(row, Paper) and papers.public_file(row) is None:
        return _reviews_paper(request, row)
    return redaction_permissions.can_open_files(row, request.user)


def _field_values(row: Model) -> list[tuple[str, str]]:
    """Return the label and display value of each non-empty field."""
    values = serialize_redacted(row)
    if isinstance(row, CallIn):
        values["signatories"] = ", ".join(map(str, Person.objects.filter(pk__in=row.signatories)))
    if isinstance(row, Terms) and row.body.is_recorded_elsewhere:
        values = {name: value for name, value in values.items() if name not in Terms.PROCEDURE_FIELDS}
    names = field_changes.RelatedNames([(type(row), values)])
    fields = [field for field in row._meta.concrete_fields if field.column in values]
    pairs = [(_label(field), field_changes.display_value(field, values[str(field.column)], names)) for field in fields]
    return [(label, text) for label, text in pairs if text != field_changes.BLANK]


def _public_values(row: Any) -> list[tuple[str, str]]:
    """Return the text fields as the public sees them, with notices in place of redacted text."""
    columns = PUBLIC_TEXT_COLUMNS.get(row._meta.model_name, ())
    public_row = redacted(type(row)._base_manager.get(pk=row.pk)) if columns else row
    pairs = [(_label(row._meta.get_field(column)), getattr(public_row, column)) for column in columns]
    return [(label, text) for label, text in pairs if text]


def _related_records(row: Model) -> list[tuple[str, Model, str]]:
    """Return the type, row and URL of its files and of the public records under it. Some have no screen of their own."""
    rows = [file for name in _file_fields(type(row)) if (file := getattr(row, name))]
    if isinstance(row, MeetingAction):
        rows += KeptFile.objects.filter(responses__meeting_action=row)
    # A body or a person has too many.
    for relation in () if isinstance(row, Body | Person) else row._meta.related_objects:
        model = relation.related_model
        if issubclass(model, Ledgered) and model._meta.model_name in PUBLIC_TEXT_COLUMNS:
            rows += model._base_manager.filter(**{relation.field.name: row})
    return [(str(row._meta.verbose_name), row, get_record_url(row)) for row in dict.fromkeys(rows)]


def _file_fields(model: type) -> list[str]:
    """Return the names of the model's foreign keys to `KeptFile`."""
    fields = model._meta.concrete_fields if issubclass(model, Model) else ()
    return [field.name for field in fields if field.related_model is KeptFile]


def _file_links(row: Model) -> list[tuple[str, str]]:
    """Return the name and URL of each of the record's files."""
    subject = str(row._meta.model_name), row.pk
    files = [(name, getattr(row, name)) for name in _file_fields(type(row))]
    return [
        (str(stored), reverse("governance_admin:record-file", args=[*subject, name]))
        for name, stored in files
        if stored
    ]


def _label(field: Field) -> str:
    return str(field.verbose_name).capitalize()
