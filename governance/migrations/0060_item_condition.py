import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("governance", "0059_item_minutes"),
    ]

    operations = [
        migrations.AddField(
            model_name="agendaitem",
            name="condition",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="governance.condition",
            ),
        ),
        migrations.AddField(
            model_name="historicalagendaitem",
            name="condition",
            field=models.ForeignKey(
                blank=True,
                db_constraint=False,
                null=True,
                on_delete=django.db.models.deletion.DO_NOTHING,
                related_name="+",
                to="governance.condition",
            ),
        ),
    ]
