"""The number of a person was not known again in a listing's words where something stood beside it, such as an extension or
another number. Search and whoever reads our feed hold these words, and have to take them in anew."""

import re

from django.db import migrations
from django.db.models.functions import Coalesce

from localoffer.lib.phone_numbers import subscribers


def take_in_anew(apps, schema_editor):
    services = apps.get_model("localoffer", "Service").objects
    people = apps.get_model("localoffer", "Contact").objects.filter(is_personal=True, agreed_on=None)
    found = people.annotate(listing=Coalesce("service", "service_at_location__service")).values_list("listing", "phone")
    missed = {listing for listing, phone in found if subscribers(phone) - {re.sub(r"\D", "", phone)[-10:]}}
    # Those of one organisation share its words.
    whose = dict(services.values_list("pk", "organization")) if missed else {}
    shared = {whose[listing] for listing in missed} - {None}
    listings = [key for key, organization in whose.items() if key in missed or organization in shared]
    notes, changed = apps.get_model("search", "Note"), apps.get_model("localoffer", "ChangedListing")
    notes.objects.bulk_create([notes(source="service", document_id=str(key)) for key in listings], batch_size=500)
    changed.objects.bulk_create([changed(service_id=key) for key in listings], batch_size=500)


class Migration(migrations.Migration):

    dependencies = [
        ("localoffer", "0026_imports_in_hand"),
        ("search", "0004_notes_that_each_copy_settles"),
    ]

    operations = [migrations.RunPython(take_in_anew, migrations.RunPython.noop)]
