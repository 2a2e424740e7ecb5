"""Staff screens use a clerk's words, including where the text is Wagtail's."""

import re

from bs4 import BeautifulSoup
from django.apps import apps
from django.urls import reverse

from cms.models import HomePage
from tests.factories import governance as making

JARGON = re.compile(r"\b(?:inspect|inspecting|slug|approval round|override)\b", re.IGNORECASE)


def test_wagtails_screens_are_reworded(admin_client):
    home = HomePage.objects.get()
    urls = [
        reverse("wagtailadmin_pages:edit", args=[home.pk]),
        reverse("governance_bodies_modeladmin_index"),
        reverse("governance_bodies_modeladmin_inspect", args=[making.board().body.pk]),
    ]

    for url in urls:
        response = admin_client.get(url)
        assert response.status_code == 200
        assert JARGON.findall(BeautifulSoup(response.text, "lxml").get_text(" ")) == []


def test_the_audit_trail_names_records_and_fields_without_jargon():
    names = []
    for model in apps.get_app_config("governance").get_models():
        names += [str(each.verbose_name) for each in (model._meta, *model._meta.fields)]

    assert [name for name in names if JARGON.search(name)] == []
