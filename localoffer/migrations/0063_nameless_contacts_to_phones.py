"""Turn each listing's contacts that are only a number into phone numbers, with their history and undo logs."""

from collections import defaultdict

from django.db import migrations, models

NAMELESS = models.Q(name="", title="", email="", is_personal=False, agreed_on=None) & ~models.Q(phone="")
HISTORY_FIELDS = ("history_date", "history_change_reason", "history_type", "history_user_id")
PHONE_DEFAULTS = {"extension": "", "type": "", "description": "", "is_from_contact": True}


def move_numbers(apps, schema_editor):
    Contact = apps.get_model("localoffer", "Contact")
    HistoricalContact = apps.get_model("localoffer", "HistoricalContact")
    Phone = apps.get_model("localoffer", "Phone")
    HistoricalPhone = apps.get_model("localoffer", "HistoricalPhone")

    contacts = find_movable(apps)
    history = defaultdict(list)
    for entry in HistoricalContact.objects.filter(NAMELESS).order_by("history_id").values():
        history[entry["id"]].append(entry)

    phone_ids = {}
    for pk, contact in sorted(contacts.items()):
        phone = Phone.objects.create(**as_phone(contact))
        phone_ids[pk] = phone.pk
        HistoricalPhone.objects.bulk_create(
            HistoricalPhone(id=phone.pk, **as_phone(entry), **{name: entry[name] for name in HISTORY_FIELDS})
            for entry in history[pk]
        )
        HistoricalContact.objects.filter(id=pk).delete()
        was_stored, _ = Contact.objects.filter(pk=pk).delete()
        if not was_stored:
            phone.delete()  # It only reserved an ID for the history of a deleted contact.
    if phone_ids:
        convert_undo_logs(apps, phone_ids)


def find_movable(apps):
    """Return the values by ID of the current and deleted contacts that have only ever been a number.

    Those that an open change request or a merge's undo log may refer to are left as they are.
    """
    Contact = apps.get_model("localoffer", "Contact")
    HistoricalContact = apps.get_model("localoffer", "HistoricalContact")
    Service = apps.get_model("localoffer", "Service")
    PatchRow = apps.get_model("localoffer", "PatchRow")

    merged = Service.objects.exclude(merged_into=None)
    listings = Service.objects.filter(merged_into=None).exclude(pk__in=merged.values("merged_into")).values("pk")
    contacts = {}
    for rows in (HistoricalContact.objects.order_by("history_id"), Contact.objects.all()):
        contacts |= {row["id"]: row for row in rows.filter(NAMELESS, service_id__in=listings).values()}
    named = set()
    for model in (HistoricalContact, Contact):
        named.update(model.objects.exclude(NAMELESS).values_list("id", flat=True))
    requested = set(PatchRow.objects.filter(patch__closed_at=None).values_list("key", flat=True))
    return {pk: row for pk, row in contacts.items() if pk not in named and f"contact-{pk}" not in requested}


def as_phone(contact):
    values = {"service_id": contact["service_id"], "oruk_id": contact["oruk_id"], "number": contact["phone"]}
    return values | PHONE_DEFAULTS


def convert_undo_logs(apps, phone_ids):
    PlanRow = apps.get_model("localoffer", "PlanRow")
    changed = {}
    for pk, journal in PlanRow.objects.values_list("pk", "journal").iterator():
        converted = [convert_entry(entry, phone_ids) for entry in journal]
        if converted != journal:
            changed[pk] = converted
    for pk, journal in changed.items():
        PlanRow.objects.filter(pk=pk).update(journal=journal)


def convert_entry(entry, phone_ids):
    match entry:
        case ["made", "contact", pk] if pk in phone_ids:
            return ["made", "phone", phone_ids[pk]]
        case ["changed", "contact", pk, {"phone": number}] if pk in phone_ids:
            return ["changed", "phone", phone_ids[pk], {"number": number}]
        case ["removed", "contact", old] if old["id"] in phone_ids:
            return ["removed", "phone", {"id": phone_ids[old["id"]], **as_phone(old)}]
    return entry


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0062_stored_places_and_drawings")]

    operations = [
        migrations.AddField(
            model_name="historicalphone",
            name="is_from_contact",
            field=models.BooleanField(default=False, editable=False),
        ),
        migrations.AddField(
            model_name="phone",
            name="is_from_contact",
            field=models.BooleanField(default=False, editable=False),
        ),
        migrations.RunPython(move_numbers, migrations.RunPython.noop),
    ]
