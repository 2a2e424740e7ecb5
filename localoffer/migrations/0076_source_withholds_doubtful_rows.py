from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0075_session_price_words")]

    # Existing sources get False, so that they carry on publishing what they did.
    operations = [
        migrations.AddField(
            model_name="source",
            name="withholds_doubtful_rows",
            field=models.BooleanField(default=False, editable=False),
        ),
        migrations.AlterField(
            model_name="source",
            name="withholds_doubtful_rows",
            field=models.BooleanField(default=True, editable=False),
        ),
    ]
