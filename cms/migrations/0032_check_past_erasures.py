from django.db import migrations
from django.utils import timezone


def ask_for_a_check(apps, schema_editor):
    """Erasures made so far could miss a name, so give the officers a task to search again."""
    entries = apps.get_model("wagtailcore", "ModelLogEntry").objects
    requests = apps.get_model("governance", "ErasureRequest").objects.filter(state="done").exclude(basis="retention")
    if requests.exists() or entries.filter(action__in=["cms.erase_name", "cms.erase_contact"]).exists():
        site = apps.get_model("wagtailcore", "Site").objects.get(is_default_site=True)
        content_type, _ = apps.get_model("contenttypes", "ContentType").objects.get_or_create(
            app_label="wagtailcore", model="site"
        )
        entries.create(
            action="cms.recheck.ask",
            content_type=content_type,
            object_id=str(site.pk),
            label=site.site_name,
            timestamp=timezone.now(),
        )


class Migration(migrations.Migration):
    dependencies = [("cms", "0031_moved_tasks"), ("governance", "0087_erasure_in_progress")]

    operations = [migrations.RunPython(ask_for_a_check, migrations.RunPython.noop)]
