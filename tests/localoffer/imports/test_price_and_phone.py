"""An imported price and phone number are each edited in one place, among the essentials."""

from importlib import import_module
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.urls import reverse

from localoffer.imports.actions.run import import_services
from localoffer.imports.formats import csv_table
from localoffer.listings.edits.undo_log import Changed, Created
from localoffer.models import Contact, ImportPlan, Phone, PlanRow, RowKind, Service, Source
from localoffer.oruk.serializers import ServiceSerializer, serialize_parts

pytestmark = pytest.mark.django_db

NUMBER = "01632 960113"


def load(phone=NUMBER, contact=""):
    table = f"ID,Name,Description,Phone,Contact,Cost\n1,Otters,Swimming,{phone},{contact},£3\n"
    import_services(csv_table.rows(BytesIO(table.encode()), source="table", columns={}), source="table")
    return Service.objects.with_parts().get()


def numbers():
    return list(Phone.objects.values_list("number", flat=True))


def test_the_essentials_show_both(editor):
    page = BeautifulSoup(editor.get(reverse("service:edit", args=[load().pk])).text, "html.parser")

    essentials = page.find("input", attrs={"name": "name"}).find_parent("section")
    assert essentials.find(attrs={"name": "cost_options-0-amount"})["value"] == "3.00"
    assert essentials.find(attrs={"name": "phones-0-number"})["value"] == NUMBER
    assert not Contact.objects.exists()


def test_the_api_still_lists_the_number_as_a_contact():
    parts = serialize_parts(load())

    assert parts["contacts"][0]["phones"][0]["number"] == parts["phones"][0]["number"] == NUMBER


def test_a_signpost_feed_gives_one_number():
    service = load()
    published = ServiceSerializer([service]).service(service)
    service.delete()

    import_services([published], source="feed")

    assert list(Phone.objects.values_list("number", "is_from_contact")) == [(NUMBER, True)]


def test_the_source_updates_its_own_number_only():
    Phone.objects.create(service=load(), number="01632 960999")

    load("01632 960114")
    assert numbers() == ["01632 960114", "01632 960999"]


def test_a_number_that_turns_out_to_be_personal_is_withdrawn():
    load("07700 900123")

    load("07700 900123", contact="Jo Smith")

    assert numbers() == []
    assert not Contact.objects.get().is_public


def test_an_edited_number_is_kept_and_offered_again(django_user_model):
    phone = load().phones.get()
    phone.number = "01632 960555"
    phone._history_user = django_user_model.objects.create_user("editor")
    phone.save()
    before = phone.service.sources.get().said["parts.contacts"]

    service = load("01632 960114")

    assert numbers() == ["01632 960555"]
    assert service.sources.get().said["parts.contacts"] == before


def test_the_migration_moves_numbers_with_their_history_and_undo_logs():
    service = Service.objects.create(name="Otters")
    contact = Contact.objects.create(service=service, phone=NUMBER)
    Contact.objects.create(service=service, phone="01632 960222").delete()
    Contact.objects.create(service=service, phone="07700 900123", is_personal=True)
    Contact.objects.create(service=service, phone="01632 960333", name="Office")
    journal = [Created(contact).to_json(), Changed(contact, {"phone": "01632 960000"}).to_json()]
    plan = ImportPlan.objects.create(source=Source.objects.create(name="table"))
    row = PlanRow.objects.create(plan=plan, kind=RowKind.CHANGE, journal=journal)
    migration = import_module("localoffer.migrations.0063_nameless_contacts_to_phones")
    state = MigrationLoader(connection).project_state(("localoffer", "0063_nameless_contacts_to_phones"))

    migration.move_numbers(state.apps, None)

    phone = Phone.objects.get()
    row.refresh_from_db()
    assert (phone.number, phone.oruk_id, phone.history.count()) == (NUMBER, contact.oruk_id, 1)
    assert Phone.history.filter(number="01632 960222").count() == 2
    assert {each.phone for each in Contact.history.all()} == {"07700 900123", "01632 960333"}
    assert Contact.objects.count() == 2
    assert row.journal == [["made", "phone", phone.pk], ["changed", "phone", phone.pk, {"number": "01632 960000"}]]
