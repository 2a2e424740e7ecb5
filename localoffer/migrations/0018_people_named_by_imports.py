"""Before contacts could be personal, an import kept a person's name, number and address as anybody's. They are the
person's own, and nobody's to read until it is written down that the person agreed."""

from django.db import migrations, models
from django.db.models.functions import Coalesce

from localoffer.lib.contacts import is_a_person
from localoffer.lib.phone_numbers import subscribers

# Whose a part is: the organisation's whose listing it is of, or that listing's own.
WHOSE = Coalesce(
    "service__organization",
    "service_at_location__service__organization",
    "service",
    "service_at_location__service",
    output_field=models.UUIDField(),
)


def given_by_listings(apps):
    """The numbers and e-mails that listings and their organisations give as their own, each with whose it is."""
    phones = apps.get_model("localoffer", "Phone").objects.annotate(whose=WHOSE).values_list("whose", "number")
    services = apps.get_model("localoffer", "Service").objects.values_list("organization", "id", "email")
    organizations = apps.get_model("localoffer", "Organization").objects.values_list("id", "email")
    return (
        {(whose, number) for whose, written in phones for number in subscribers(written)}
        | {(organization or service, email.casefold()) for organization, service, email in services}
        | {(whose, email.casefold()) for whose, email in organizations}
    )


def keep_people_private(apps, schema_editor):
    contacts = apps.get_model("localoffer", "Contact").objects
    changes = apps.get_model("localoffer", "HistoricalContact").objects
    by_hand = changes.exclude(history_user_id=None).exclude(history_change_reason__startswith="Imported from")
    by_hand |= changes.filter(history_change_reason__startswith="By the provider")
    imported = contacts.filter(is_personal=False).exclude(name="").exclude(pk__in=by_hand.order_by().values("id"))
    imported = imported.annotate(whose=WHOSE).select_related("service_at_location")
    people = [contact for contact in imported if is_a_person(contact.name)]
    listings = {contact.service_id or contact.service_at_location.service_id for contact in people}
    public = given_by_listings(apps) if people else set()
    for contact in people:
        contact.is_personal = True
        # What a listing of theirs gives itself is nobody's own.
        if {(contact.whose, number) for number in subscribers(contact.phone)} <= public:
            contact.phone = ""
        if (contact.whose, contact.email.casefold()) in public:
            contact.email = ""
    contacts.bulk_update(people, ["is_personal", "phone", "email"], batch_size=500)
    # Search and whoever reads our feed hold their words too.
    notes, changed = apps.get_model("search", "Note"), apps.get_model("localoffer", "ChangedListing")
    notes.objects.bulk_create([notes(source="service", document_id=str(key)) for key in listings], batch_size=500)
    changed.objects.bulk_create([changed(service_id=key) for key in listings], batch_size=500)


class Migration(migrations.Migration):

    dependencies = [
        ("localoffer", "0017_requests_for_paper"),
        ("search", "0004_notes_that_each_copy_settles"),
    ]

    operations = [migrations.RunPython(keep_people_private, migrations.RunPython.noop)]
