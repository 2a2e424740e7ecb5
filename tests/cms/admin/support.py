"""Sign in with a role, and read the admin's menus."""

import json

from bs4 import BeautifulSoup
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.test import Client
from django.utils.text import slugify


def sign_in(*roles):
    email = f"{slugify(roles)}@example.org"
    user = get_user_model().objects.create_user(email=email, is_superuser="Superuser" in roles)
    user.groups.set(Group.objects.filter(name__in=roles))
    client = Client()
    client.force_login(user)
    return client


def walk_entries(entries, parents=()):
    for entry in entries:
        item = entry["_args"][0]
        path = (*parents, item["label"])
        yield " > ".join(path), item.get("url")
        if entry["_type"] == "wagtail.sidebar.SubMenuItem":
            yield from walk_entries(entry["_args"][1], path)


def read_sidebar(client):
    """Return each entry's URL by its path. A submenu's heading has no URL."""
    page = BeautifulSoup(client.get("/admin/more/").content, "lxml")
    modules = json.loads(page.select_one("#wagtail-sidebar-props").string)["modules"]
    [main] = [module for module in modules if module["_type"] == "wagtail.sidebar.MainMenuModule"]
    return dict(walk_entries(main["_args"][0]))


def read_links(client):
    """Return the URLs in the sidebar and on its index pages, by path."""
    links = {path: url for path, url in read_sidebar(client).items() if url}
    for title in links.keys() & {"Reports", "Settings", "More"}:
        page = BeautifulSoup(client.get(links[title]).content, "lxml")
        for link in page.select(".menu-index a"):
            links[f"{title} > {link.find_previous('h2').text} > {link.text}"] = link["href"]
    return links
