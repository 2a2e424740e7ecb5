from django.core.management import call_command
from django.db import migrations


def create_cache_table(apps, schema_editor):
    call_command("createcachetable", "signpost_cache", database=schema_editor.connection.alias, verbosity=0)


class Migration(migrations.Migration):
    dependencies = [("cms", "0013_job_run")]

    operations = [
        migrations.RunPython(create_cache_table, migrations.RunPython.noop),
    ]
