"""Add a body's former names."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("governance", "0017_who_answers_for_a_body")]

    operations = [
        migrations.AddField(
            model_name=name,
            name="former_names",
            field=models.JSONField(blank=True, default=list, editable=False),
        )
        for name in ("body", "historicalbody")
    ]
