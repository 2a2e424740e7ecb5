"""Make one change to many listings, in one transaction.

Each action returns the applied plan that can undo it, or None if no listing needed the change.
"""

from collections.abc import Callable, Collection, Sequence
from datetime import date
from typing import Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.utils import timezone

from localoffer.listings.change_log import record_changes
from localoffer.listings.diff import Difference
from localoffer.listings.edits.columns import Column, FieldColumn, TermsColumn, TypeColumn
from localoffer.listings.edits.consent import record_consent, record_consent_changes
from localoffer.listings.edits.writer import EditWriter
from localoffer.listings.provenance import bulk_change_reason
from localoffer.models import (
    Contact,
    ImportPlan,
    Outcome,
    PlanRow,
    PlanState,
    RowKind,
    Service,
    Source,
    Term,
)
from localoffer.models.imports import EDITS_SOURCE
from signpost.dates import format_date
from signpost.transactions import batched

BATCH_SIZE = 500
CONTACT_RELATIONS = ("contacts", "places__contacts")
VOCABULARIES = {"topic": "Topics", "need": "Needs"}

Journals = dict[UUID, list[Any]]


def get_personal_contacts(service: Service) -> list[Contact]:
    contacts = list(service.contacts.all())
    for place in service.places.all():
        contacts += place.contacts.all()
    return [contact for contact in contacts if contact.is_personal]


class _ConsentColumn(Column):
    def read(self, service: Service) -> str:
        lines = []
        for contact in get_personal_contacts(service):
            if contact.agreed_on:
                lines.append(f"{contact}: {contact.agreed_with} ({format_date(contact.agreed_on)})")
            else:
                lines.append(f"{contact}: no consent")
        return "\n".join(lines)


CONSENT = _ConsentColumn("consent", "Consent to publish")


def create_edit_plan(*, place: str, by: AbstractBaseUser, **values: Any) -> ImportPlan:
    """Create an empty plan. Unlike a source's, it leaves other editors' previews alone."""
    source, _ = Source.objects.get_or_create(name=EDITS_SOURCE)
    return ImportPlan.objects.create(source=source, place=place[:500], made_by_id=by.pk, **values)


def set_field(
    *, service_ids: Collection[UUID], name: str, value: Any, by: AbstractBaseUser, reason: str = ""
) -> ImportPlan | None:
    """Set a field, such as the type. `reason` replaces the plan's number in the history."""
    column = TypeColumn(name) if name == "kind" else FieldColumn(name)

    def change(services: list[Service], plan_reason: str) -> Journals:
        writer = EditWriter()
        for service in services:
            column.save(value, service, writer)
            writer.add_missing_topic(service)
        record_changes(writer.entries)
        return writer.write(reason=reason or plan_reason, by=by)

    return _run(f"Set {column.heading.lower()}: {column.format(value)}", service_ids, [column], change, by)


def change_terms(
    *, service_ids: Collection[UUID], terms: Sequence[Term], by: AbstractBaseUser, remove: bool = False
) -> ImportPlan | None:
    """Add or remove topics and needs."""
    columns = [TermsColumn(code, heading) for code, heading in VOCABULARIES.items()]

    def change(services: list[Service], reason: str) -> Journals:
        writer = EditWriter()
        for column in columns:
            chosen = {term for term in terms if term.pk in column.terms}
            for service in services:
                linked = set(column.get_links(service))
                wanted = linked - chosen if remove else linked | chosen
                column.save(wanted, service, writer)
        record_changes(writer.entries)
        return writer.write(reason=reason, by=by)

    verb = "Remove" if remove else "Add"
    return _run(f"{verb}: {'; '.join(map(str, terms))}", service_ids, columns, change, by, ["terms"])


def publish_contacts(*, service_ids: Collection[UUID], basis: str, on: date, by: AbstractBaseUser) -> ImportPlan | None:
    """Record consent for the personal contacts that lack it. Raises ActionError."""

    def change(services: list[Service], reason: str) -> Journals:
        keys = [service.pk for service in services]
        return record_consent(service_ids=keys, basis=basis, on=on, by=by, reason=reason)

    return _run("Record consent", service_ids, [CONSENT], change, by, CONTACT_RELATIONS)


def hide_contacts(*, service_ids: Collection[UUID], by: AbstractBaseUser) -> ImportPlan | None:
    """Clear the consent of every personal contact."""

    def change(services: list[Service], reason: str) -> Journals:
        writer = EditWriter()
        for service in services:
            for contact in get_personal_contacts(service):
                if contact.agreed_on:
                    writer.change(service, contact, "agreed_on", None)
                    writer.change(service, contact, "agreed_with", "")
        journals = writer.write(reason=reason, by=by)
        record_consent_changes(list(journals))
        return journals

    return _run("Withdraw consent", service_ids, [CONSENT], change, by, CONTACT_RELATIONS)


@transaction.atomic
def _run(
    title: str,
    service_ids: Collection[UUID],
    columns: Sequence[Column],
    change: Callable[[list[Service], str], Journals],
    by: AbstractBaseUser,
    relations: Sequence[str] = (),
) -> ImportPlan | None:
    """Call `change` for each batch of listings, and record how it altered `columns`, which read `relations`."""
    plan = create_edit_plan(place=title, by=by, state=PlanState.APPLIED, applied_by=by, applied_at=timezone.now())
    listings = Service.objects.unmerged().prefetch_related(*relations)
    for keys in batched(sorted(service_ids), BATCH_SIZE):
        services = list(listings.filter(pk__in=keys).order_by("pk").select_for_update())
        before = {service.pk: {column: column.read(service) for column in columns} for service in services}
        journals = change(services, bulk_change_reason(plan.pk))
        changed = listings.filter(pk__in=journals)
        rows = [_build_row(plan, service, before[service.pk], journals[service.pk]) for service in changed]
        PlanRow.objects.bulk_create(rows)
        plan.changed += len(rows)
    if not plan.changed:
        transaction.set_rollback(True)
        return None
    plan.unchanged = len(service_ids) - plan.changed
    plan.save()
    return plan


def _build_row(plan: ImportPlan, service: Service, before: dict[Column, str], journal: list[Any]) -> PlanRow:
    compared = [Difference(column.key, column.heading, old, column.read(service)) for column, old in before.items()]
    return PlanRow(
        plan=plan,
        kind=RowKind.CHANGE,
        service_id=service.pk,
        name=service.name,
        differences=[difference.to_json() for difference in compared if difference.old != difference.new],
        outcome=Outcome.DONE,
        done_at=timezone.now(),
        journal=journal,
    )
