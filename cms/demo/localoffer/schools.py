"""Invented schools, imported from a file in the layout of Get Information About Schools."""

from cms.models import User
from localoffer.imports.actions.apply import apply
from localoffer.imports.schools.actions import plan_school_import
from localoffer.imports.schools.extract import read_extract
from localoffer.models import Choice, Source
from localoffer.models.imports import SCHOOLS_SOURCE
from signpost.resources import package_path

FILE = package_path("cms.demo", "data/schools.csv")


def load() -> None:
    """Run after the listings have been loaded, because some of these schools already have one."""
    editor = User.objects.get(email="editor@example.org")
    Source.objects.create(name=SCHOOLS_SOURCE, title="Schools register (invented for the demonstration)")
    with FILE.open("rb") as file:
        plan = plan_school_import(extract=read_extract([(FILE.name, file)]), is_complete=True, by=editor)
    for row in plan.rows.probable_duplicates():
        row.choice = Choice.SAME
        row.same_as = row.duplicates[0]["id"]
        row.save()
    apply(plan=plan, by=editor)
