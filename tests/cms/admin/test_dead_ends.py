"""No link on a role's home page or lists leads to a screen that refuses them."""

import re
from urllib.parse import urlsplit

import pytest
from bs4 import BeautifulSoup
from django.utils import timezone

from cms.accounts.groups import ROLES
from governance.bodies.actions import appointments
from governance.models import COUNCIL_WIDE, Post
from localoffer.imports.actions.run import import_services
from localoffer.models import Claim, ImportPlan, Service, Source
from tests.cms.admin.support import read_links
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.django_db

POSTS = {
    "Governance officer": Post.CLERK,
    "Lead officer": Post.LEAD_OFFICER,
    "Chair": Post.CHAIR,
    "Scrutiny officer": Post.SCRUTINY_OFFICER,
    "Responder": Post.RESPONDER,
    "Monitoring officer": Post.MONITORING_OFFICER,
    "Data protection officer": Post.DATA_PROTECTION_OFFICER,
}
# Bulk actions need ticked rows, and the others are downloads or the manual.
NOT_FOLLOWED = re.compile(r"/bulk/|export=|/help/")


@pytest.fixture(scope="module")
def cast(module_db):
    """A board with one draft decided and one being written, and a row in the editors' lists."""
    cast = approval_rounds.boards()
    decided = approval_rounds.draft(cast)
    approval_rounds.submit(cast, decided)
    approval_rounds.decide(cast, decided)
    approval_rounds.draft(cast, slug="2027")
    import_services([a_service()], source="Directory")
    ImportPlan.objects.create(source=Source.objects.get())
    Claim.objects.create(
        service=Service.objects.get(), name="Sam", email="sam@example.org", received_on=timezone.localdate()
    )
    return cast


def sign_in(role, cast):
    """Sign in with the role and its usual post."""
    if role not in POSTS:
        return officers.of_role(role)
    post = POSTS[role]
    person = making.person(f"Another {role}", signs_in=True)
    body = None if post in COUNCIL_WIDE else cast.board
    appointments.appoint(person=person, body=body, post=post, valid_from=making.LONG_AGO, by=making.BY)
    return officers.signed_in(person, role=role)


def is_refusal(response):
    if response.status_code == 302:
        return response.url == "/admin/"
    if response.status_code != 200:
        return True
    # The first context is the page's own. Later ones belong to the other actions that it lists.
    return isinstance(response.context, list) and bool(response.context[0].get("blocking_errors"))


def get_screen(url):
    """Return the same value for each row's link to one screen."""
    return re.sub(r"\d+", "0", urlsplit(url).path)


@pytest.mark.parametrize("role", [role.name for role in ROLES])
def test_no_list_offers_a_link_that_refuses(cast, role):
    client = sign_in(role, cast)
    lists = ["/admin/", *(url for url in read_links(client).values() if url.startswith("/admin/"))]
    opened = set(map(get_screen, lists))

    refused = []
    for list_url in lists:
        response = client.get(list_url)
        if is_refusal(response):
            refused.append(("the menu", list_url))
        for link in BeautifulSoup(response.content, "lxml").select("main a[href^='/admin/']"):
            url = link["href"]
            if get_screen(url) not in opened and not NOT_FOLLOWED.search(url):
                opened.add(get_screen(url))
                if is_refusal(client.get(url)):
                    refused.append((list_url, url))

    assert refused == []
