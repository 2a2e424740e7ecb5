"""The home page of each demo account."""

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth import get_user_model

from cms.home.roles import SHORTCUTS
from cms.launch.demo.accounts import ACCOUNTS
from tests.admin_titles import repeats_title

pytestmark = pytest.mark.usefixtures("demonstration")


def test_every_task_and_button_opens_without_a_refusal(client):
    problems = []
    for account in ACCOUNTS:
        client.force_login(get_user_model().objects.get(email=account.email))
        home = BeautifulSoup(client.get("/admin/").text, "lxml")
        assert len(home.select(".home-shortcuts a")) == len(SHORTCUTS[account.group]), account.email
        for url in {link["href"] for link in home.select(".home-shortcuts a, .home-tasks a")}:
            if problem := find_problem(client.get(url, follow=True)):
                problems.append((account.email, url, problem))

    assert problems == []


def find_problem(response):
    if response.status_code != 200 or response.request["PATH_INFO"] == "/admin/":
        return "denied"
    if repeats_title(response):
        return "prints its title twice"
    # The first context is the page's own. Later ones belong to the other actions that it lists.
    return response.context and response.context[0].get("blocking_errors")
