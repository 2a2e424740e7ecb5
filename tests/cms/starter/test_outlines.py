"""An outline covers its statutory requirement only once it is published with the council's own facts."""

import csv
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.contrib.messages import get_messages
from django.core.exceptions import ValidationError
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone
from wagtail.models import GroupApprovalTask, Page, Workflow, WorkflowTask
from wagtail.test.utils.form_data import nested_form_data, streamfield

from cms.launch.starter_pages import actions
from cms.models import User
from cms.starter import files
from cms.starter.answers import get_questions, read_prompts
from cms.starter.local_details import get_local_details, save_answers
from cms.starter.outlines import read_outline_keys
from cms.starter.selectors import get_progress
from localoffer.bootstrap import DATA
from localoffer.coverage.selectors import STATEMENT_ROWS, CoverageStatus
from localoffer.models import CoverageRow, GuidePage
from signpost.pages.publishing import PageRefusedError
from tests.errors import raises_code
from tests.localoffer.coverage.support import get_checklist_line

REAL = {file.key: file for file in files.read_files()}


@pytest.fixture
def editor(db, client, monkeypatch):
    monkeypatch.setattr(files, "read_files", lambda: [REAL["guides/how-schools-are-funded"]])
    monkeypatch.setattr(actions, "read_age_guides", dict)
    call_command("add_starter_pages", "--publish")
    user = User.objects.create_superuser("eve@example.org")
    client.force_login(user)
    return user


def get_outline():
    return get_progress().pages[0]


def publish(editor):
    outline = get_outline()
    actions.publish(outline, revision_id=str(outline.page.latest_revision_id), by=editor)


def test_each_requirement_that_needs_a_guide_has_a_starter_page():
    tagged = {code for file in REAL.values() for code in file.fields.get("statutory", [])}
    with (DATA / "coverage.csv").open(encoding="utf-8", newline="") as file:
        needed = {row["code"] for row in csv.DictReader(file) if row["guides_needed"] != "0"}

    assert needed - tagged == set(STATEMENT_ROWS)
    assert all(read_prompts(REAL[key].text) for key in read_outline_keys())


def test_an_outline_is_published_only_with_every_answer(editor):
    assert not get_outline().page.live
    first, second = get_local_details(get_progress())
    save_answers([(first, "<p>Small groups.</p>")], by=editor)
    with raises_code(ValidationError, "outline"):
        publish(editor)

    save_answers([(second, "<p>Ask the panel.</p>")], by=editor)
    publish(editor)

    assert get_checklist_line("LO13").standing == CoverageStatus.COVERED


def test_an_outline_that_is_already_live_covers_nothing_and_can_be_corrected(editor):
    Page.objects.filter(pk=get_outline().page.pk).update(live=True)

    get_outline().page.latest_revision.publish()

    assert get_checklist_line("LO13").standing == CoverageStatus.MISSING


def test_code_cannot_publish_an_outline(editor):
    with pytest.raises(PageRefusedError):
        get_outline().page.latest_revision.publish()


def test_a_scheduled_outline_stays_a_draft(editor):
    get_outline().page.revisions.update(approved_go_live_at=timezone.now() - timedelta(days=1))

    call_command("publish_scheduled")

    assert not get_outline().page.live


def test_approving_an_outline_says_why_it_is_not_published(editor, client):
    page = get_outline().page.specific
    workflow = Workflow.objects.create(name="Review")
    WorkflowTask.objects.create(workflow=workflow, task=GroupApprovalTask.objects.create(name="Read"), sort_order=0)
    state = workflow.start(page, editor).current_task_state
    url = reverse("wagtailadmin_pages:workflow_action", args=[page.pk, "approve", state.pk])

    assert "is an outline" in client.post(url, follow=True).text
    assert get_outline().is_awaiting_approval


def test_the_page_editor_refuses_an_outline_and_keeps_the_input(editor, client):
    page = get_outline().page.get_latest_revision_as_object()
    prompt = next(block["value"] for block in page.body.raw_data if get_questions(block))
    kind = next(block["type"] for block in page.body.raw_data if get_questions(block))
    url = reverse("wagtailadmin_pages:edit", args=[page.pk])
    form = BeautifulSoup(client.get(url).text, "html.parser").select_one("#page-edit-form")
    data = {field["name"]: field.get("value", "") for field in form.select("input[type=hidden][name]")}
    data |= {"title": "School money", "slug": page.slug, "summary": page.summary, "kind": page.kind}
    data |= nested_form_data({"body": streamfield([(kind, prompt)])})

    response = client.post(url, data | {"action-publish": "action-publish"})

    assert [error.code for error in response.context["form"].non_field_errors().as_data()] == ["outline"]
    assert 'value="School money"' in response.text


def test_publishing_with_descendants_leaves_out_and_names_the_outlines(editor, client):
    outline = get_outline().page
    index = outline.get_parent()
    finished = index.add_child(instance=GuidePage(title="Buses", summary="Getting to school.", live=False))
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"])

    response = client.post(f"{url}?id={index.pk}", {"include_descendants": "on"})

    left_out, published = map(str, get_messages(response.wsgi_request))
    assert outline.title in left_out
    assert "1 page and 1 child page" in published
    assert list(index.get_children().live().specific()) == [finished]


def test_the_checklist_and_the_launch_step_lead_to_the_outline(editor, client):
    CoverageRow.objects.exclude(code="LO13").delete()
    url = get_outline().review_url

    assert f'href="{url}"' in client.get("/admin/coverage/checklist/").text
    assert f'href="{url}"' in client.get("/admin/set-up/launch/").text
    assert "This page is an outline" in client.get(url).text
