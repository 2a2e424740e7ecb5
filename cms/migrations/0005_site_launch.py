from django.conf import settings
from django.db import migrations, models


def record_existing_launch(apps, schema_editor):
    """Treat an existing https site as live if its crisis contacts were all confirmed, which it needed to start."""
    alias = schema_editor.connection.alias
    contacts = apps.get_model("search", "CrisisContact").objects.using(alias)
    if settings.IS_HTTPS and contacts.exists() and not contacts.filter(confirmed_on=None).exists():
        apps.get_model("cms", "SiteLaunch").objects.using(alias).create(pk=1)


class Migration(migrations.Migration):
    dependencies = [
        ("cms", "0004_governed_papers_of_the_local_offer"),
        ("search", "0006_forms_that_were_counted"),
    ]

    operations = [
        migrations.CreateModel(
            name="SiteLaunch",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("recorded_at", models.DateTimeField(auto_now_add=True)),
            ],
            options={"default_permissions": ()},
        ),
        migrations.RunPython(record_existing_launch, migrations.RunPython.noop),
    ]
