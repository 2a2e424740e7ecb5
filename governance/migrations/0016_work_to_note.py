import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0001_squashed_0015_opened_to_the_public'),
    ]

    operations = [
        migrations.AddField(
            model_name='historicalworkitem',
            name='decision',
            field=models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.decision'),
        ),
        migrations.AddField(
            model_name='workitem',
            name='decision',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='to_be_noted', to='governance.decision'),
        ),
    ]
