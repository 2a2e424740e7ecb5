"""Build and import files in the GIAS layout."""

import csv
import io
from pathlib import Path
from zipfile import ZipFile

from localoffer.imports.actions.apply import apply
from localoffer.models import Service
from localoffer.schools.imports.actions import plan_school_import
from localoffer.schools.imports.extract import read_extract

SAMPLE = Path(__file__).with_name("invented-schools.csv")
ROWS = {int(row["URN"]): row for row in csv.DictReader(SAMPLE.read_text().splitlines())}
OPEN = {"EstablishmentStatus (code)": "1", "EstablishmentStatus (name)": "Open"}
CLOSED = {"EstablishmentStatus (code)": "2", "EstablishmentStatus (name)": "Closed"}
PRIMARY = ROWS[900101]
WITH_BASE = ROWS[900102]
PREDECESSOR = ROWS[900107]
ACADEMY = ROWS[950107]


def as_csv(*rows, encoding="utf-8"):
    writer = csv.DictWriter(text := io.StringIO(), rows[0])
    writer.writeheader()
    writer.writerows(rows)
    return text.getvalue().encode(encoding)


def as_zip(**tables):
    with ZipFile(file := io.BytesIO(), "w") as archive:
        for name, content in tables.items():
            archive.writestr(f"{name}.csv", content)
    return file.getvalue()


def preview(content, authorities=(), **options):
    return plan_school_import(extract=read_extract([("schools.csv", io.BytesIO(content))], authorities), **options)


def import_rows(*rows, **options):
    return apply(plan=preview(as_csv(*rows), **options), by=None)


def listing_of(row):
    return Service.objects.get(school__urn=row["URN"])
