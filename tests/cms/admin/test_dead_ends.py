"""Follow the admin's links as each role. None of them may refuse the person who was shown it."""

import re
from collections import Counter, deque
from urllib.parse import urldefrag, urljoin, urlsplit

import lxml.html
import pytest
from django.test import Client
from django.urls import Resolver404, resolve

from cms.accounts.groups import ROLES
from cms.models import User
from tests.cms.admin.support import read_links, sign_in

pytestmark = pytest.mark.release

# How many records each screen is opened for.
VISITS = 2
# Bulk actions need ticked rows, and a preview's footer links to sign-in. Downloads and the manual are slow to build.
NOT_FOLLOWED = re.compile(r"/bulk/|/account/login/|/help/|^/static/|export=|[./](pdf|docx|xlsx|zip)\b")
# These show their content to everyone, with the reason why there is no form.
READ_ONLY_WHEN_BLOCKED = re.compile(r"/admin/(evidence/editions/\d+|consultations/comments/\d+)/$")
ERROR_MESSAGES = "//*[@class='messages']//li[@class='error'][not(ancestor::template)]"


@pytest.mark.parametrize("role", [role.name for role in ROLES])
def test_every_link_opens_on_the_demo(demonstration, role):
    client = Client()
    client.force_login(User.objects.filter(groups__name=role).earliest("pk"))

    assert list(find_dead_ends(client)) == []


@pytest.mark.django_db
@pytest.mark.parametrize("role", ["Superuser", *(role.name for role in ROLES)])
def test_every_menu_entry_opens_on_a_new_site_for_someone_with_no_post(role):
    assert list(find_dead_ends(sign_in(role), follow_links=False)) == []


def find_dead_ends(client, *, follow_links=True):
    """Yield the page that has the link, its URL and the refusal. Links to public pages are opened, but not read."""
    menu = ["/admin/", *read_links(client).values()]
    queue = deque(("the menu", url) for url in menu)
    seen = set()
    visits = Counter()
    while queue:
        source, url = queue.popleft()
        address = urlsplit(url)
        if address.path in seen or address.scheme or NOT_FOLLOWED.search(url):
            continue
        seen.add(address.path)
        screen = get_screen(address.path)
        visits[screen] += 1
        if visits[screen] > VISITS and url not in menu:
            continue
        response = client.get(url, follow=True)
        content = response.getvalue()  # reading a download closes its file
        is_html = response.get("Content-Type", "").startswith("text/html")
        page = lxml.html.fromstring(content if is_html else "<html>")
        path = response.request["PATH_INFO"]
        if refusal := get_refusal(response, page):
            yield source, url, refusal
        elif follow_links and path.startswith("/admin/"):
            queue.extend((url, urldefrag(urljoin(path, link)).url) for link in page.xpath("//a/@href"))


def get_screen(path):
    """Return the same value for each record's link to one screen. Some URL patterns take the name of a screen."""
    try:
        match = resolve(path)
    except Resolver404:
        return path
    if not path.startswith("/admin/"):
        return match.route
    names = [value for key, value in match.kwargs.items() if key != "pk" and not re.search(r"\d", str(value))]
    return match.route, *names


def get_refusal(response, page):
    if response.status_code != 200:
        return f"returned {response.status_code}"
    path = response.request["PATH_INFO"]
    if response.redirect_chain and path == "/admin/":
        return "went to the home page"
    if response.redirect_chain and (errors := page.xpath(ERROR_MESSAGES)):
        return errors[0].text_content().strip()
    if isinstance(response.context, list) and not READ_ONLY_WHEN_BLOCKED.match(path):
        # The first context is the page's own. Later ones belong to the other actions that it lists.
        return response.context[0].get("blocking_errors")
    return None
