"""Before contacts could be personal, an import kept a person's name, number and address as anybody's. They are the
person's own, and nobody's to read until it is written down that the person agreed."""

import re

from django.db import migrations, models
from django.db.models.functions import Coalesce

# Frozen copies of application helpers, so that later changes to them cannot alter this migration.
_TEAM = (
    "academy|admissions|association|bookings|bureau|centre|charity|club|college|committee|council|department|desk|"
    "enquiries|enquiry|foundation|group|helpdesk|helpline|hospital|hotline|hub|network|nhs|nursery|office|partnership|"
    "playgroup|preschool|reception|school|sendiass|service|services|switchboard|team|trust|unit"
)
_ROLE = (
    "admin|administration|administrator|advice|adviser|assistant|children|contact|coordinator|customer|deputy|director|"
    "duty|family|general|head|headteacher|information|lead|leader|main|manager|of|officer|organiser|owner|practice|"
    "provider|receptionist|secretary|senco|senior|sen|send|support|the|worker"
)
_NOBODY = re.compile(rf"(.*\b)?({_TEAM})\W*|(\W*\b({_TEAM}|{_ROLE})\b)*\W*", re.IGNORECASE | re.DOTALL)
_APART = re.compile(r"\s*[,/;()]\s*|\s+[-–—]\s+|\s+(?:at|from)\s+", re.IGNORECASE)


def is_a_person(name: str) -> bool:
    """Whether `name` is to be taken for a person's, or names one beside a team; nobody's is empty."""
    return not all(map(_NOBODY.fullmatch, _APART.split(name)))


_GAP = r"(?:[\s.\-–/)]|\((?=[0-9]+\))){0,4}"


def _figures(first: str, fewest: int, most: int) -> str:
    """A pattern for `first` and so many figures after it."""
    return rf"{first}(?:{_GAP}[0-9]){{{fewest},{most}}}"


_ALONE = r"(?<=[\s.\-–/)][0-9])[\s:.\-–/]*\w"
_WHOLE = re.compile(
    rf"""(?<![0-9])(?:
    (?P<short>0800{_GAP}1111|0845{_GAP}46{_GAP}4[0-9])
    |(?:(?P<code>(?:\+|00){_GAP}44){_GAP}0?|0){_GAP}(?P<home>{_figures("[1-9]", 8, 9)})
    |(?:\+|00){_GAP}(?!44)(?P<abroad>{_figures("[1-9]", 6, 14)})
    |(?P<without_0>{_figures("[1-9]", 9, 9)})
    )(?![0-9]|{_ALONE})""",
    re.VERBOSE,
)


def subscribers(text):
    """Return the digits of each phone number in `text`, without its 0 or +44; all digits if it has no number."""
    numbers = (match["short"] or match["home"] or match["abroad"] or match["without_0"] for match in _WHOLE.finditer(text))
    return frozenset(re.sub(r"[^0-9]", "", number) for number in numbers) or frozenset({re.sub(r"\D", "", text)})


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
        ("localoffer", "0001_squashed_0017_requests_for_paper"),
        ("search", "0004_notes_that_each_copy_settles"),
    ]

    operations = [migrations.RunPython(keep_people_private, migrations.RunPython.noop)]
