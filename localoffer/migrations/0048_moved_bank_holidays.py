from datetime import date

from django.db import migrations, models

# The rows that releases 1 to 3 loaded.
LOADED = {
    "New Year’s Day": ("2026-01-01", "2027-01-01"),
    "New Year’s Day (substitute day)": ("2028-01-03",),
    "Good Friday": ("2026-04-03", "2027-03-26", "2028-04-14"),
    "Easter Monday": ("2026-04-06", "2027-03-29", "2028-04-17"),
    "Early May bank holiday": ("2026-05-04", "2027-05-03", "2028-05-01"),
    "Spring bank holiday": ("2026-05-25", "2027-05-31", "2028-05-29"),
    "Summer bank holiday": ("2026-08-31", "2027-08-30", "2028-08-28"),
    "Christmas Day": ("2026-12-25", "2028-12-25"),
    "Christmas Day (substitute day)": ("2027-12-27",),
    "Boxing Day": ("2028-12-26",),
    "Boxing Day (substitute day)": ("2026-12-28", "2027-12-28"),
}


def record_usual_dates(apps, schema_editor):
    """Stop a holiday that an editor moved from also falling on its usual date."""
    holidays = apps.get_model("localoffer", "BankHoliday").objects
    for name, days in LOADED.items():
        for usual in map(date.fromisoformat, days):
            holidays.filter(name=name, on__year=usual.year).exclude(on=usual).update(instead_of=usual)


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0047_section_41")]

    operations = [
        migrations.AddField(
            model_name="bankholiday",
            name="instead_of",
            field=models.DateField(
                blank=True,
                help_text="If a national bank holiday has moved, enter its usual date. Leave blank for an extra day.",
                null=True,
            ),
        ),
        migrations.RunPython(record_usual_dates, migrations.RunPython.noop),
    ]
