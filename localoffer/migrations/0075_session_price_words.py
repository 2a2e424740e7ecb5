from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0074_venue_questions")]

    operations = [
        migrations.AlterField(
            model_name=name,
            name="price_description",
            field=models.TextField(blank=True, verbose_name="price in words"),
        )
        for name in ("historicalschedule", "schedule")
    ]
