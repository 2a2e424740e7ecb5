"""Add a field for the executive's answer to a scrutiny recommendation."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("governance", "0020_where_a_name_means_somebody")]

    operations = [
        migrations.AddField(
            model_name=name, name="answer", field=models.TextField(blank=True, help_text="Word for word.")
        )
        for name in ("meetingaction", "historicalmeetingaction")
    ]
