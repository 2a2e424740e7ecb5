import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("governance", "0049_date_corrections")]

    operations = [
        migrations.AlterField(
            model_name="roundfigures",
            name="round",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.PROTECT, related_name="+", to="governance.reportinground"
            ),
        ),
    ]
