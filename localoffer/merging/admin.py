"""The admin views for choosing a duplicate, comparing it, merging it and undoing a merge."""

from dataclasses import dataclass, field
from functools import cached_property
from typing import Any
from uuid import UUID

from django import forms
from django.urls import reverse
from wagtail.admin import messages
from wagtail.admin.forms.models import formfield_for_dbfield

from localoffer.listing_fields import FIELDS
from localoffer.listings.diff import describe_session, field_label, field_values, format_rows, format_value
from localoffer.listings.facets import SESSION_KINDS
from localoffer.merging import actions
from localoffer.merging.plan import UNANSWERED, MergePlan, get_accesses, get_rows
from localoffer.models import Contact, CostOption, ListingMerge, Schedule, Service, ServiceAnswer, ServiceAtLocation
from localoffer.ui.views import ListingActionView
from signpost.errors import ErrorDetail

ADDED = "Added"
NOT_KEPT = "Not kept"
RELATIONS = {
    "places": "Venues",
    "schedules": "Sessions",
    "cost_options": "Prices",
    "contacts": "Contacts",
    "phones": "Phone numbers",
    "terms": "Needs and topics",
    "languages": "Languages",
    "service_areas": "Areas served",
    "answers": "Local Offer answers",
}
MERGE = "Merge with a duplicate"


class MergeForm(forms.Form):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # Built here because the listing chooser is registered after this module is imported.
        self.fields["duplicate"] = formfield_for_dbfield(
            ListingMerge._meta.get_field("duplicate"), label="Duplicate listing", queryset=Service.objects.with_parts()
        )


class MergeView(ListingActionView):
    """Merge the listing in `?duplicate=` into this one."""

    form_class = MergeForm
    template_name = "localoffer/admin/merging/merge.html"
    page_title = MERGE
    header_icon = "copy"
    action = staticmethod(actions.merge)
    subject = "kept"
    success_message = ""

    def get_queryset(self) -> Any:
        return Service.objects.with_parts()

    def get_form_kwargs(self) -> dict[str, Any]:
        if "duplicate" not in self.request.GET:
            return {}
        try:
            return {"data": {"duplicate": UUID(self.request.GET["duplicate"])}}
        except ValueError:
            return {"data": {}}  # the chooser cannot show a malformed ID

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        context["merges"] = [(merged, actions.validate_undo(merged=merged)) for merged in self.object.merges.all()]
        form = context["form"]
        if form.is_bound and "duplicate" not in form.errors:
            duplicate = form.cleaned_data["duplicate"]
            plan = MergePlan(duplicate=duplicate, kept=self.object)
            rows = _compare(plan)
            context |= {
                "plan": plan,
                "rows": rows,
                "losses": [row.label for row in rows if row.has_loss],
                "has_drafts": duplicate.patches.filter(sent_at=None).exists(),
                "leaves_whats_on": duplicate.kind in SESSION_KINDS and self.object.kind not in SESSION_KINDS,
                "errors": actions.validate_merge(duplicate=duplicate, kept=self.object),
            }
        return context

    def run(self, **values: Any) -> None:
        merged = super().run(**values)
        messages.success(self.request, f"{merged}.", buttons=[messages.button(self.edit_url, "Edit listing")])

    def get_success_url(self) -> str:
        return self.request.path


class UndoMergeView(ListingActionView):
    page_title = "Undo merge"

    @cached_property
    def merged(self) -> Any:
        return self.object.merges.select_related("duplicate").filter(pk=self.kwargs["merge"]).first()

    def get_blocking_errors(self) -> list[str]:
        if self.merged is None:
            return [ErrorDetail("This merge has already been undone.", code="already_undone")]
        return actions.validate_undo(merged=self.merged)

    def run(self, **values: Any) -> None:
        actions.undo(merged=self.merged, by=self.by)

    def get_success_message(self) -> str:
        return f"“{self.merged.duplicate}” is a separate listing again."

    def get_success_url(self) -> str:
        return reverse("service:merge", args=[self.object.pk])


@dataclass(slots=True)
class ComparisonRow:
    """One detail of both listings. Each of the duplicate's values has its outcome, or "" if both have it."""

    label: str
    kept: list[str]
    duplicate: list[tuple[str, str]] = field(default_factory=list)

    @property
    def has_loss(self) -> bool:
        return any(outcome == NOT_KEPT for _, outcome in self.duplicate)


def _compare(plan: MergePlan) -> list[ComparisonRow]:
    names = [
        *(listing_field.name for listing_field in FIELDS),
        "organization",
        "statutory",
        "photo",
        "logo",
        "checked_on",
    ]
    rows = [_compare_field(plan, name) for name in dict.fromkeys(names)]
    rows += [_compare_relation(plan, relation) for relation in RELATIONS]
    theirs = _describe_records(plan.duplicate)
    for label, texts in _describe_records(plan.kept).items():
        rows.append(ComparisonRow(label, texts, [(text, "") for text in theirs[label]]))
    return [row for row in rows if row.kept or row.duplicate]


def _compare_field(plan: MergePlan, name: str) -> ComparisonRow:
    model_field: Any = Service._meta.get_field(name)
    ours = getattr(plan.kept, name)
    theirs = getattr(plan.duplicate, name)
    row = ComparisonRow(field_label(Service, name), [])
    if ours not in UNANSWERED:
        row.kept.append(format_value(ours, model_field))
    if theirs in UNANSWERED:
        return row
    if theirs == ours or (name == "organization" and str(theirs) == str(ours)):
        outcome = ""
    elif name == "old_urls":
        outcome = "Still redirected"
    elif model_field.attname in plan.values:
        outcome = ADDED
    elif name == "name" and plan.copies_details:
        outcome = "Still searchable"
    else:
        outcome = NOT_KEPT
    row.duplicate.append((format_value(theirs, model_field), outcome))
    return row


def _compare_relation(plan: MergePlan, relation: str) -> ComparisonRow:
    row = ComparisonRow(RELATIONS[relation], [_describe(item) for item in get_rows(plan.kept, relation)])
    for item in get_rows(plan.duplicate, relation):
        text = _describe(item)
        if item in plan.copied:
            outcome = ADDED
        elif text in row.kept:
            outcome = ""
        elif (plan.matched.get(item), {"is_personal": True}) in plan.changed:
            outcome = "Stays private"
        else:
            outcome = NOT_KEPT
        row.duplicate.append((text, outcome))
    return row


def _describe_records(service: Service) -> dict[str, list[str]]:
    return {
        "Providers": [str(access.provider) for access in get_accesses(service)],
        "Comments": [str(service.comments.count())],
        "Imported from": [record.source for record in service.sources.all()],
    }


def _describe(row: Any) -> str:
    match row:
        case Schedule():
            parts = describe_session(row)
        case ServiceAtLocation():
            venue = row.location
            parts = [venue.public_name, *venue.public_address]
            if venue.mask_exact_address:
                parts.append("confidential address")
            else:
                parts += [venue.description, row.description]
            if count := len(venue.accessibility.all()):
                parts.append(f"accessibility answers: {count}")
        case Contact():
            parts = [row.name, row.title, row.phone, row.email]
            if not row.is_public:
                parts.append("not public")
        case CostOption() | ServiceAnswer():
            parts = [format_rows(type(row), [field_values(row)])]
        case _:
            parts = [str(row)]
    return ", ".join(filter(None, parts))
