"""Invented data in and out: a neighbour's directory, clubs for Check times, schools and webhooks."""

import json
from datetime import timedelta

from django.utils import timezone

from cms.models import User
from localoffer.imports.actions.apply import apply
from localoffer.imports.actions.plan import create_plan, populate_plan
from localoffer.imports.actions.run import import_services
from localoffer.imports.sources import rows
from localoffer.models import (
    CheckedBy,
    Choice,
    ListingChange,
    MessageState,
    Service,
    Source,
    Way,
    Webhook,
    WebhookMessage,
)
from localoffer.models.imports import SCHOOLS_SOURCE
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.schools.imports.actions import plan_school_import
from localoffer.schools.imports.extract import read_extract
from localoffer.webhooks.events import process_queued_changes
from signpost.resources import package_path

NEIGHBOUR_FILE = package_path("cms.launch.demo", "data/neighbour.json")
SCHOOLS_FILE = package_path("cms.launch.demo", "data/schools.csv")


def load() -> None:
    """Import the feed twice. A listing is confirmed in between, so its changes are not applied automatically."""
    _load_unsure_times()
    editor = User.objects.get(email="editor@example.org")
    feeds = json.loads(NEIGHBOUR_FILE.read_text())
    source = Source.objects.create(
        name="Avonford directory",
        title="Avonford’s directory (invented)",
        url="https://example.org/avonford-directory",
        licence="Open Government Licence v3.0",
        licence_url="https://www.nationalarchives.gov.uk/doc/open-government-licence/version/3/",
    )
    first = populate_plan(create_plan(source=source, place="avonford-1.json", by=editor), feeds["before"])
    apply(plan=first, by=editor)
    confirm(
        service=Service.objects.get(name="Model railway evenings"),
        confirmer=Confirmer(CheckedBy.PROVIDER, "Club secretary", Way.PHONE, editor),
    )
    second = create_plan(source=source, place="avonford-2.json", by=editor, accepts_suggestions=True)
    populate_plan(second, feeds["now"])


def _load_unsure_times() -> None:
    path = package_path("cms.launch.demo", "data/club_times.csv")
    source = "Clubs spreadsheet (invented)"
    import_services(rows(str(path), source=source), source=source, place=path.name)


def load_schools() -> None:
    """Import a file in the layout of Get Information About Schools. Some of its schools already have a listing."""
    editor = User.objects.get(email="editor@example.org")
    Source.objects.create(name=SCHOOLS_SOURCE, title="Schools register (invented for the demonstration)")
    with SCHOOLS_FILE.open("rb") as file:
        plan = plan_school_import(extract=read_extract([(SCHOOLS_FILE.name, file)]), is_complete=True, by=editor)
    for row in plan.rows.probable_duplicates():
        row.choice = Choice.SAME
        row.same_as = row.duplicates[0]["id"]
        row.save()
    apply(plan=plan, by=editor)


def load_webhooks() -> None:
    """Run after everything that changes listings. Both webhooks are disabled, so nothing is sent."""
    process_queued_changes()
    now = timezone.now()
    webhook = Webhook.objects.create(
        name="Spires health directory", address="https://spires.example.org/told", is_on=False
    )
    Webhook.objects.create(
        owner=User.objects.get(email="admin@example.org"),
        name="Neighbouring council",
        address="https://neighbour.example.org/webhooks/signpost",
        is_on=False,
        stopped_because="It took nothing for three days: HTTP 503",
    )
    deliveries = (
        (MessageState.DELIVERED, 1, "HTTP 204"),
        (MessageState.DELIVERED, 3, "HTTP 200"),
        (MessageState.GIVEN_UP, 10, "HTTP 503"),
    )
    changes = ListingChange.objects.order_by("-pk")[: len(deliveries)]
    for change, (state, attempts, response) in zip(changes, deliveries, strict=False):
        WebhookMessage.objects.create(
            webhook=webhook,
            change=change,
            state=state,
            attempts=attempts,
            answered=response,
            last_tried_at=now - timedelta(hours=attempts),
        )
