"""Importing schools in the admin and on the command line."""

import pytest
from django.core import serializers
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from django.urls import reverse

from localoffer.models import (
    ImportPlan,
    School,
    Service,
    Source,
)
from tests.accounts import signed_in
from tests.localoffer.schools.imports.support import (
    ACADEMY,
    CLOSED,
    OPEN,
    PREDECESSOR,
    PRIMARY,
    ROWS,
    SAMPLE,
    WITH_BASE,
    as_csv,
    import_rows,
    listing_of,
)
from tests.localoffer.support.editors import form_of


def upload(client, *rows, view="imports:schools", **values):
    file = SimpleUploadedFile("schools.csv", as_csv(*rows))
    return client.post(reverse(view), {"file": file, **values}, follow=True)


def test_an_editor_previews_and_applies_without_storing_head_teachers(editor, client):
    import_rows(PRIMARY, PREDECESSOR | OPEN, ROWS[900106])
    rows = (PRIMARY | CLOSED, ACADEMY, WITH_BASE, ROWS[900106] | {"NumberOfPupils": "270"})
    assert reverse("imports:schools") in editor.get(reverse("imports:index")).text
    page = upload(editor, *(row | {"HeadLastName": "Trunchbull"} for row in rows))
    for section in ("New", "Converted", "Closed", "Changed"):
        assert f"{section} (1)" in page.text
    plan = ImportPlan.objects.first()
    assert not plan.file
    assert "Trunchbull" not in serializers.serialize("json", plan.rows.all())  # all that applying has to read

    url = reverse("imports:plan", args=[plan.pk])
    editor.post(url, form_of(editor, f"{url}?show=gone"))
    editor.post(reverse("imports:apply", args=[plan.pk]))
    assert client.get(listing_of(PRIMARY).get_absolute_url()).status_code == 410
    assert "Open Government Licence" in client.get(listing_of(WITH_BASE).get_absolute_url()).text


def test_errors_are_shown_on_the_form(editor):
    assert upload(editor, {"Name": "Club"}).context["form"].has_error("file", "not_gias")
    assert upload(editor, PRIMARY, authorities="331, 999").context["form"].has_error("authorities", "unknown_authority")


def test_other_roles_cannot_import():
    upload(signed_in("Moderator"), PRIMARY)
    assert not ImportPlan.objects.exists()


def test_the_services_import_refuses_a_gias_file(editor, capsys):
    page = upload(editor, PRIMARY, view="imports:read", source=Source.objects.create(name="Other").pk)
    assert page.context["form"].has_error("file", "schools_file")
    with pytest.raises(SystemExit):
        call_command("import_services", str(SAMPLE))
    assert "import_schools" in capsys.readouterr().err
    assert not ImportPlan.objects.exists()


def test_command_imports_the_councils_schools_by_default(capsys):
    call_command("import_schools", SAMPLE, "--dry-run")
    assert not Service.objects.exists()
    call_command("import_schools", SAMPLE)
    call_command("import_schools", SAMPLE, "--authority", "331", "334", "--authority", "333")
    assert capsys.readouterr().out.splitlines() == [
        "6 new, 0 changed, 0 converted, 0 closed, 0 unchanged (dry run: nothing saved)",
        "6 new, 0 changed, 0 converted, 0 closed, 0 unchanged",
        "2 new, 0 changed, 0 converted, 0 closed, 6 unchanged",
    ]


def test_command_exit_codes(tmp_path):
    path = tmp_path / "schools.csv"
    with pytest.raises(CommandError) as missing:
        call_command("import_schools", path)
    path.write_bytes(as_csv(PRIMARY, WITH_BASE | {"EstablishmentName": ""}))
    with pytest.raises(SystemExit) as rejected:
        call_command("import_schools", path)
    assert (missing.value.returncode, rejected.value.code, School.objects.count()) == (2, 1, 1)
