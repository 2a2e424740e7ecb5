"""Compare a batch of listings with the database, then write its rows, history, provenance and undo log together."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import models

from localoffer.imports.diff import Difference, format_value
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import HIDDEN_ADDRESSES, Listing
from localoffer.imports.writer.bulk_history import create_with_history, update_with_history
from localoffer.imports.writer.change_set import ChangeSet
from localoffer.imports.writer.comparison import Comparison
from localoffer.imports.writer.privacy import keep_secret
from localoffer.imports.writer.results import UNCHANGED, Found, Reviewed
from localoffer.imports.writer.stored_rows import StoredRows
from localoffer.imports.writer.tables import ORDER
from localoffer.imports.writer.undo_log import Changed, Made
from localoffer.listings.provenance import IMPORTED
from localoffer.models import (
    Confirmation,
    Contact,
    Location,
    Organization,
    Service,
    ServiceAtLocation,
    ServiceSlug,
    SourceRecord,
    Status,
)
from localoffer.privacy.actions import keep_former_address_secret, keep_people_out_of_words, keep_what_is_left_secret

# Listings written in one transaction, which holds SQLite's write lock.
LISTINGS_PER_TRANSACTION = 50
LISTED = "listed"


class Batch:
    """`listings` of one source, compared with what stands here (`compare`) and written (`write`, within a
    transaction, after it). `found` says of each what is new in it; after writing, `touched` holds the listings whose
    search document may differ.

    What a person checked or wrote stands, unless `reviewed` (by the source's id) takes it. With `lock`, which needs
    a transaction, nobody changes the listings meanwhile."""

    def __init__(
        self,
        listings: list[Listing],
        *,
        source: str,
        terms: Terms,
        on: date,
        reviewed: Mapping[str, Reviewed] | None = None,
        lock: bool = True,
    ) -> None:
        self.listings = listings
        self.source = source
        self.terms = terms
        self.on = on
        self.reviewed = reviewed or {}
        self.lock = lock
        self.found: list[Found] = []
        self.touched: set[UUID] = set()

    def count(self, outcome: str) -> int:
        return sum(found.outcome == outcome for found in self.found)

    def compare(self) -> None:
        self.records = {
            record.source_id: record
            for record in SourceRecord.objects.of(self.source).filter(
                source_id__in=[each.source_id for each in self.listings]
            )
        }
        self.said = {each.source_id: each.said() for each in self.listings}
        self.found = [Found(each) for each in self.listings]
        news = []
        for found in self.found:
            listing = found.listing
            if record := self.records.get(listing.source_id):
                # A listing of theirs may stand here under another id: an editor said that it is the same.
                listing.id = record.service_id
                found.was_said = record.said
                if record.gone_on is not None:
                    found.differences.append(
                        Difference(
                            LISTED, "Status in the source", f"Removed on {format_value(record.gone_on)}", "Listed again"
                        )
                    )
            if found.was_said != self.said[listing.source_id]:
                news.append(found)
        if news:
            self.stored = StoredRows([found.listing for found in news], lock=self.lock)
            self.changes = ChangeSet(self.stored, said=self.said, reviewed=self.reviewed)
            comparison = Comparison(self.stored, self.changes, source=self.source, terms=self.terms, said=self.said)
            for found in news:
                comparison.compare(found)
            comparison.settle_shared()
        self.news = news

    def write(self, reason: str, *, by: AbstractBaseUser | None = None) -> None:
        """Write what was taken. `reason` stands in the histories, and `by`, who accepted it."""
        self.how: dict[str, Any] = {"reason": reason, "by": by}
        if self.news:
            self._flush()
            self._hide()
        self._show_again()
        self._keep_provenance()

    def _flush(self) -> None:
        added = [found.listing for found in self.news if found.is_new]
        slugs = ServiceSlug.take([(each.id, each.name) for each in added])
        for service in self.changes.new[Service]:
            service.slug = slugs[service.pk]  # type: ignore[attr-defined]  # they are listings
        left = self._secret_places_left()
        people = list(Contact.objects.filter(pk__in=self.changes.altered[Contact]))
        for before in Location.objects.secret().filter(pk__in=self.changes.altered[Location]):
            keep_former_address_secret(before, self.stored.locations[before.pk])
        for model in ORDER:
            if rows := self.changes.new[model]:
                create_with_history(rows, **self.how)
            altered = [row for row in self.changes.altered[model].values() if not row._state.adding]
            if altered and self.changes.fields[model]:
                update_with_history(altered, sorted(self.changes.fields[model]), **self.how)
        # After what is written, which would tell again what is taken out of words here.
        for gone, rows in _by_model(self.changes.leaving).items():
            gone._default_manager.filter(pk__in=[row.pk for row in rows]).delete()
        keep_people_out_of_words(people, now=self.changes.altered[Contact])  # type: ignore[arg-type]  # they are such
        for at in left:
            keep_what_is_left_secret(at.location, left_by=self.stored.services[at.service_id])
        Confirmation.objects.bulk_create(self.changes.confirmations, batch_size=500)
        self.touched.update(found.listing.id for found in self.news if found.outcome != UNCHANGED)
        places = self.changes.touched_places | set(self.changes.altered[Location])
        shared = ServiceAtLocation.objects.filter(location_id__in=places)
        self.touched.update(shared.values_list("service_id", flat=True))
        owned = Service.objects.filter(organization_id__in=list(self.changes.altered[Organization]))
        self.touched.update(owned.values_list("pk", flat=True))

    def _hide(self) -> None:
        """What was left of what the sources say now leaves no address open that they keep secret from now on. One that they
        kept secret before was opened by a person here."""
        told = {found.listing.id: found for found in self.news if self._says_anew(found, HIDDEN_ADDRESSES)}
        if not told:
            return
        opened = Service.objects.filter(pk__in=told, places__location__mask_exact_address=False)
        for service in Service.objects.filter(pk__in=opened).with_parts():
            found = told[service.pk]
            if hidden := keep_secret(service, found.listing.places or (), **self.how):
                found.is_written = found.is_hidden = True
                self.touched |= hidden

    def _says_anew(self, found: Found, name: str) -> bool:
        """Whether the source says something of `name` that it did not say last time."""
        said = self.said[found.listing.source_id].get(name)
        return said is not None and said != (found.was_said or {}).get(name)

    def _secret_places_left(self) -> list[ServiceAtLocation]:
        """Listings at places whose address is kept secret, as they stand, that are at another place from now on."""
        altered = self.changes.altered[ServiceAtLocation]
        secret = ServiceAtLocation.objects.filter(pk__in=altered, location__mask_exact_address=True)
        return [
            at
            for at in secret.select_related("location")
            if at.location_id != altered[at.pk].location_id  # type: ignore[attr-defined]  # they are such
        ]

    # Provenance

    def _show_again(self) -> None:
        """A listing that an import hid, since its source had lost it, is shown again once that has it and says so: as it was,
        but closed where its source says that it has closed since."""
        back: dict[UUID, Found] = {}
        for found in self.found:
            record = self.records.get(found.listing.source_id)
            choice = self.reviewed.get(found.listing.source_id)
            if record and record.gone_on and (choice is None or LISTED in choice.takes):
                back[record.service_id] = found
        shown_again = []
        for service in Service.objects.filter(pk__in=back, status=Status.INACTIVE):
            found = back[service.pk]
            why, status = _hidden(service)
            is_told = found.listing.values.get("status") != Status.INACTIVE
            if is_told and why.startswith(IMPORTED + self.source[:60]):
                record = self.records[found.listing.source_id]
                found.journal += [
                    Changed(service, {"status": service.status}),
                    Changed(record, {"gone_on": record.gone_on}),
                ]
                found.is_written = True
                has_closed = found.listing.values.get("status") == Status.TEMPORARILY_CLOSED
                service.status = (
                    Status.TEMPORARILY_CLOSED if has_closed and self._says_anew(found, "status") else status
                )
                shown_again.append(service)
        if shown_again:
            update_with_history(shown_again, ["status"], **self.how)
            self.touched.update(service.pk for service in shown_again)

    def _keep_provenance(self) -> None:
        new: list[SourceRecord] = []
        altered: dict[int, SourceRecord] = {}
        for found in self.news:
            key = found.listing.source_id
            said = {name: digest for name, digest in self.said[key].items() if name not in found.waiting}
            was = found.was_said or {}
            said |= {name: was[name] for name in found.waiting if name in was}
            record = self.records.get(key)
            if record is None:
                record = SourceRecord(
                    service_id=found.listing.id,
                    source=self.source,
                    source_id=key,
                    first_seen=self.on,
                    last_seen=self.on,
                )
                new.append(record)
                if not found.is_new:
                    found.journal.append(Made(record))
            else:
                altered[record.pk] = record
                if record.said != said:
                    found.journal.append(Changed(record, {"said": record.said}))
            record.said, record.last_seen, record.gone_on = said, self.on, None
        for record in self.records.values():
            if record.gone_on is not None:
                record.gone_on, record.last_seen = None, self.on
                altered[record.pk] = record
        SourceRecord.objects.bulk_create(new, batch_size=500)
        SourceRecord.objects.bulk_update(altered.values(), ["said", "last_seen", "gone_on"], batch_size=200)


def _hidden(service: Service) -> tuple[str, str]:
    """The reason for which a listing that is not public came to be so, and its status before."""
    why = ""
    said = service.history.order_by("-history_id").values_list("status", "history_change_reason")
    for status, reason in said:
        if status != Status.INACTIVE:
            return why, status
        why = reason or ""
    return why, Status.ACTIVE


def _by_model(rows: Iterable[models.Model]) -> dict[type[models.Model], list[models.Model]]:
    found: dict[type[models.Model], list[models.Model]] = defaultdict(list)
    for row in rows:
        found[type(row)].append(row)
    return found
