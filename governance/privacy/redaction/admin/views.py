"""The page that asks which record to redact."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse

from governance.core.redaction import references
from governance.privacy.redaction.admin.forms import ReferenceForm
from governance.ui.base import read_only_view, render_admin
from governance.ui.buttons import registry as action_registry


@read_only_view
def withhold(request: HttpRequest) -> HttpResponse:
    """Ask for a record's reference and redirect to its redaction form."""
    reference_form = ReferenceForm(request.GET or None)
    if reference_form.is_valid():
        row = references.row_of(reference_form.cleaned_data["reference"])
        return redirect(reverse("governance_admin:act", args=[action_registry.get_kind(row), row.pk, "withhold"]))
    crumb = ("Redactions", reverse("redactions_register:index"))
    return render_admin(
        request, "governance/admin/redaction/withhold.html", "Redact a record", crumb, form=reference_form
    )
