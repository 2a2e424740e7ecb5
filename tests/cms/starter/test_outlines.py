"""An outline covers its statutory requirement only once it is published with the council's own facts."""

import csv

import pytest
from django.core.exceptions import ValidationError
from django.core.management import call_command

from cms.models import User
from cms.starter import actions, files
from cms.starter.local_details.actions import save_answers
from cms.starter.local_details.answers import read_prompts
from cms.starter.local_details.selectors import get_local_details
from cms.starter.outlines import read_outline_keys
from cms.starter.selectors import get_progress
from localoffer.bootstrap import DATA
from localoffer.coverage.selectors import STATEMENT_ROWS, CoverageStatus
from localoffer.models import CoverageRow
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


def test_an_outline_published_from_the_page_editor_covers_nothing(editor):
    get_outline().page.latest_revision.publish()

    assert get_checklist_line("LO13").standing == CoverageStatus.MISSING


def test_the_checklist_and_the_launch_step_lead_to_the_outline(editor, client):
    CoverageRow.objects.exclude(code="LO13").delete()
    url = get_outline().review_url

    assert f'href="{url}"' in client.get("/admin/coverage/checklist/").text
    assert f'href="{url}"' in client.get("/admin/set-up/launch/").text
    assert "This page is an outline" in client.get(url).text
