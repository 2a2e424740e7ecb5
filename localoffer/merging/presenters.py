"""Show two listings side by side, with what a merge would add and leave out."""

from dataclasses import dataclass, field
from typing import Any

from localoffer.listing_fields import FIELDS
from localoffer.listings.diff import describe_session, field_label, field_values, format_rows, format_value
from localoffer.merging.matching import get_rows
from localoffer.merging.plan import UNANSWERED, MergePlan, get_accesses
from localoffer.models import Contact, CostOption, Schedule, Service, ServiceAnswer, ServiceAtLocation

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


@dataclass(slots=True)
class ComparisonRow:
    """One detail of both listings. Each of the duplicate's values has its outcome, or "" if both have it."""

    label: str
    kept: list[str]
    duplicate: list[tuple[str, str]] = field(default_factory=list)

    @property
    def has_loss(self) -> bool:
        return any(outcome == NOT_KEPT for _, outcome in self.duplicate)


def compare(plan: MergePlan) -> list[ComparisonRow]:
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
