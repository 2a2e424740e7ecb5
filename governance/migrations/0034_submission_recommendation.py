"""Store the lead officer's recommendation with each submission."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("governance", "0033_officer_wording")]

    operations = [
        migrations.AddField(
            model_name=model,
            name="recommendation",
            field=models.TextField(blank=True, help_text="The lead officer’s recommendation to the board."),
        )
        for model in ("historicalsubmission", "submission")
    ]
