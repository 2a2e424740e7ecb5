"""Keep the area and demo banner of existing sites. Both used to be fixed in the source code."""

from django.db import migrations

COVENTRY = "E08000026"
NOTICE = (
    "Demonstration, not Coventry City Council. Services, people, meetings, votes, decisions and figures are "
    "invented, except those from the Department for Education or a public paper of 13 March 2025."
)


def keep_existing_area(apps, schema_editor):
    SiteSettings = apps.get_model("cms", "SiteSettings")
    SiteSettings.objects.filter(demonstration=True).update(demonstration_notice=NOTICE)
    if not apps.get_model("search", "Postcode").objects.filter(council=COVENTRY).exists():
        return
    apps.get_model("search", "CouncilArea").objects.create(
        codes=[COVENTRY], postcode_letters=["CV"], districts=[f"CV{number}" for number in range(1, 8)]
    )
    for site in apps.get_model("wagtailcore", "Site").objects.filter(is_default_site=True):
        SiteSettings.objects.update_or_create(site=site, defaults={"area_name": "Coventry"})


class Migration(migrations.Migration):
    dependencies = [
        ("cms", "0008_site_branding"),
        ("search", "0007_council_area"),
    ]

    operations = [migrations.RunPython(keep_existing_area, migrations.RunPython.noop)]
