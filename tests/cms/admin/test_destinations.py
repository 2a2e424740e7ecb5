"""The admin offers few destinations, and only those that the council has a use for."""

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse

from cms.admin import role_menus
from cms.models import StrategyPage
from tests.cms.admin.support import read_links, sign_in

NAVIGATION = {"Reports", "Settings", "More", "Help"}

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("home")]


@pytest.mark.parametrize(
    ("role", "limit"), [("Superuser", 75), ("Editor", 42), ("Lead officer", 30), ("Governance officer", 30)]
)
def test_a_role_has_few_destinations_even_when_every_register_is_in_use(role, limit, monkeypatch):
    monkeypatch.setattr(role_menus, "_list_empty_registers", tuple)

    destinations = read_links(sign_in(role)).keys() - NAVIGATION

    assert len(destinations) <= limit, sorted(destinations)


@pytest.mark.parametrize("role", ["Monitoring officer", "Data protection officer", "Auditor"])
def test_those_who_oversee_the_rare_registers_see_them_empty(role):
    assert set(map(reverse, role_menus.RARE_REGISTERS)) <= set(read_links(sign_in(role)).values())


@pytest.mark.parametrize("role", ["Lead officer", "Governance officer"])
def test_other_officers_do_not_see_an_empty_rare_register(role):
    assert set(map(reverse, role_menus.RARE_REGISTERS)).isdisjoint(read_links(sign_in(role)).values())


@pytest.mark.parametrize(
    ("parent", "screen"),
    [
        ("imports:index", "source:index"),
        ("imports:index", "words:index"),
        ("imports:index", "check_times:index"),
        ("service:index", "calendars:index"),
        ("webhooks:index", "webhook_messages:index"),
    ],
)
def test_a_screen_with_no_entry_has_a_button_on_the_list_that_it_serves(parent, screen):
    assert f'href="{reverse(screen)}"' in sign_in("Superuser").get(reverse(parent)).text


def test_a_list_says_yes_or_no():
    page = BeautifulSoup(sign_in("Editor").get(reverse("change_rules:index")).content, "lxml")
    cells = {cell.text.strip() for cell in page.select("td")}

    assert {"Yes", "No"} <= cells
    assert cells.isdisjoint({"True", "False"})


def test_a_strategy_has_no_promote_tab():
    assert [tab.heading for tab in StrategyPage.get_edit_handler().children] == ["Content"]
