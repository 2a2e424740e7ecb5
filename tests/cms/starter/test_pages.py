"""Adding, reviewing and updating starter pages."""

from dataclasses import replace
from datetime import date

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group
from django.core.exceptions import ValidationError
from django.core.management import CommandError, call_command
from django.urls import reverse
from wagtail.models import Revision

from cms.bootstrap.site import create_initial_data
from cms.launch.starter_pages import actions, views
from cms.models import FooterSettings
from cms.models.approval import turn_on_approval
from cms.repairs.safety_advice import correct_safety_advice
from cms.starter import files, home_tasks
from cms.starter.actions import apply_update
from cms.starter.files import LANGUAGE_HELP, START_HERE, StarterFile
from cms.starter.selectors import get_progress
from localoffer.models import AgePage, GuideIndexPage, GuidePage, Term, TopicIndexPage, TopicPage

REAL = {file.key: file for file in files.read_files()}
TEXT = "---\ntitle: {}\nsummary: Summary.\n---\nWait six weeks.\n\n```editor_note\nName your team.\n```\n"


@pytest.fixture(autouse=True)
def shipped(db, monkeypatch):
    """The release's files, which a test can change."""
    shipped = [StarterFile("guides", name, TEXT.format(name)) for name in ("one", "two", "three")]
    monkeypatch.setattr(files, "read_files", lambda: shipped)
    monkeypatch.setattr(actions, "read_age_guides", dict)
    return shipped


def run(*flags):
    call_command("add_starter_pages", *flags)


def get(name):
    return next(starter for starter in get_progress().pages if starter.file.name == name)


def edit(name, **values):
    page = get(name).page.get_latest_revision_as_object()
    for field, value in values.items():
        setattr(page, field, value)
    return page.save_revision()


def publish(client, name):
    starter = get(name)
    return client.post(starter.review_url, {"revision": starter.page.latest_revision_id}, follow=True)


def add_again(client, key):
    return client.post(reverse("starter:add-again"), {"key": key}, follow=True).text


def release_change(shipped):
    shipped[0] = replace(shipped[0], text=shipped[0].text.replace("six", "eight"))


def test_rerun_leaves_own_renamed_and_deleted_pages_alone(client, signed_in_editor):
    GuideIndexPage.objects.get().add_child(instance=GuidePage(title="Ours", slug="one", summary="Ours", body="Ours"))
    run()
    edit("two", slug="renamed").publish()
    get("three").page.delete()

    run("--publish")
    assert dict(GuidePage.objects.values_list("slug", "title")) == {"one": "Ours", "renamed": "two"}

    client.post(reverse("starter:add-again"), {"key": "guides/three"})
    assert get("three").is_to_read
    assert "“Ours” already has the web address “one”" in add_again(client, "guides/one")


def test_publish_flag_takes_only_untouched_drafts_and_uses_the_current_text(shipped):
    run()
    assert not GuidePage.objects.live().exists()
    edit("two", summary="Half written")
    get("three").page.latest_revision.publish()
    get("three").page.specific.unpublish()
    release_change(shipped)

    run("--publish")

    assert "eight weeks" in GuidePage.objects.live().get().body


def test_topic_that_the_council_has_covered_is_left_out(client, signed_in_editor, shipped):
    shipped[:] = [REAL["topics/money"], REAL["topics/travel"]]
    money = Term.objects.get(code="money-and-benefits")
    TopicIndexPage.objects.get().add_child(instance=TopicPage(title="Benefits", summary="Ours", topic=money))

    run()

    assert get_progress().left_out == [REAL["topics/money"]]
    assert "“Benefits” already covers" in add_again(client, "topics/money")


def test_translation_without_its_english_page_says_what_to_add(client, signed_in_editor, shipped):
    shipped[:] = [REAL["translations/pl"]]
    run()

    assert "Add the English page" in add_again(client, "translations/pl")


def test_age_page_gets_key_guides_once(monkeypatch):
    monkeypatch.setattr(actions, "read_age_guides", lambda: {"ages-0-to-4": ["one"]})
    run()
    page = AgePage.objects.get(slug="ages-0-to-4")
    page.key_guides.get(guide__slug="one").delete()

    run()

    assert not page.key_guides.exists()


def test_slow_server_adds_pages_over_several_requests(client, signed_in_editor, monkeypatch):
    monkeypatch.setattr(views, "SECONDS_PER_REQUEST", 0)

    response = client.post(reverse("starter:add"), follow=True)

    assert [status for _, status in response.redirect_chain] == [307, 307, 302]
    assert len(get_progress().to_read) == 3


def test_only_editors_add_pages(client, signed_in_editor):
    signed_in_editor.groups.set(Group.objects.filter(name="Lead officer"))

    client.post(reverse("starter:add"))

    assert not GuidePage.objects.exists()


def test_publish_and_next_can_be_undone(client, signed_in_editor):
    run()

    screen = BeautifulSoup(publish(client, "one").text, "html.parser")
    assert screen.h1.text == "two"
    assert "Name your team." in screen.text
    assert "Wait six weeks." in client.get(screen.iframe["src"]).text
    assert get("one").page.live

    client.post(screen.find("button", string="Undo").parent["action"])
    assert not get("one").page.live


def test_pages_are_read_in_the_order_of_need_with_outlines_last(shipped):
    guides = ["accessibility-strategy", "bereavement", "checking-a-draft-ehc-plan", "free-independent-advice"]
    shipped[:] = [REAL[key] for key in (*(f"guides/{slug}" for slug in guides), "topics/ehc-plans", START_HERE)]
    run()

    assert [starter.file.name for starter in get_progress().to_read] == [
        "start-here",
        "free-independent-advice",
        "ehc-plans",
        "checking-a-draft-ehc-plan",
        "bereavement",
        "accessibility-strategy",
    ]
    assert set(files.read_first_keys()) <= set(REAL)


@pytest.mark.parametrize("seconds", [0, 10])
def test_ticked_pages_are_published_together_unless_they_have_changed(client, signed_in_editor, monkeypatch, seconds):
    run()
    monkeypatch.setattr(views, "SECONDS_PER_REQUEST", seconds)
    boxes = BeautifulSoup(client.get(reverse("starter:index")).text, "html.parser").select("[name=ticked]")
    assert not any(box.has_attr("checked") for box in boxes)
    edit("one", summary="Half written")

    response = client.post(reverse("starter:publish"), {"ticked": [box["value"] for box in boxes[:2]]}, follow=True)

    assert [page.slug for page in GuidePage.objects.live()] == ["two"]
    assert response.text.count("“one” is still a draft.") == 1
    assert "Published: 1." in response.text


def test_a_tick_cannot_publish_an_outline_or_skip_approval(client, signed_in_editor, shipped):
    shipped.append(REAL["guides/accessibility-strategy"])
    run()
    turn_on_approval()
    ticks = [get("one").tick, get("accessibility-strategy").tick, "nonsense"]
    assert f'value="{ticks[1]}"' not in client.get(reverse("starter:index")).text

    client.post(reverse("starter:publish"), {"ticked": ticks})

    assert not GuidePage.objects.live().exists()
    assert [starter.file.name for starter in get_progress().pages if starter.is_awaiting_approval] == ["one"]


def test_saving_a_draft_returns_to_the_review(client, signed_in_editor, shipped):
    shipped[:] = [REAL[LANGUAGE_HELP]]
    run()
    starter = get("help-in-your-language")
    form = {"title": "Ours", "slug": "ours", "body-count": 0, "next": starter.review_url}

    response = client.post(reverse("wagtailadmin_pages:edit", args=[starter.page.pk]), form)

    assert response.url == starter.review_url


def test_page_is_submitted_when_approval_is_on(client, signed_in_editor):
    run()
    turn_on_approval()
    with pytest.raises(CommandError):
        run("--publish")

    publish(client, "one")
    assert get("one").is_awaiting_approval
    assert not get("one").page.live

    actions.return_to_draft(get("one"), by=signed_in_editor)
    assert get("one").is_to_read


def test_text_that_the_editor_has_not_read_is_not_published(signed_in_editor):
    run()
    read = str(get("one").page.latest_revision_id)
    edit("one", summary="A colleague’s change")

    with pytest.raises(ValidationError) as refusal:
        actions.publish(get("one"), revision_id=read, by=signed_in_editor)

    assert refusal.value.code == "changed"


def test_start_here_is_linked_without_publishing_a_draft_of_the_home_page(client, home, shipped):
    shipped[:] = [REAL[START_HERE]]
    home.heading = "Unfinished"
    draft = home.save_revision()

    run("--publish")

    page = BeautifulSoup(client.get("/").text, "html.parser")
    assert page.select('main a[href="/start-here/"]')
    assert page.select('footer a[href="/start-here/"]')
    assert "Unfinished" not in page.text
    draft.refresh_from_db()
    assert draft.as_object().start_page == get("start-here").page


def test_language_help_takes_its_translations_and_links_with_it(client, signed_in_editor, shipped):
    shipped[:] = [REAL[LANGUAGE_HELP], REAL["translations/pl"]]
    run()
    assert 'lang="pl"' not in client.get("/").text

    publish(client, "help-in-your-language")
    actions.return_to_draft(get("help-in-your-language"), by=signed_in_editor)
    assert not get("pl").page.live

    publish(client, "help-in-your-language")
    assert 'lang="pl"' in client.get("/").text
    assert [link.block_type for link in FooterSettings.load().links].count("page") == 1


def test_update_can_be_declined_then_applied_to_only_the_changed_fields(client, signed_in_editor, shipped):
    run("--publish")
    edit("one", title="Our title").publish()
    release_change(shipped)
    url = get("one").update_url
    assert url in client.get("/admin/").text
    screen = client.get(url).text
    assert "<del>six</del>" in screen
    assert "<ins>eight</ins>" in screen

    client.post(url, {"keep": ""})
    assert not get_progress().updates
    assert "six weeks" in get("one").page.specific.body

    client.post(url, {"apply": "", "revision": get("one").page.latest_revision_id})
    assert "eight weeks" in GuidePage.objects.get(title="Our title").body
    assert not get("one").is_outdated


def test_update_does_not_publish_an_editors_draft(signed_in_editor, shipped):
    run("--publish")
    draft = edit("one", title="Unfinished")
    release_change(shipped)

    apply_update(get("one"), revision_id=str(draft.pk), by=signed_in_editor)

    assert get("one").page.title == "one"
    assert "eight weeks" in get("one").page.get_latest_revision_as_object().body


def test_a_link_to_a_later_batch_becomes_a_page_reference(shipped):
    shipped[0] = replace(shipped[0], text=shipped[0].text + "\n[Next](/local-offer/guides/two/)\n")

    actions.add_drafts(shipped[:1])
    actions.add_drafts(shipped[1:])

    draft = get("one").page.get_latest_revision_as_object()
    assert f'<a linktype="page" id="{get("two").page.pk}">' in draft.body[-1].value.source
    assert not get("one").is_edited


def add_unsafe_guide(shipped):
    current = REAL["guides/sleep-and-eating"]
    advice = "Keep repeating back blows and thrusts, and do what the call handler says."
    actions.add_drafts([replace(current, text=TEXT.format("Sleep") + advice)])
    shipped.append(current)
    return get(current.name).page


def test_only_a_safety_update_is_urgent(signed_in_editor, shipped):
    run("--publish")
    release_change(shipped)
    add_unsafe_guide(shipped).latest_revision.publish()
    correct_safety_advice()

    rows = home_tasks.get_tasks(signed_in_editor)

    assert {row.context: row.group.value for row in rows} == {"one": "Due soon", "Sleep": "Urgent"}


@pytest.mark.parametrize("is_edited", [True, False])
def test_a_safety_correction_is_not_an_edit(shipped, is_edited):
    slug = add_unsafe_guide(shipped).slug
    if is_edited:
        edit(slug, title="Ours")

    correct_safety_advice()

    assert "start CPR" in get(slug).page.get_latest_revision_as_object().body
    assert get(slug).is_edited == is_edited


def test_reworded_advice_is_a_task_after_the_guide_is_renamed(client, signed_in_editor, shipped):
    edit(add_unsafe_guide(shipped).slug, slug="renamed", body="Carry on with back blows.").publish()

    correct_safety_advice()

    assert "start CPR" in client.get("/admin/").text


@pytest.mark.parametrize(
    ("name", "today", "due"),
    [
        ("pip-at-16", "2027-03-31", date(2027, 4, 1)),
        ("pip-at-16", "2027-04-01", date(2028, 4, 1)),
        ("send-reform", "2027-01-31", date(2027, 4, 30)),
        ("bullying", "2027-01-31", date(2028, 1, 31)),
    ],
)
def test_publishing_sets_the_review_date(shipped, time_machine, name, today, due):
    shipped[:] = [REAL[f"guides/{name}"]]
    run()
    time_machine.move_to(f"{today}T12:00Z")

    get(name).page.latest_revision.publish()

    assert GuidePage.objects.get().review_by == due
    assert not GuidePage.objects.get().review_warning
    assert not get(name).is_edited


def test_publishing_keeps_an_editors_review_date():
    run()

    edit("one", review_by=date(2020, 1, 1)).publish()

    assert get("one").page.specific.review_by == date(2020, 1, 1)


@pytest.mark.release
def test_set_up_dates_published_starter_guides_and_their_drafts():
    run()
    GuideIndexPage.objects.get().add_child(instance=GuidePage(title="Ours", summary="Ours", body="Ours"))
    GuidePage.objects.filter(slug="one").update(live=True, last_published_at="2026-06-01T12:00Z")
    draft = edit("one", title="Unfinished")

    create_initial_data(report=lambda step: None)

    dated = GuidePage.objects.exclude(review_by=None)
    assert dict(dated.values_list("title", "review_by")) == {"one": date(2027, 6, 1)}
    assert Revision.objects.get(pk=draft.pk).as_object().review_by == date(2027, 6, 1)
