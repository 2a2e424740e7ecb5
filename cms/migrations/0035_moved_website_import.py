"""A queued task stores the path of its function, and the old website's importer has moved."""

from django.db import migrations


def rename_tasks(apps, schema_editor):
    tasks = apps.get_model("django_tasks_database", "DBTaskResult").objects.using(schema_editor.connection.alias)
    moved = tasks.filter(task_path="cms.site_import.tasks.continue_import")
    moved.update(task_path="cms.launch.site_import.tasks.continue_import")


class Migration(migrations.Migration):
    dependencies = [("cms", "0034_versions_belong_to_editions")]

    operations = [migrations.RunPython(rename_tasks, migrations.RunPython.noop)]
