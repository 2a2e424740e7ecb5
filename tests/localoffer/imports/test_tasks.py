"""Large imports run in the task queue."""

import pytest
from django.urls import reverse
from django_tasks_db.models import DBTaskResult

from localoffer.imports import tasks
from localoffer.models import ImportPlan, PlanRow, PlanState, RowKind, Service, Source
from tests.background import run_tasks
from tests.localoffer.imports.support import upload_file

pytestmark = pytest.mark.usefixtures("db", "queued")
TABLE = "Name,Postcode\nSunbeams,CV1 1AA\n"


@pytest.fixture
def source(db) -> Source:
    return Source.objects.create(name="Avonford", columns={"Name": "name", "Postcode": "postcode"})


@pytest.fixture
def large(monkeypatch):
    monkeypatch.setattr(tasks, "LARGE_FILE_BYTES", 0)
    monkeypatch.setattr(tasks, "LARGE_ROW_COUNT", 0)


def test_a_small_import_does_not_wait_for_the_worker(editor, source):
    assert "To add (1)" in upload_file(editor, source, "clubs.csv", TABLE).text
    editor.post(reverse("imports:apply", args=[ImportPlan.objects.get().pk]))
    assert Service.objects.count() == 1


def test_a_large_import_is_loaded_applied_and_undone_in_the_background(editor, source, large):
    assert "being loaded in the background" in upload_file(editor, source, "clubs.csv", TABLE).text
    plan = ImportPlan.objects.get()
    url = reverse("imports:plan", args=[plan.pk])
    PlanRow.objects.create(plan=plan, kind=RowKind.REFUSED, name="Left by an interrupted attempt")
    run_tasks()
    assert "To add (1)" in editor.get(url).text
    assert plan.rows.count() == 1

    for _ in range(2):
        page = editor.post(reverse("imports:apply", args=[plan.pk]), follow=True).text
    assert "being applied in the background" in page
    assert reverse("imports:apply", args=[plan.pk]) not in page
    assert (DBTaskResult.objects.count(), Service.objects.count()) == (1, 0)
    run_tasks()
    assert "1 listing added" in editor.get(url).text
    assert ImportPlan.objects.get().applied_by == plan.made_by

    assert "being undone in the background" in editor.post(reverse("imports:undo", args=[plan.pk]), follow=True).text
    run_tasks()
    assert (ImportPlan.objects.get().state, Service.objects.count()) == (PlanState.UNDONE, 0)


def test_a_background_import_with_no_changes_says_so_and_needs_no_review(editor, source, large):
    upload_file(editor, source, "clubs.csv", TABLE)
    run_tasks()
    editor.post(reverse("imports:apply", args=[ImportPlan.objects.get().pk]))
    run_tasks()
    url = upload_file(editor, source, "clubs.csv", TABLE).request["PATH_INFO"]
    run_tasks()
    assert "No changes found." in editor.get(url).text
    assert not ImportPlan.objects.filter(state=PlanState.WAITING).exists()


def test_the_progress_page_names_the_url_to_refresh(editor, source, large):
    """A refresh with no URL only scrolls if the browser's URL has a fragment."""
    path = upload_file(editor, source, "clubs.csv", TABLE).request["PATH_INFO"]
    url = f"{path}?p=2"

    assert editor.get(url)["Refresh"] == f"3; url={url}"


def test_the_page_says_when_loading_has_stopped(editor, source, large):
    url = upload_file(editor, source, "clubs.csv", TABLE).request["PATH_INFO"]
    DBTaskResult.objects.update(status="FAILED")
    assert "has not finished loading" in editor.get(url).text


def test_changed_answers_show_progress_and_are_then_applied(editor, source, large):
    upload_file(editor, source, "clubs.csv", TABLE)
    run_tasks()
    url = reverse("imports:plan", args=[ImportPlan.objects.get().pk])

    page = editor.post(url, {"decisions": "1", "accepts_suggestions": "on", "apply": "1"}, follow=True)
    assert page.context["progress"] == ("loaded", 0, 1)
    assert "Refresh" in page.headers
    run_tasks()

    assert Service.objects.count() == 1
    assert ImportPlan.objects.values_list("state", "rows_read").get() == (PlanState.APPLIED, 1)
