from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("localoffer", "0054_session_details"),
    ]

    operations = [
        migrations.AddField(
            model_name="historicalschedule",
            name="is_unsure",
            field=models.BooleanField(default=False, editable=False, verbose_name="times to check"),
        ),
        migrations.AddField(
            model_name="historicalschedule",
            name="time_check",
            field=models.JSONField(blank=True, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="schedule",
            name="is_unsure",
            field=models.BooleanField(default=False, editable=False, verbose_name="times to check"),
        ),
        migrations.AddField(
            model_name="schedule",
            name="time_check",
            field=models.JSONField(blank=True, editable=False, null=True),
        ),
    ]
