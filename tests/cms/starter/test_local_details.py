"""Answering the starter pages' prompts on one form."""

import json
from dataclasses import replace

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group
from django.test import Client
from django.urls import reverse

from cms.launch.starter_pages.actions import add_drafts
from cms.models import User
from cms.models.approval import turn_on_approval
from cms.starter import actions, answers, files
from cms.starter.files import StarterFile
from cms.starter.presenters import get_prompts
from cms.starter.selectors import get_progress
from localoffer.models import GuidePage
from tests.governance.support.large_plans import count_queries

URL = "/admin/starter-pages/local-details/"
REAL_PROMPTS = {prompt for file in files.read_files() for prompt in answers.read_prompts(file.text)}
TEAM = "Say how to reach health visitors."
FEE = "Give your fee."
REMINDER = "Ask a clinician to approve the first aid on this page."


def build_guide(name, *prompts):
    notes = "".join(f"```editor_note\n{prompt}\n```\n\n" for prompt in prompts)
    body = f"## Help\n\nWait six weeks.\n\n{notes}## Sources\n\nThe law.\n"
    return StarterFile("guides", name, f"---\ntitle: {name}\nsummary: Summary.\n---\n{body}")


@pytest.fixture(autouse=True)
def shipped(db, monkeypatch):
    """Guide "one" is published, and "two" is a draft."""
    shipped = [build_guide("one", TEAM, FEE, REMINDER), build_guide("two", TEAM)]
    monkeypatch.setattr(files, "read_files", lambda: shipped)
    add_drafts(shipped)
    get("one").page.latest_revision.publish()
    return shipped


def get(name):
    return next(starter for starter in get_progress().pages if starter.file.name == name)


def read_form(response):
    inputs = BeautifulSoup(response.text, "html.parser").select(".starter-details input")
    return {each["name"]: each.get("value", "") for each in inputs}


def save(client, typed, *, opened=None):
    data = read_form(opened or client.get(URL))
    for question, text in typed.items():
        content = {"blocks": [{"key": "a", "type": "unstyled", "text": text}], "entityMap": {}}
        data[answers.get_answer_id(question)] = json.dumps(content)
    return client.post(URL, data)


def read_live(name):
    return read_text(GuidePage.objects.get(slug=name))


def read_draft(name):
    return read_text(get(name).page.get_latest_revision_as_object())


def read_text(page):
    return BeautifulSoup(page.body.render_as_block(), "html.parser").get_text(" ", strip=True)


def add_old_page_text(name, html):
    actions.add_local_text(get(name).page, [{"type": "paragraph", "value": html}], by=User.objects.get())


def update_starter_text(shipped, old, new):
    shipped[0] = replace(shipped[0], text=shipped[0].text.replace(old, new))
    starter = get("one")
    actions.apply_update(starter, revision_id=str(starter.page.latest_revision_id), by=User.objects.get())


def test_every_question_has_a_label_and_every_listed_prompt_is_in_a_starter_page():
    notes = [{"type": "editor_note", "value": prompt} for prompt in REAL_PROMPTS]
    questions = {question for note in notes for question in answers.get_questions(note)}

    assert [question for question in questions if not answers.get_label(question)] == []
    assert set(answers._read_declared_prompts()) == REAL_PROMPTS | questions


def test_one_answer_reaches_every_guide_and_can_be_changed_or_removed(editor):
    assert [field.label for field in editor.get(URL).context["form"].visible_fields()] == [TEAM, FEE]

    save(editor, {TEAM: "Call <Otters>."})
    assert (
        read_live("one")
        == read_draft("two")
        == "Help Wait six weeks. In your area Health visitors Call <Otters>. Sources The law."
    )
    assert not get("two").page.live
    assert get_prompts(get("one")) == [FEE, REMINDER]

    save(editor, {TEAM: "Call Seals."})
    assert read_live("one") == "Help Wait six weeks. In your area Health visitors Call Seals. Sources The law."

    save(editor, {TEAM: " "})
    assert read_live("one") == "Help Wait six weeks. Sources The law."


def test_an_unchanged_form_saves_nothing(editor):
    save(editor, {TEAM: "Call Otters."})
    before = get("one").page.latest_revision_id

    assert save(editor, {}).status_code == 302
    assert get("one").page.latest_revision_id == before


def test_an_editors_draft_stays_unpublished_and_their_own_note_is_not_asked(editor):
    draft = get("one").page.get_latest_revision_as_object()
    draft.body.append(("editor_note", "Ask Sam."))
    draft.body.append(("heading", "Half written"))
    draft.save_revision()
    assert "Ask Sam." not in editor.get(URL).text

    save(editor, {FEE: "It costs £10."})

    assert read_draft("one") == "Help Wait six weeks. In your area It costs £10. Sources The law. Half written"
    assert read_live("one") == "Help Wait six weeks. Sources The law."
    assert get("one").is_edited


def test_an_answer_waits_for_approval_and_cannot_change_meanwhile(editor):
    turn_on_approval()
    opened_earlier = editor.get(URL)

    save(editor, {FEE: "It costs £10."})
    assert get("one").is_awaiting_approval
    assert "£10" not in read_live("one")
    assert not editor.get(URL).context["form"].visible_fields()

    form = save(editor, {TEAM: "Call Otters."}, opened=opened_earlier).context["form"]
    assert form.has_error(answers.get_answer_id(TEAM), "locked")
    assert "Otters" not in read_draft("one") + read_draft("two")


def test_a_form_opened_earlier_does_not_silently_replace_an_answer(editor):
    opened_earlier = editor.get(URL)
    save(editor, {TEAM: "Call Otters."})

    save(editor, {FEE: "It costs £10."}, opened=opened_earlier)
    warned = save(editor, {TEAM: "Call Seals."}, opened=opened_earlier)
    assert warned.context["form"].has_error(answers.get_answer_id(TEAM), "edit_conflict")
    assert "Otters" in read_live("one")
    assert "£10" in read_live("one")

    save(editor, {}, opened=warned)
    assert "Seals" in read_live("one")


@pytest.mark.parametrize("prompt", [FEE, "State your price."])
def test_new_starter_text_keeps_the_answers(editor, shipped, prompt):
    save(editor, {FEE: "It costs £10."})
    shipped[0] = replace(shipped[0], text=shipped[0].text.replace("six", "eight").replace(FEE, prompt))
    starter = get("one")
    assert not starter.is_edited

    actions.apply_update(starter, revision_id=str(starter.page.latest_revision_id), by=User.objects.get())

    assert read_live("one") == "Help Wait eight weeks. In your area It costs £10. Sources The law."


def test_new_starter_text_keeps_an_old_pages_text(editor, shipped):
    add_old_page_text("one", "<p>Visit the hub.</p>")
    save(editor, {TEAM: "Call Otters."})
    assert not get("one").is_edited

    update_starter_text(shipped, "six", "eight")
    update_starter_text(shipped, TEAM, "Name your team.")
    update_starter_text(shipped, "eight", "ten")

    local = "In your area Visit the hub. Health visitors Call Otters."
    assert read_live("one") == f"Help Wait ten weeks. {local} Sources The law."


def test_an_answer_outside_the_section_stays_there_until_new_starter_text(editor, shipped):
    draft = get("one").page.get_latest_revision_as_object()
    answer = {"type": "paragraph", "value": "<p>Call Otters.</p>", "id": answers.get_answer_id(TEAM)}
    draft.body = [*draft.body.raw_data, answer]
    draft.save_revision().publish()
    assert "“one”, under “Sources”; “two”, under “Health visitors”" in editor.get(URL).text

    save(editor, {TEAM: "Call Seals."})
    assert read_live("one") == "Help Wait six weeks. Sources The law. Call Seals."

    update_starter_text(shipped, "six", "eight")
    assert read_live("one") == "Help Wait eight weeks. In your area Health visitors Call Seals. Sources The law."


def test_the_form_shows_what_an_old_page_already_says(editor):
    add_old_page_text("two", "<p>Visit the &lt;hub&gt;.</p>")
    save(editor, {TEAM: "Call Otters."})

    shown = BeautifulSoup(editor.get(URL).text, "html.parser").select(".starter-local-text p")

    assert [paragraph.text for paragraph in shown] == ["Visit the <hub>."]


def test_the_launch_checklist_counts_the_answers(editor, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    save(editor, {FEE: "It costs £10."})

    assert "Enter local details for the guides (1 of 2)" in editor.get(reverse("onboarding:launch")).text


def test_only_an_editor_can_open_the_form():
    moderator = User.objects.create_user("mo@example.org")
    moderator.groups.add(Group.objects.get(name="Moderator"))
    client = Client()
    client.force_login(moderator)

    assert client.get(URL).url == "/admin/"


def test_more_guides_take_no_more_queries(editor, shipped):
    editor.get(URL)
    few = count_queries(editor, URL)
    more = [build_guide("three", TEAM), build_guide("four", FEE)]
    shipped.extend(more)
    add_drafts(more)

    assert count_queries(editor, URL) == few
