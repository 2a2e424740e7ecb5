from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0060_short_break_and_masking_indexes")]

    operations = [
        migrations.AddField(model_name="patch", name="is_from_review_email", field=models.BooleanField(default=False)),
    ]
