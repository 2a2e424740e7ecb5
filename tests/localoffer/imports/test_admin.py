"""The import admin: uploading, mapping columns, reviewing, applying and undoing."""

from datetime import date, timedelta
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from localoffer.imports.actions import plan as plan_actions
from localoffer.imports.actions.plan import create_plan, plan_scheduled_imports, populate_plan, purge_old_import_data
from localoffer.imports.actions.run import import_services
from localoffer.imports.feeds.client import FeedClient
from localoffer.imports.forms import NewImportForm
from localoffer.models import ImportPlan, PlanState, Rhythm, Service, Source, SourceRecord, Term, TermMapping
from search.models import KnownPlace
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from tests.accounts import signed_in
from tests.localoffer.imports.support import upload_file
from tests.localoffer.support.editors import form_of
from tests.localoffer.support.feeds import a_service
from tests.localoffer.support.prices import edit_price, price_of

pytestmark = pytest.mark.django_db


@pytest.fixture
def source(db: None) -> Source:
    return Source.objects.create(name="Avonford", licence="Open Government Licence v3.0", url="https://example.org/a")


def test_a_table_is_mapped_once_applied_and_undone(editor: Client, source: Source) -> None:
    page = upload_file(editor, source, "clubs.csv", "What,Where from\nSunbeams,CV1 1AA\n")
    plan = ImportPlan.objects.get()
    assert page.redirect_chain[-1][0] == reverse("imports:columns", args=[plan.pk])
    assert "For example: Sunbeams" in page.content.decode()

    page = editor.post(page.request["PATH_INFO"], {"column-0": "", "column-1": "postcode"})
    assert "Choose the column that contains the listing name." in page.content.decode()

    page = editor.post(
        reverse("imports:columns", args=[plan.pk]), {"column-0": "name", "column-1": "postcode"}, follow=True
    )
    assert "To add (1)" in page.content.decode()
    source.refresh_from_db()
    assert source.columns == {"What": "name", "Where from": "postcode"}

    row = plan.rows.get()
    assert "1 listing will be added." in page.content.decode()
    editor.post(reverse("imports:plan", args=[plan.pk]), {"row": row.pk, f"choice-{row.pk}": "take", "apply": "1"})
    service = Service.objects.get()
    report = editor.get(reverse("imports:plan", args=[plan.pk])).content.decode()
    assert reverse("service:edit", args=[service.pk]) in report
    listing = editor.get(service.get_absolute_url()).content.decode()
    assert "Licence: Open Government Licence v3.0" in listing

    editor.post(reverse("imports:undo", args=[plan.pk]))
    assert not Service.objects.exists()
    assert "Undone" in editor.get(reverse("imports:plan", args=[plan.pk])).content.decode()

    page = upload_file(editor, source, "clubs.csv", "What,Where from\nSunbeams,CV1 1AA\n")
    assert "To add (1)" in page.content.decode()


def test_matched_columns_are_skipped_and_can_be_changed_from_the_preview(editor: Client, source: Source) -> None:
    page = upload_file(editor, source, "clubs.csv", "Name,Description\nSunbeams,Ask for Jo\n")
    columns_url = reverse("imports:columns", args=[ImportPlan.objects.get().pk])
    assert "To add (1)" in page.text
    assert columns_url in page.text

    file = ImportPlan.objects.get().file
    page = editor.post(columns_url, {"column-0": "name", "column-1": "skip"}, follow=True)
    assert not file.storage.exists(file.name)
    editor.post(page.request["PATH_INFO"], {"apply": "1", "effects": page.context["effects_digest"]})

    assert Service.objects.values_list("name", "description").get() == ("Sunbeams", "")


def test_an_upload_is_deleted_once_it_is_applied(editor: Client, source: Source) -> None:
    page = upload_file(editor, source, "clubs.csv", "Name\nSunbeams\n")
    file = ImportPlan.objects.get().file

    editor.post(page.request["PATH_INFO"], {"apply": "1", "effects": page.context["effects_digest"]})

    assert not file.storage.exists(file.name)
    assert not ImportPlan.objects.get().file


@pytest.mark.parametrize(
    "table",
    ["Name,Happy for us to share?\nSunbeams,No\n", "Your name,Email,Service name\nJo,jo@example.org,Sunbeams\n"],
)
def test_a_doubtful_column_is_asked_about(editor: Client, source: Source, table: str) -> None:
    upload_file(editor, source, "clubs.csv", table)

    assert ImportPlan.objects.get().state == PlanState.COLUMNS


def test_an_import_that_someone_else_changed_is_not_applied(editor: Client, source: Source) -> None:
    page = upload_file(editor, source, "clubs.csv", "Name\nSunbeams\n")
    url = page.request["PATH_INFO"]
    editor.post(url, {"show": "add", "all": "leave"})

    editor.post(url, {"apply": "1", "effects": page.context["effects_digest"]})

    assert ImportPlan.objects.get().state == PlanState.WAITING


def test_the_preview_of_a_windows_file_shows_its_accented_words(editor: Client, source: Source) -> None:
    Source.objects.update(columns={"Name": "name"})
    file = SimpleUploadedFile("clubs.csv", "Name\nZoë’s café club\n".encode("cp1252"))

    page = editor.post(reverse("imports:read"), {"source": source.pk, "file": file}, follow=True)

    assert "these words: café, Zoë’s." in page.content.decode()


def test_source_name_cannot_be_changed(editor: Client, source: Source) -> None:
    url = reverse("source:edit", args=[source.pk])

    editor.post(url, form_of(editor, url) | {"name": "Elsewhere", "title": "Avonford’s directory"})

    source.refresh_from_db()
    assert (source.name, source.title) == ("Avonford", "Avonford’s directory")


def test_columns_can_be_remapped(editor: Client, source: Source) -> None:
    Source.objects.update(columns={"What": "name", "Who": "eligibility"})
    file = SimpleUploadedFile("clubs.csv", b"What,Who\nSunbeams,Jo Lee\n")

    page = editor.post(reverse("imports:read"), {"source": source.pk, "file": file, "asks_again": "on"}, follow=True)
    columns = BeautifulSoup(page.content, "html.parser").select("main select option[selected]")
    assert [option["value"] for option in columns] == ["name", "eligibility"]
    editor.post(page.request["PATH_INFO"], {"column-0": "name", "column-1": "skip"})

    source.refresh_from_db()
    assert source.columns == {"What": "name", "Who": "skip"}


def test_remote_csv_columns_can_be_mapped(editor: Client, source: Source, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(FeedClient, "get", lambda self, url: b"What,Where from\nSunbeams,CV1 1AA\n")
    Source.objects.update(feed="https://example.org/clubs.csv")

    page = editor.post(reverse("imports:read"), {"source": source.pk}, follow=True)
    assert "For example: Sunbeams" in page.content.decode()
    page = editor.post(page.request["PATH_INFO"], {"column-0": "name", "column-1": "postcode"}, follow=True)

    assert "To add (1)" in page.content.decode()


def test_fields_are_chosen_one_by_one(editor: Client, source: Source) -> None:
    import_services([a_service(fees="£3", description="Music")], source="Avonford")
    plan = populate_plan(create_plan(source=source), [a_service(fees="£4", description="Music and play")])
    row = plan.rows.get()
    page = BeautifulSoup(editor.get(reverse("imports:plan", args=[plan.pk])).content, "html.parser")
    assert [box["value"] for box in page.select("input[type=checkbox][checked]")] == [
        each["key"] for each in row.differences
    ]

    editor.post(reverse("imports:plan", args=[plan.pk]), {"row": row.pk, f"take-{row.pk}": "fees"})
    editor.post(reverse("imports:apply", args=[plan.pk]))

    service = Service.objects.get()
    assert (price_of(service), service.description) == ("£4", "Music")


def test_bulk_choice_does_not_overwrite_local_edits(editor: Client, source: Source) -> None:
    import_services([a_service(fees="£3")], source="Avonford")
    edit_price(Service.objects.get(), editor.get("/admin/").wsgi_request.user, "£3.50")
    plan = populate_plan(create_plan(source=source), [a_service(fees="£4"), a_service("Two")])
    url = reverse("imports:plan", args=[plan.pk])

    editor.post(url, {"show": "add", "all": "leave"})
    editor.post(url, {"show": "guarded", "all": "take"})
    editor.post(reverse("imports:apply", args=[plan.pk]))

    assert [(each.name, price_of(each)) for each in Service.objects.all()] == [("Saturday Sunbeams", "£3.50")]


def test_duplicate_can_be_linked(editor: Client, source: Source) -> None:
    import_services([a_service()], source="ours")
    plan = populate_plan(
        create_plan(source=source), [a_service("Saturday Sunbeams") | {"id": "7d0f4d0c-2f0e-5d53-9a0b-0b3f5f3a1c01"}]
    )
    row, ours = plan.rows.get(), Service.objects.get()
    assert "Possible duplicate of" in editor.get(reverse("imports:plan", args=[plan.pk])).content.decode()

    editor.post(
        reverse("imports:plan", args=[plan.pk]), {"row": row.pk, f"choice-{row.pk}": str(ours.pk), "apply": "1"}
    )

    assert Service.objects.get().sources.count() == 2


def test_preview_summarises_new_listing_and_flags_bad_postcode(editor: Client, source: Source) -> None:
    KnownPlace.objects.create(key="cv6", name="CV6", kind="outcode", latitude=52.43, longitude=-1.51)
    headings = {"Name": "name", "Ages": "ages", "Day": "day", "From": "opens", "Postcode": "postcode", "Price": "fees"}
    Source.objects.filter(pk=source.pk).update(columns=headings)

    table = f"{','.join(headings)}\nSunbeams,5-11 yrs,Mon-Tues,4pm,CV56 9ZZ,3.5\n"
    page = upload_file(editor, source, "clubs.csv", table)

    values = [
        " ".join(element.get_text(" ").split())
        for element in BeautifulSoup(page.content, "html.parser").select("dl dd")
    ]
    assert values == [
        "Ages 5 to 11",
        "CV56 9ZZ. No postcode starts with CV56. Check for a typing error.",
        "Every Monday and Tuesday, 4pm",
        "£3.50",
    ]


def test_unreadable_file_shows_error(editor: Client, source: Source) -> None:
    page = upload_file(editor, source, "clubs.json", "<html>")

    assert "The source could not be read: it is not JSON" in page.content.decode()
    assert ImportPlan.objects.get().state == PlanState.UNREADABLE


@pytest.mark.parametrize(("name", "says"), [("clubs.exe", "must end with one of"), ("", "has no feed URL")])
def test_form_rejects_missing_or_unsupported_file(editor: Client, source: Source, name: str, says: str) -> None:
    data = {"source": source.pk} | ({"file": SimpleUploadedFile(name, b"x")} if name else {})

    assert says in editor.post(reverse("imports:read"), data).content.decode()
    assert not ImportPlan.objects.exists()


def test_import_without_changes_leaves_no_plan(editor: Client, source: Source) -> None:
    import_services([], source="Avonford")

    page = upload_file(editor, source, "clubs.json", "[]")

    assert "No changes found" in page.content.decode()
    assert not ImportPlan.objects.exists()


@pytest.mark.parametrize("screen", ["plan", "apply", "undo", "ask_again", "discard", "columns"])
def test_only_editors_can_access_imports(editor: Client, source: Source, screen: str) -> None:
    plan = populate_plan(create_plan(source=source), [a_service()])

    for role in ("Moderator", "Auditor"):
        response = signed_in(role).post(reverse(f"imports:{screen}", args=[plan.pk]))
        assert response.status_code == 302
        assert response["Location"] == reverse("wagtailadmin_home")
    assert not Service.objects.exists()


def test_applied_plan_cannot_be_discarded(editor: Client, source: Source) -> None:
    import_services([a_service()], source="Avonford")

    editor.post(reverse("imports:discard", args=[ImportPlan.objects.get().pk]))

    assert ImportPlan.objects.exists()


def test_unmapped_category_links_to_mapping_form(editor: Client) -> None:
    import_services([a_service(attributes=[{"taxonomy_term": {"name": "Older people"}}])], source="feed")

    page = BeautifulSoup(editor.get(reverse("words:unknown")).content, "html.parser")
    link = page.find("a", string="Map “Older people”")
    form = editor.get(link["href"])
    assert 'value="Older people"' in form.content.decode()
    editor.post(
        reverse("words:add"), {"theirs": "Older people", "term": Term.objects.get(code="autism").pk, "source": ""}
    )

    assert TermMapping.objects.get().term.code == "autism"


# Scheduled imports


@pytest.fixture
def feed_rows(monkeypatch: pytest.MonkeyPatch, source: Source) -> list[Any]:
    """Give `source` a weekly feed, and return its mutable list of rows."""
    feed: list[Any] = [a_service()]

    def rows(place: str, **how: Any) -> list[Any]:
        if not feed:
            raise UnreadableInputError(f"{place} answers 503")
        return list(feed)

    monkeypatch.setattr(plan_actions, "rows", rows)
    Source.objects.update(feed="https://example.org/api", rhythm=Rhythm.WEEKLY)
    return feed


def test_weekly_source_is_planned_when_due(feed_rows: list[Any], settings: Any) -> None:
    settings.TODAY = date(2026, 11, 2)
    [plan] = plan_scheduled_imports(today=settings.TODAY)

    assert plan.state == PlanState.WAITING
    assert not Service.objects.exists()
    assert plan_scheduled_imports(today=settings.TODAY + timedelta(days=6)) == []
    assert len(plan_scheduled_imports(today=settings.TODAY + timedelta(days=7))) == 1
    assert ImportPlan.objects.count() == 1


def test_plan_under_review_is_not_replaced(feed_rows: list[Any], editor: Client, settings: Any) -> None:
    settings.TODAY = date(2026, 11, 2)
    [plan] = plan_scheduled_imports(today=settings.TODAY)
    url = reverse("imports:plan", args=[plan.pk])

    editor.post(url, {"show": "add", "all": "leave"})

    assert plan_scheduled_imports(today=settings.TODAY + timedelta(days=7)) == []
    assert set(plan.rows.values_list("choice", flat=True)) == {"leave"}


def test_failed_feed_marks_nothing_as_removed(feed_rows: list[Any], source: Source) -> None:
    import_services(feed_rows, source="Avonford")
    ImportPlan.objects.all().delete()
    Source.objects.update(last_read_on=None)
    feed_rows.clear()

    [plan] = plan_scheduled_imports(today=date(2026, 11, 2))

    assert (plan.state, plan.trouble) == (PlanState.UNREADABLE, "https://example.org/api answers 503")
    assert not SourceRecord.objects.gone().exists()


def test_old_imports_are_purged_and_cannot_be_undone(editor: Client, source: Source) -> None:
    import_services([a_service()], source="Avonford")
    plan = ImportPlan.objects.get()
    ImportPlan.objects.update(applied_at=plan.applied_at - timedelta(days=91))

    assert purge_old_import_data() == 1

    assert plan.rows.get().journal == []
    page = editor.post(reverse("imports:undo", args=[plan.pk]), follow=True)
    assert "too old to undo" in page.content.decode()
    assert Service.objects.exists()


def test_a_rejected_import_shows_no_empty_list(editor, source):
    upload_file(editor, source, "clubs.json", "{")

    page = editor.get(reverse("imports:plan", args=[ImportPlan.objects.get().pk]))

    assert "The source could not be read" in page.text
    assert not page.context["tabs"]


def test_an_oversized_upload_tells_the_editor_who_to_ask(source):
    file = SimpleUploadedFile("clubs.json", b"[]")
    file.size = limits.MAX_SERVICES_UPLOAD_BYTES + 1

    assert "technical support" in NewImportForm({"source": source.pk}, {"file": file}).errors["file"][0]
