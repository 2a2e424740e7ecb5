"""The History screens, which include changes that were not made in the admin's forms."""

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse

from localoffer.models import AccessFact, Location, Organization, Service, ServiceAtLocation
from tests.localoffer.imports.support import import_csv
from tests.localoffer.support.council import access_term
from tests.localoffer.support.editors import signed_in


@pytest.fixture(autouse=True)
def imported(db):
    import_csv("Name,Organisation,Venue,Postcode\nDormouse Drama,Vale Trust,Hall,SY8 2PG\n")


def read_rows(client, name, record):
    page = BeautifulSoup(client.get(reverse(name, args=[record.pk])).text, "html.parser")
    return [row.get_text(" ", strip=True) for row in page.select("table.listing tbody tr")]


def test_both_urls_show_a_listings_bulk_change(editor):
    service = Service.objects.get()
    editor.post(f"/admin/bulk/localoffer/service/type/?id={service.pk}", {"kind": "helpline"})

    rows = read_rows(editor, "service:history", service)

    assert len(rows) == 2
    assert rows == read_rows(editor, "service:versions", service)


@pytest.mark.parametrize("model", [Location, Organization, ServiceAtLocation])
def test_an_imported_record_has_a_history_that_needs_permission(editor, model):
    name = f"{model._meta.model_name}:history"
    record = model.objects.get()

    assert "import" in read_rows(editor, name, record)[0].lower()
    assert signed_in("Auditor").get(reverse(name, args=[record.pk])).status_code == 302


def test_a_venues_history_includes_its_accessibility(editor):
    venue = Location.objects.get()
    AccessFact.objects.create(location=venue, point=access_term("hoist"), answer="yes")

    assert "accessibility feature" in " ".join(read_rows(editor, "location:history", venue))
