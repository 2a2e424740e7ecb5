"""Let a price hold any words. `set_up` then moves prices out of `fees`: see `cms/repairs/prices.py`."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("localoffer", "0065_change_requests_from_review_emails"),
    ]

    operations = [
        migrations.AddField(
            model_name="costoption",
            name="stated_as",
            field=models.TextField(blank=True, editable=False, verbose_name="price as written"),
        ),
        migrations.AddField(
            model_name="historicalcostoption",
            name="stated_as",
            field=models.TextField(blank=True, editable=False, verbose_name="price as written"),
        ),
        migrations.AlterField(
            model_name="costoption",
            name="amount_description",
            field=models.TextField(blank=True, verbose_name="per"),
        ),
        migrations.AlterField(
            model_name="historicalcostoption",
            name="amount_description",
            field=models.TextField(blank=True, verbose_name="per"),
        ),
        migrations.AlterField(
            model_name="historicalservice",
            name="fees",
            field=models.TextField(
                blank=True,
                help_text="For example, bursaries. Put what it costs under Prices.",
                verbose_name="help with costs",
            ),
        ),
        migrations.AlterField(
            model_name="service",
            name="fees",
            field=models.TextField(
                blank=True,
                help_text="For example, bursaries. Put what it costs under Prices.",
                verbose_name="help with costs",
            ),
        ),
    ]
