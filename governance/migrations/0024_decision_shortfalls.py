"""Store procedural shortfalls and their reason with a decision. Existing decisions were not checked and stay empty."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("governance", "0023_where_a_name_was_looked_at")]

    operations = [
        migrations.AddField(model_name="decision", name="shortfalls", field=models.JSONField(blank=True, default=list)),
        migrations.AddField(model_name="decision", name="shortfall_reason", field=models.TextField(blank=True)),
    ]
