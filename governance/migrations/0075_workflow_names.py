import re

from django.db import migrations


def rename_workflows(apps, schema_editor):
    """An approval round finds its workflow by name, so existing ones must take the new form."""
    workflows = apps.get_model("wagtailcore", "Workflow").objects.using(schema_editor.connection.alias)
    for workflow in workflows.all():
        if match := re.fullmatch(r"Edition (\d+), passage (\d+)", workflow.name):
            workflows.filter(pk=workflow.pk).update(name=f"Draft {match[1]}, submission {match[2]}")


class Migration(migrations.Migration):
    dependencies = [
        ("governance", "0074_officers_words"),
        ("wagtailcore", "0094_alter_page_locale"),
    ]

    operations = [migrations.RunPython(rename_workflows, migrations.RunPython.noop)]
