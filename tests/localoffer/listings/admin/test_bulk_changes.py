"""Filtering listings, changing many at once, and editing them in a spreadsheet."""

from io import BytesIO

import pytest
from django.contrib.messages import get_messages
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import DatabaseError
from django.urls import reverse
from openpyxl import load_workbook

from localoffer.imports.actions.run import import_services
from localoffer.imports.formats import csv_table
from localoffer.listings.edits import actions
from localoffer.listings.imports import spreadsheet
from localoffer.models import ChangedListing, Contact, ImportPlan, Outcome, PlanRow, Service, Source, SourceRecord, Term
from signpost.inputs.exceptions import UnreadableInputError
from tests.accounts import signed_in

pytestmark = pytest.mark.usefixtures("editor")

TABLE = """ID,Name,Organisation,Type,Description,Phone,Contact,Postcode,Opening times,Ages,Needs
1,Otter Swim,Vale Trust,Service,=Splash about,01632960113,,CV6 1AA,Wednesday 11am - 1pm,1 to 7 months,Autism
2,Conkers,Vale Trust,Service,Ring 07700 900555,,Sarah Jones 07700 900555,,,,
"""


def load(table=TABLE, source="table"):
    return import_services(csv_table.rows(BytesIO(table.encode()), source=source, columns={}), source=source)


@pytest.fixture(scope="module", autouse=True)
def listings(module_db):
    load()
    Service.objects.create(name="007", status="inactive", description=" -One\r\n\r\ntwo\x0b\xa0", fees="x" * 33_000)


def otter():
    return Service.objects.get(slug="otter-swim")


def bulk(client, action, query="", **data):
    return client.post(f"/admin/bulk/localoffer/service/{action}/?id=all&{query}", data)


def latest():
    return ImportPlan.objects.latest("pk")


def finish(client, step, plan):
    assert client.get(reverse(f"imports:{step}", args=[plan.pk])).status_code == 200
    assert client.post(reverse(f"imports:{step}", args=[plan.pk]), follow=True).status_code == 200


def download(client, export="xlsx", **filters):
    return client.get(reverse("service:index"), {"export": export, **filters}).getvalue()


def edit(content, name, cells):
    workbook = load_workbook(BytesIO(content))
    headings, *rows = workbook.active.rows
    row = next(row for row in rows if row[0].value == name)
    for heading, text in cells.items():
        cell = row[[each.value for each in headings].index(heading)]
        cell.value = text
        cell.data_type = "s"
    output = BytesIO()
    workbook.save(output)
    return output.getvalue()


def upload(client, content, view="imports:edited", **data):
    return client.post(reverse(view), {"file": SimpleUploadedFile("listings.xlsx", content), **data}, follow=True)


def test_select_all_honours_each_filter(editor):
    expected = {
        "source=table": {"Otter Swim", "Conkers"},
        "source=-": {"007"},
        "need=autism": {"Otter Swim"},
        "missing=consent": {"Conkers"},
        "missing=contact": {"Conkers", "007"},
        "missing=dates&source=table": {"Conkers"},
        "missing=place&q=conk&p=2": {"Conkers"},
        "topic=no-longer-exists": set(),
    }
    for query, names in expected.items():
        Service.objects.update(kind="service")
        bulk(editor, "type", query, kind="event")
        assert set(Service.objects.of_kind("event").values_list("name", flat=True)) == names, query


def test_preview_warns_if_a_description_contradicts_the_sessions(editor):
    content = edit(download(editor), "Otter Swim", {"Description": "Now first Wednesday of the month only"})

    assert "the listing says “first Wednesday of the month”" in upload(editor, content).text


def test_refused_changes_alter_nothing(editor):
    stale = bulk(editor, "type", kind="event", shown="others")
    future = bulk(editor, "consent", basis="By email", on="2999-01-01")
    bulk(signed_in("Auditor"), "type", kind="event")
    bulk(editor, "flag", words="All of them")

    assert "selection_changed" in [message.extra_tags for message in get_messages(stale.wsgi_request)]
    assert future.context["form"].has_error("__all__", "future_date")
    assert not latest().is_bulk_change
    assert otter().flagged_on is None


def test_failure_in_a_later_batch_alters_nothing(django_user_model, monkeypatch):
    def fail_on_second(rows):
        if Service.objects.of_kind("event").count() > 1:
            raise DatabaseError

    monkeypatch.setattr(actions, "BATCH_SIZE", 1)
    monkeypatch.setattr(PlanRow.objects, "bulk_create", fail_on_second)
    keys = list(Service.objects.values_list("pk", flat=True))
    with pytest.raises(DatabaseError):
        actions.set_field(service_ids=keys, name="kind", value="event", by=django_user_model.objects.first())

    assert not Service.objects.of_kind("event").exists()
    assert not latest().is_bulk_change


def test_import_keeps_bulk_changes_until_they_are_undone(editor):
    changed = TABLE.replace("Service", "Helpline").replace("Autism", "Autism; ADHD")
    bulk(editor, "type", kind="activity")
    set_type = latest()
    bulk(editor, "remove_categories", needs=Term.objects.get(code="autism").pk)
    removal = latest()

    load(changed)
    assert (otter().kind, otter().terms.count()) == ("activity", 0)

    finish(editor, "undo", set_type)
    finish(editor, "undo", removal)
    assert (otter().kind, otter().terms.count()) == ("service", 1)
    load(changed)
    assert (otter().kind, otter().terms.count()) == ("helpline", 2)


def test_undo_keeps_what_was_there_before_and_what_was_chosen_since(editor):
    bulk(editor, "add_categories", needs=Term.objects.get(code="autism").pk)
    addition = latest()
    bulk(editor, "type", kind="activity")
    set_type = latest()
    bulk(editor, "type", "q=otter", kind="event")
    assert Service.objects.about("need", ["autism"]).count() == 3

    finish(editor, "undo", addition)
    finish(editor, "undo", set_type)

    assert list(Service.objects.about("need", ["autism"])) == [otter()]
    assert list(Service.objects.exclude(kind="service")) == [otter()]


@pytest.mark.parametrize("reversal", ["undo", "withdraw"])
def test_consent_is_recorded_and_reversed(editor, reversal):
    url = Service.objects.get(name="Conkers").get_absolute_url()
    assert "Sarah Jones" in bulk(editor, "consent").text
    bulk(editor, "consent", basis="Sign-up form", on="2020-01-01")
    consent = latest()
    bulk(editor, "type", kind="childcare")
    assert Contact.objects.get(is_personal=True).agreed_with == "Sign-up form"
    assert "900555" in editor.get(url).text
    ChangedListing.objects.all().delete()

    if reversal == "undo":
        finish(editor, "undo", consent)
    else:
        bulk(editor, "withdraw_consent")

    assert "900555" not in editor.get(url).text
    assert ChangedListing.objects.filter(service_id=otter().pk).exists()  # of the same organisation
    assert bulk(editor, "consent").context["withdrawn"].get().name == "Sarah Jones"


@pytest.mark.parametrize("export", ["xlsx", "csv"])
def test_untouched_export_changes_nothing(editor, export):
    response = upload(editor, download(editor, export))

    assert [message.level_tag for message in response.context["messages"]] == ["success"]
    assert not latest().is_bulk_change


def test_export_is_text_without_private_details(editor):
    cells = [cell for row in load_workbook(BytesIO(download(editor))).active for cell in row if cell.value]

    assert {(cell.data_type, cell.number_format) for cell in cells} == {("s", "@")}
    assert {"007", "01632960113", "=Splash about", "Ring (kept private)"} <= {cell.value for cell in cells}


def test_edits_are_applied_kept_by_the_source_and_undone(editor):
    before = download(editor, "csv")
    cells = {"Description": "=Swim", "Kind": "activity", "Needs": "adhd", "Phone numbers": "1632960999", "To age": ""}
    content = edit(download(editor, q="otter"), "Otter Swim", cells)
    upload(editor, content, "imports:read", source=Source.objects.get(name="table").pk)
    plan = latest()
    finish(editor, "apply", plan)
    load(TABLE.replace("Splash", "Paddle").replace("960113", "960114"))

    edited = otter()
    assert (edited.description, edited.kind, edited.maximum_age, edited.source) == ("=Swim", "activity", None, "table")
    assert edited.phones.get().number == "01632 960999"
    assert edited.terms.get().term.code == "adhd"
    assert edited.places.exists()
    assert SourceRecord.objects.listed().count() == 2
    assert "No changes found" in upload(editor, content).text

    finish(editor, "undo", plan)
    assert download(editor, "csv") == before


def test_stale_sheet_keeps_newer_edits(editor):
    content = edit(download(editor), "Otter Swim", {"Description": "Mine", "Notice": "Mine", "Website": "example.org"})
    Service.objects.filter(slug="otter-swim").update(name="Newer", description="Newer")
    upload(editor, content)
    Service.objects.filter(slug="otter-swim").update(alert="Newer")

    finish(editor, "apply", latest())

    assert {otter().name, otter().description, otter().alert} == {"Newer"}
    assert otter().url == "https://example.org"


def test_risky_edits_are_not_applied_by_default(editor):
    content = edit(download(editor), "007", {"Status": "Open"})
    content = edit(content, "Conkers", {"Phone numbers": "07700900555"})
    upload(editor, edit(content, "Otter Swim", {"Name": "Otters", csv_table.VERSION_HEADING: ""}))

    finish(editor, "apply", latest())

    guards = [row.differences[0]["guard"] for row in latest().rows.filter(outcome=Outcome.LEFT).order_by("name")]
    assert guards == [spreadsheet.PUBLISH_GUARD, spreadsheet.PRIVATE_GUARD, spreadsheet.NO_VERSION_GUARD]


def test_invalid_rows_are_rejected(editor):
    content = download(editor)
    invalid = {"Name": "", "Topics": "Nonsense", "From age": "9", "To age": "nan", "Notice": "#REF!", "Identifier": ""}
    for heading, text in invalid.items():
        upload(editor, edit(content, "Otter Swim", {heading: text}))
        assert (latest().refused, latest().changed) == (1, 0), heading
        latest().delete()


def test_export_is_not_a_source(editor):
    with pytest.raises(UnreadableInputError) as error:
        load(download(editor, "csv").decode(), source="other")

    assert error.value.code == "own_export"
