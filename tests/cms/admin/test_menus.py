"""The admin sidebar stays short for every role."""

import pytest
from django.contrib.auth.models import Group
from django.urls import reverse
from wagtail.admin.menu import SubmenuMenuItem, admin_menu

from cms.accounts.groups import ROLES
from cms.admin.role_menus import RARE_REGISTERS, STATUTORY_OFFICER_ENTRIES
from governance.models import Post
from tests.cms.admin.support import read_links, read_sidebar, sign_in
from tests.factories import governance as making
from tests.governance.support import officers

MAX_ENTRIES = 9
EVERY_ROLE = ["Superuser", *(role.name for role in ROLES)]

pytestmark = pytest.mark.django_db


def list_under(paths, parent):
    parts = [path.rpartition(" > ") for path in paths]
    return [label for above, _, label in parts if above == parent]


def list_registered_urls(request, items):
    """Return the URLs of the entries that the user may see, before they are divided by role."""
    urls = set()
    for item in items:
        if item.name == "help" or not item.is_shown(request):
            continue
        if isinstance(item, SubmenuMenuItem):
            urls |= list_registered_urls(request, item.menu.menu_items_for_request(request))
        else:
            urls.add(item.url)
    return urls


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


@pytest.mark.parametrize(
    ("role", "limit"),
    [("Chair", 8), ("Cabinet Member", 9), ("Editor", 14), ("Lead officer", 14), ("Governance officer", 13)],
)
def test_the_whole_sidebar_is_short(role, limit):
    assert len(read_sidebar(sign_in(role))) <= limit


@pytest.mark.everyday
@pytest.mark.parametrize("post", [Post.MONITORING_OFFICER, Post.DATA_PROTECTION_OFFICER])
def test_a_post_adds_its_entries_to_those_of_the_role(post):
    client = officers.signed_in(making.council_officer(post), role="Chair")
    links = read_links(client)

    assert "Information governance > Subject access search" in links
    for url in map(reverse, STATUTORY_OFFICER_ENTRIES):
        assert url in links.values()
        assert not is_refused(client, url)


@pytest.mark.parametrize("role", EVERY_ROLE)
def test_every_entry_is_in_the_sidebar_or_on_an_index_page(role):
    client = sign_in(role)
    request = client.get("/admin/more/").wsgi_request
    registered = list_registered_urls(request, admin_menu.registered_menu_items)
    conditional = {reverse(name) for name in (*STATUTORY_OFFICER_ENTRIES, *RARE_REGISTERS)}

    assert registered
    assert registered - conditional <= set(read_links(client).values())


@pytest.mark.parametrize("role", EVERY_ROLE)
def test_the_sidebar_has_no_third_level_and_no_submenu_of_one(role):
    sidebar = read_sidebar(sign_in(role))
    submenus = [path for path, url in sidebar.items() if not url]

    assert [path for path in submenus if " > " in path or len(list_under(sidebar, path)) < 2] == []


def test_set_up_comes_first_under_more():
    more = [path for path in read_links(sign_in("Governance officer")) if path.startswith("More > ")]

    assert list_under(more[:4], "More > Set-up") == [
        "Committees and boards",
        "People",
        "Approval routes",
        "Stakeholder groups",
    ]


def test_a_custom_group_gets_the_everyday_entries_of_every_role():
    Group.objects.create(name="Ours")

    assert "Delivery > Indicators" not in read_sidebar(sign_in("Chair"))
    assert "Delivery > Indicators" in read_sidebar(sign_in("Chair", "Ours"))


@pytest.mark.parametrize("other", ["Editor", "Moderator", "Data protection officer"])
def test_someone_with_two_roles_gets_both_sidebars(other):
    separate = read_sidebar(sign_in("Chair")) | read_sidebar(sign_in(other))

    assert set(read_sidebar(sign_in("Chair", other)).values()) == set(separate.values())


def test_scrutiny_is_under_governance():
    assert "Governance > Scrutiny" in read_sidebar(sign_in("Cabinet Member"))


def test_an_editor_finds_imports_in_the_sidebar_and_rare_screens_under_more_or_settings():
    links = read_links(sign_in("Editor"))

    assert {"Local Offer > Imports", "Local Offer > Listing and guide reviews"} <= links.keys()
    assert list_under(links, "More > Pages and media") == ["Images", "Documents"]
    assert "More > Statutory duties > Annual reports" in links
    assert list_under(links, "Settings > General")[:2] == ["Set up your site", "Crisis contacts"]
    assert list_under(links, "Settings > Search") == [
        "Synonyms",
        "Test queries",
        "Promoted results",
    ]
    assert reverse("webhooks:index") not in links.values()
    assert len(list_under(links, "Settings > Directory settings")) == 6
    assert len(list_under(links, "Settings > Local Offer settings")) == 3
    assert "Settings > Local Offer settings > Import old website" in links
    assert len(list_under(links, "Settings > Footer and legal pages")) == 3


def test_submenus_show_only_what_the_role_can_open():
    sidebar = read_sidebar(sign_in("Moderator"))

    assert list_under(sidebar, "") == ["Local Offer", "Held comments", "More", "Help"]
    assert list_under(sidebar, "Local Offer") == ["Safeguarding alerts", "Listings", "Changes to moderate", "Comments"]
