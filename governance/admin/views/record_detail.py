"""Any one row of the record as it is held: what it says, what the public reads of it, what can be done to it, and its
history."""

from typing import Any

from django.db.models import Field, Model
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse

from governance.admin.base import acting, screen, show
from governance.admin.forms.withholding import ReferenceForm
from governance.admin.views.actions import registry as action_registry
from governance.audit import field_changes, timeline
from governance.ledger import registry as ledger_registry
from governance.ledger import visibility
from governance.ledger.serializers import read, subject_of
from governance.models import KeptFile, Withholding
from governance.models.redaction.columns import WORDS
from governance.models.redaction.reader import redacted
from governance.public.views.documents import served
from governance.redaction import permissions as redaction_permissions
from governance.redaction import references

KINDS = {str(model._meta.model_name): model for model in map(ledger_registry.model, ledger_registry.KEEPING)}
# Comments have their own views, which hide those held for safeguarding.
del KINDS["consultationcomment"]


@screen
def record(request: HttpRequest, kind: str, pk: int) -> HttpResponse:
    """One row, whatever it is of."""
    if kind not in KINDS:
        raise Http404
    row = get_object_or_404(KINDS[kind]._base_manager.select_related(), pk=pk)
    return show(
        request,
        "ledger/record",
        str(row),
        kind=row._meta.verbose_name,
        subject=subject_of(row),
        ground=visibility.grounds(subject_of(row)).get(subject_of(row)),
        facts=_facts(row),
        public=_as_the_public_reads(row),
        withheld=Withholding.objects.filter(subject=subject_of(row)),
        files=_held_files(row) if redaction_permissions.opens_files_of(row, request.user) else [],
        acts=action_registry.possible(action_registry.word_of(row), row, acting(request)),
        history=timeline.of_record(row),
    )


@screen
def file(request: HttpRequest, kind: str, pk: int, column: str) -> FileResponse:
    """A file that a row holds (signed minutes, a signed sheet, evidence), for the people of its body."""
    row = get_object_or_404(KINDS[kind]._base_manager, pk=pk) if kind in KINDS else None
    held = getattr(row, column) if column in _files(type(row)) else None
    if row is None or held is None or not redaction_permissions.opens_files_of(row, request.user):
        raise Http404
    return served(held)


@screen
def withhold(request: HttpRequest) -> HttpResponse:
    """From a reference, as it stands in the ledger or on a page, to where that part is withheld."""
    typed = ReferenceForm(request.GET or None)
    if typed.is_valid():
        row = references.row_of(typed.cleaned_data["reference"])
        return redirect(reverse("governance_admin:act", args=[action_registry.word_of(row), row.pk, "withhold"]))
    crumb = ("Redactions", reverse("governance_admin:register-withheld"))
    return show(request, "data_protection/withhold", "Redact a record", crumb, form=typed)


def _facts(row: Model) -> list[tuple[str, str]]:
    """Each column that says something, with what it says."""
    values = read(row)
    names = field_changes.Names([(type(row), values)])
    fields = [field for field in row._meta.concrete_fields if field.attname in values]
    told = [(_label(field), field_changes.said(field, values[field.attname], names)) for field in fields]
    return [(label, text) for label, text in told if text != field_changes.NOTHING]


def _as_the_public_reads(row: Any) -> list[tuple[str, str]]:
    """The words of it that the public may read, with notices in the place of what is withheld."""
    columns = WORDS.get(row._meta.model_name, ())
    as_read = redacted(type(row)._base_manager.get(pk=row.pk)) if columns else row
    found = [(_label(row._meta.get_field(column)), getattr(as_read, column)) for column in columns]
    return [(label, text) for label, text in found if text]


def _files(model: type) -> list[str]:
    """The columns of a model that name a kept file."""
    fields = model._meta.concrete_fields if issubclass(model, Model) else ()
    return [field.name for field in fields if field.related_model is KeptFile]


def _held_files(row: Model) -> list[tuple[str, str]]:
    """The files of a row, each with its address."""
    subject = str(row._meta.model_name), row.pk
    held = [(name, getattr(row, name)) for name in _files(type(row))]
    return [(str(each), reverse("governance_admin:record-file", args=[*subject, name])) for name, each in held if each]


def _label(field: Field) -> str:
    return str(field.verbose_name).capitalize()
