"""A second editor approves ordinary pages."""

from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group
from django.core import mail
from django.core.management import CommandError, call_command
from django.forms import modelform_factory
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from wagtail.admin.views.home import UserObjectsInWorkflowModerationPanel, WorkflowObjectsToModeratePanel
from wagtail.models import Page, Site

from cms.models import HomePage, SiteSettings, StandardPage, StrategiesPage, User
from cms.models.approval import NO_APPROVER
from cms.models.settings_form import SiteSettingsForm
from localoffer.models import GlossaryEntry, GlossaryPage
from signpost.dates import format_date_time
from signpost.pages.approval import is_approval_required
from signpost.pages.comparison import compare_pages

pytestmark = pytest.mark.django_db


def editor(name, **fields):
    user = User.objects.create_user(f"{name}@example.org", **fields)
    user.groups.add(Group.objects.get(name="Editor"))
    client = Client()
    client.force_login(user)
    return client


def settings_form(*, is_on):
    form_class = modelform_factory(SiteSettings, SiteSettingsForm, fields=[])
    return form_class({"requires_page_approval": is_on}, instance=SiteSettings.for_site(Site.objects.get()))


@pytest.fixture
def author():
    return editor("author", is_superuser=True)


@pytest.fixture
def reviewer():
    return editor("reviewer")


@pytest.fixture
def page(author, reviewer):
    settings_form(is_on=True).save()
    return HomePage.objects.get().add_child(instance=StandardPage(title="News", slug="news", live=False))


def edit(client, page, action, title="News"):
    data = {"title": title, "slug": "news", "body-count": 0, f"action-{action}": "1"}
    response = client.post(reverse("wagtailadmin_pages:edit", args=[page.pk]), data, follow=True)
    page.refresh_from_db()
    return response


def review(client, page, action="approve"):
    state = page.current_workflow_task_state
    client.post(reverse("wagtailadmin_pages:workflow_action", args=[page.pk, action, state.pk]))
    page.refresh_from_db()


def test_only_someone_else_approves_and_they_cannot_change_the_text(page, author, reviewer):
    edit(author, page, "submit")
    assert [email.to for email in mail.outbox] == [["reviewer@example.org"]]
    review(author, page)
    assert not page.live

    edit(reviewer, page, "save", title="Rewritten")
    review(reviewer, page)
    assert (page.live, page.title) == (True, "News")


def read_tasks(client):
    response = client.get("/admin/")
    panels = {type(panel) for panel in response.context["panels"]}
    assert panels.isdisjoint({UserObjectsInWorkflowModerationPanel, WorkflowObjectsToModeratePanel})
    home = BeautifulSoup(response.text, "lxml")
    return " ".join(tasks.text for tasks in home.select(".home-tasks"))


def test_a_submitted_page_is_a_task_for_whoever_must_act_next(page, author, reviewer):
    writer = editor("writer")
    edit(writer, page, "save")
    edit(author, page, "submit")
    assert ["Approve a page" in read_tasks(client) for client in (reviewer, author, writer)] == [True, False, False]

    review(reviewer, page, "reject")
    assert "Approve a page" not in read_tasks(reviewer)
    assert ["reviewer’s changes" in read_tasks(client) for client in (reviewer, author)] == [False, True]


def test_writer_cannot_approve_a_page_that_someone_else_submitted(page, author, reviewer):
    editor("third")
    edit(author, page, "save")
    edit(reviewer, page, "submit")
    review(author, page)
    assert not page.live


def test_page_that_every_editor_changed_can_still_be_approved(page, author, reviewer):
    edit(author, page, "submit")
    review(reviewer, page, "reject")
    edit(reviewer, page, "submit")
    review(reviewer, page)
    assert not page.live
    review(author, page)
    assert page.live


def test_superuser_cannot_publish_directly(page, author):
    home = page.get_parent()
    original = StandardPage.objects.live().first()
    live_count = Page.objects.live().count()

    edit(author, page, "publish")
    author.post(reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"], query={"id": page.pk}))
    new = {"title": "New", "slug": "new", "body-count": 0, "action-publish": "1"}
    author.post(reverse("wagtailadmin_pages:add", args=["cms", "standardpage", home.pk]), new)
    for option in ("publish_copies", "alias"):
        copy = {"new_title": "Copy", "new_slug": option, "new_parent_page": home.pk, option: "on"}
        author.post(reverse("wagtailadmin_pages:copy", args=[original.pk]), copy)

    assert Page.objects.filter(slug="new").exists()
    assert Page.objects.live().count() == live_count


@pytest.mark.parametrize("is_rejected", [False, True])
def test_turning_it_off_leaves_drafts_that_can_be_published(page, author, reviewer, is_rejected):
    edit(author, page, "submit")
    if is_rejected:
        review(reviewer, page, "reject")
    settings_form(is_on=False).save()

    page.refresh_from_db()
    assert (page.live, page.current_workflow_state) == (False, None)
    edit(author, page, "publish")
    assert page.live
    settings_form(is_on=True).save()
    assert is_approval_required()


def test_word_import_cannot_publish(page):
    with pytest.raises(CommandError) as raised:
        call_command("import_word", "news.docx", "--parent", "/", "--publish")
    assert raised.value.__cause__.code == "approval_required"


def test_it_needs_two_editors(author):
    assert settings_form(is_on=True).has_error("requires_page_approval", "no_second_editor")


def test_author_is_told_when_the_other_editor_has_left(page, author):
    User.objects.filter(email="reviewer@example.org").update(is_active=False)
    assert NO_APPROVER in edit(author, page, "submit").text


def test_it_does_not_cover_the_parent_of_governed_pages(page):
    assert not StrategiesPage.objects.get().has_workflow


def test_email_leads_only_the_reviewer_to_the_approve_button(page, author, reviewer, settings):
    edit(author, page, "submit")
    url = reverse("wagtailadmin_pages:edit", args=[page.pk])
    assert f"Review the page: {settings.WAGTAILADMIN_BASE_URL}{url}" in mail.outbox[0].body

    state = page.current_workflow_task_state
    for action in ("approve", "reject"):
        action_url = reverse("wagtailadmin_pages:workflow_action", args=[page.pk, action, state.pk])
        assert action_url in reviewer.get(url).text
        assert action_url not in author.get(url).text


def submit(page, **fields):
    user = User.objects.get(email="author@example.org")
    page.refresh_from_db()
    for name, value in fields.items():
        setattr(page, name, value)
    page.save_revision(user=user)
    page.get_workflow().start(page, user)


def therapy_plan(url, cells):
    columns = [{"type": "text", "heading": heading} for heading in ("Action", "Council", "NHS")]
    rows = [{"values": ["Fund speech therapy", *cells]}]
    return [
        {"type": "paragraph", "value": f'<p>Read <a href="{url}">the criteria</a>.</p>'},
        {"type": "table", "value": {"caption": "Who pays", "columns": columns, "rows": rows}},
    ]


@pytest.mark.parametrize(("view", "args"), [("edit", []), ("revisions_compare", ["live", "latest"])])
def test_reviewer_sees_a_changed_link_and_a_moved_cell(page, reviewer, view, args):
    page.body = therapy_plan("https://example.org/2024", ["Yes", ""])
    page.save_revision().publish()
    submit(page, body=therapy_plan("https://example.org/2027", ["", "Yes"]))

    response = reviewer.get(reverse(f"wagtailadmin_pages:{view}", args=[page.pk, *args]))

    link, council, nhs = BeautifulSoup(response.text, "html.parser").select(".comparison li")
    assert "https://example.org/2027" in link.ins.text
    assert "row “Fund speech therapy”, column “Council”" in council.text
    assert "Yes" in nhs.ins.text


def test_comparison_covers_settings_and_inline_rows():
    before = GlossaryPage(title="Words", entries=[GlossaryEntry(term="Review", definition="Held every year")])
    after = GlossaryPage(title="Words", entries=[GlossaryEntry(term="Review", definition="Held every <term>")])
    after.show_in_menus = True

    changes = {each.section: each.after for each in compare_pages(before, after).changed if each.after}

    assert changes == {"Show in menus": "Yes", "Entries": "Review: Held every <term>"}


def test_reviewer_is_told_when_a_scheduled_page_goes_live(page, reviewer):
    go_live_at = timezone.now() + timedelta(days=60)
    submit(page, go_live_at=go_live_at)
    promise = f"will go live on {format_date_time(go_live_at)}"

    screen = reviewer.get(reverse("wagtailadmin_pages:edit", args=[page.pk])).text
    assert promise in screen
    assert "Approve and schedule" in screen

    review(reviewer, page)
    assert promise in reviewer.get(reverse("wagtailadmin_home")).text
    assert not page.live


def test_live_page_can_be_unpublished_while_an_edit_waits(page, author, reviewer):
    page.save_revision().publish()
    submit(page, title="Latest news")
    edit_url = reverse("wagtailadmin_pages:edit", args=[page.pk])
    unpublish_url = reverse("wagtailadmin_pages:unpublish", args=[page.pk])
    assert unpublish_url in author.get(edit_url).text
    assert unpublish_url in reviewer.get(edit_url).text

    author.post(unpublish_url)

    assert Client().get("/news/").status_code == 404
    assert "will make it public again" in reviewer.get(edit_url).text
