"""Club dates depend on school terms, which editors must confirm and extend in time."""

from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from localoffer.models import Schedule, SchoolTerm, Season
from tests.localoffer.support.editors import dashboard_links, form_of

pytestmark = pytest.mark.usefixtures("council")
SWIMMING = "/local-offer/services/saturday-swimming/"
WARNING = "School dates may differ. Call first"


def warning_shown(client: Client) -> set[bool]:
    """Return whether the warning appears, as a set over the listing page, its calendar and What's on."""
    urls = (SWIMMING, f"{SWIMMING}calendar.ics", "/local-offer/whats-on/")
    return {WARNING in client.get(url).content.decode().replace("\r\n ", "") for url in urls}


def test_warning_is_shown_until_terms_are_confirmed(client: Client, editor: Client) -> None:
    assert warning_shown(client) == {False}
    Schedule.objects.update(season=Season.TERM_TIME)
    SchoolTerm.objects.filter(starts_on__year=2028).update(note="Academies may differ")
    assert warning_shown(client) == {True}
    confirm = dashboard_links(editor)["12 school terms to confirm (used for club dates)"]
    assert "Autumn term 2026, second half" in editor.get(confirm).content.decode()

    editor.post(confirm, form_of(editor, confirm))

    assert warning_shown(client) == {False}
    assert "school term" not in str(dashboard_links(editor))
    assert SchoolTerm.objects.filter(note="Academies may differ").count() == 6


def test_task_appears_before_the_last_term_ends(editor: Client, settings) -> None:
    line = "1 school year to add: the last term ends on 20 December 2028"
    settings.TODAY = date(2028, 8, 21)
    assert line not in dashboard_links(editor)

    settings.TODAY = date(2028, 8, 22)

    assert dashboard_links(editor)[line] == reverse("schoolterm:index")


def test_warning_is_shown_after_the_last_known_term(client: Client, settings) -> None:
    SchoolTerm.objects.confirm()
    Schedule.objects.update(season=Season.TERM_TIME)
    settings.TODAY = date(2029, 1, 8)

    assert warning_shown(client) == {True}
