"""The admin sidebar stays short for every role."""

import pytest
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.test import Client
from django.utils.text import slugify

from cms.accounts.groups import ROLES
from governance.models import Post
from tests.cms.admin.support import read_links, read_sidebar
from tests.factories import governance as making
from tests.governance.support import officers

MAX_ENTRIES = 9
EVERY_ROLE = ["Superuser", *(role.name for role in ROLES)]

pytestmark = pytest.mark.django_db


def sign_in(*roles):
    email = f"{slugify(roles)}@example.org"
    user = get_user_model().objects.create_user(email=email, is_superuser="Superuser" in roles)
    user.groups.set(Group.objects.filter(name__in=roles))
    client = Client()
    client.force_login(user)
    return client


def list_under(paths, parent):
    parts = [path.rpartition(" > ") for path in paths]
    return [label for above, _, label in parts if above == parent]


def is_refused(client, url):
    response = client.get(url, follow=True)
    if response.status_code != 200 or response.request["PATH_INFO"] == "/admin/":
        return True
    return "governance-blocking-errors" in response.text


@pytest.mark.parametrize("role", EVERY_ROLE)
def test_no_menu_has_more_than_nine_entries_besides_help(role):
    sidebar = read_sidebar(sign_in(role))
    del sidebar["Help"]

    assert [parent for parent in ["", *sidebar] if len(list_under(sidebar, parent)) > MAX_ENTRIES] == []


@pytest.mark.parametrize(("role", "limit"), [("Chair", 10), ("Cabinet Member", 10), ("Editor", 30)])
def test_the_whole_sidebar_is_short(role, limit):
    assert len(read_sidebar(sign_in(role))) <= limit


@pytest.mark.slow
@pytest.mark.parametrize("role", EVERY_ROLE)
def test_no_entry_refuses_its_user(role):
    client = sign_in(role)

    assert [path for path, url in read_links(client).items() if is_refused(client, url)] == []


@pytest.mark.parametrize("post", [Post.MONITORING_OFFICER, Post.DATA_PROTECTION_OFFICER])
def test_a_post_adds_its_entries_to_those_of_the_role(post):
    client = officers.signed_in(making.council_officer(post), role="Chair")
    sidebar = read_sidebar(client)

    for label in ("Subject access search", "Retention and disposal"):
        assert not is_refused(client, sidebar[f"Information governance > {label}"])


@pytest.mark.parametrize("role", ["Chair", "Governance officer", "Data protection officer"])
def test_a_custom_group_gets_in_its_sidebar_what_a_role_finds_under_more(role):
    Group.objects.create(name="Ours")
    full = read_links(sign_in(role, "Ours"))
    short = read_links(sign_in(role))
    del short["More"]

    assert {path.removeprefix("More > "): url for path, url in short.items()} == full


@pytest.mark.parametrize("other", ["Editor", "Moderator", "Data protection officer"])
def test_someone_with_two_roles_gets_both_sidebars(other):
    separate = read_sidebar(sign_in("Chair")) | read_sidebar(sign_in(other))

    assert read_sidebar(sign_in("Chair", other)) == separate


def test_scrutiny_is_under_governance():
    assert "Governance > Scrutiny" in read_sidebar(sign_in("Cabinet Member"))


def test_an_editor_finds_imports_in_the_sidebar_and_rare_screens_under_settings():
    links = read_links(sign_in("Editor"))

    assert list_under(links, "Media") == ["Images", "Documents"]
    assert list_under(links, "Local Offer") == ["Listings", "Guides", "Imports", "Crisis contacts"]
    assert "Local Offer > Comments and alerts > Alert banners" in links
    assert list_under(links, "Settings > Import settings") == ["Sources", "Import mappings", "Check times and access"]
    assert list_under(links, "Settings > Search") == [
        "Synonyms",
        "Publish synonyms",
        "Test queries",
        "Promoted results",
    ]
    assert list_under(links, "Settings > Data sharing") == []
    assert len(list_under(links, "Settings > Directory settings")) == 7
    assert len(list_under(links, "Settings > Local Offer settings")) == 5
    assert "Settings > Local Offer settings > Import old website" in links
    assert len(list_under(links, "Settings > Footer and legal pages")) == 3


def test_submenus_show_only_what_the_role_can_open():
    sidebar = read_sidebar(sign_in("Moderator"))

    assert list_under(sidebar, "Local Offer") == ["Listings", "Comments and alerts", "Providers"]
    assert list_under(sidebar, "Local Offer > Comments and alerts") == ["Safeguarding alerts", "Comments"]
    assert "Media" not in sidebar
