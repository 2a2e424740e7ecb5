"""Import listings and read the result."""

from io import BytesIO
from typing import Any

from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from localoffer.imports.actions.apply import apply
from localoffer.imports.actions.plan import create_plan, populate_plan
from localoffer.imports.formats import csv_table
from localoffer.models import Service, Source


def upload_file(client: Client, source: Source, name: str, text: str) -> Any:
    file = SimpleUploadedFile(name, text.encode())
    return client.post(reverse("imports:read"), {"source": source.pk, "file": file}, follow=True)


def count_rows_by_model() -> dict[str, int]:
    return {model.__name__: model._default_manager.count() for model in apps.get_app_config("localoffer").get_models()}


def import_csv(text, columns=None):
    source, _ = Source.objects.get_or_create(name="table")
    rows = csv_table.rows(BytesIO(text.encode()), source="table", columns=columns or {})
    return apply(plan=populate_plan(create_plan(source=source), rows), by=None)


def get_listing(name):
    return Service.objects.get(name=name)
