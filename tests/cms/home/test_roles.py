"""Each role's Help, buttons and groups of tasks."""

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group

from cms.accounts.groups import ROLES
from cms.home import manual, roles
from cms.models import User
from signpost.home import tasks
from signpost.resources import manual_directory


def create_user(*role_names):
    user = User.objects.create_user(email="pat@example.org")
    user.groups.set(Group.objects.filter(name__in=role_names))
    return user


@pytest.mark.everyday
@pytest.mark.parametrize("role", [role.name for role in ROLES])
def test_every_role_has_a_guide(role):
    name, _, anchor = roles.GUIDES[role].partition("#")

    page = manual.read_page(manual_directory() / name)

    assert anchor in {"", *dict(page.sections)}


@pytest.mark.everyday
def test_help_opens_the_roles_guide_with_its_pictures(db, client):
    assert "/login/" in client.get("/admin/help/index.md").url
    client.force_login(create_user("Governance officer"))

    response = client.get("/admin/help/", follow=True)

    assert response.request["PATH_INFO"] == "/admin/help/guides/clerks.md"
    assert '"/admin/help/"' in response.text
    picture = BeautifulSoup(response.text, "lxml").select_one(".manual img")["src"]
    assert client.get(picture.replace("..", "/admin/help"))["Content-Type"] == "image/png"
    assert client.get("/admin/help/../README.md").status_code == 404


def test_an_editors_buttons_lead_with_listings_guides_and_news(db):
    labels = [shortcut.label for shortcut in roles.get_shortcuts(create_user("Editor"))]

    assert labels == ["Add a listing", "Find a listing", "Edit a guide", "Add news", "Start a draft"]


def test_buttons_come_from_each_role_and_skip_a_job_that_needs_a_post(db):
    shortcuts = roles.get_shortcuts(create_user("Editor", "Governance officer"))

    assert [each.label for each in shortcuts] == [
        "Add a listing",
        "View meetings",
        "Find a listing",
        "Open the tracker",
        "Edit a guide",
    ]


@pytest.mark.everyday
def test_urgent_tasks_come_first_and_housekeeping_is_folded():
    rows = [tasks.TaskRow(tasks.Group.HOUSEKEEPING, f"Tidy {number}", "", "", "") for number in range(tasks.SHORT_LIST)]
    rows.append(tasks.TaskRow(tasks.Group.URGENT, "Read", "", "", ""))

    groups = tasks.TasksPanel(rows).get_context_data(None)["groups"]

    assert [(each["label"], each["is_collapsed"]) for each in groups] == [("Urgent", False), ("Housekeeping", True)]
