"""The number of a person was not known again in a listing's words where something stood beside it, such as an extension or
another number. Search and whoever reads our feed hold these words, and have to take them in anew."""

import re

from django.db import migrations
from django.db.models.functions import Coalesce

# Frozen copies of application helpers, so that later changes to them cannot alter this migration.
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
