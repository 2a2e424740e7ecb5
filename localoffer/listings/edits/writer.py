"""Write an editor's changes to many listings, with their history and undo log."""

from collections import defaultdict
from typing import Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.db.models import Model

from localoffer.listings.edits.bulk_history import create_with_history, delete_with_history, update_with_history
from localoffer.listings.edits.undo_log import Changed, Created, Entry, Removed
from localoffer.models import Service, ServiceTerm
from localoffer.models.services.place_topics import build_missing_topic


class EditWriter:
    """Collect changes, each for one listing, until `write()`."""

    def __init__(self) -> None:
        self.entries: dict[UUID, list[Entry]] = defaultdict(list)
        self.created: dict[type[Model], list[Model]] = defaultdict(list)
        self.removed: dict[type[Model], list[Model]] = defaultdict(list)
        self.changed: dict[type[Model], set[Model]] = defaultdict(set)
        self.fields: dict[type[Model], set[str]] = defaultdict(set)

    def create(self, service: Service, row: Model) -> None:
        self.created[type(row)].append(row)
        self.entries[service.pk].append(Created(row))

    def remove(self, service: Service, row: Model) -> None:
        self.removed[type(row)].append(row)
        self.entries[service.pk].append(Removed(row))

    def change(self, service: Service, row: Model, name: str, value: Any) -> None:
        self.entries[service.pk].append(Changed(row, {name: getattr(row, name)}))
        setattr(row, name, value)
        self.changed[type(row)].add(row)
        self.fields[type(row)].add(name)

    def add_missing_topic(self, service: Service) -> None:
        """Give a changed place to go the default topic, unless it has or is about to get one."""
        if service.pk not in self.entries or not service.is_place_to_go:
            return
        links = [row for row in self.created.get(ServiceTerm, ()) if isinstance(row, ServiceTerm)]
        if any(link.service_id == service.pk and link.term.vocabulary.code == "topic" for link in links):
            return
        if link := build_missing_topic(service):
            self.create(service, link)

    def write(self, *, reason: str, by: AbstractBaseUser | None) -> dict[UUID, list[Any]]:
        """Save the changes, and return the undo log of each changed listing. Call inside a transaction."""
        for rows in self.removed.values():
            delete_with_history(rows, reason=reason, by=by)
        for rows in self.created.values():
            create_with_history(rows, reason=reason, by=by)
        for model, changed in self.changed.items():
            update_with_history(list(changed), sorted(self.fields[model]), reason=reason, by=by)
        return {key: [entry.to_json() for entry in entries] for key, entries in self.entries.items()}
