"""Reword the labels of records and fields. No column or stored value changes."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0057_prior_approvals'),
    ]

    operations = [
        migrations.AlterModelOptions(
            name='historicalpassage',
            options={'get_latest_by': ('history_date', 'history_id'), 'ordering': ('-history_date', '-history_id'), 'verbose_name': 'historical submission for approval', 'verbose_name_plural': 'historical submission for approvals'},
        ),
        migrations.AlterModelOptions(
            name='override',
            options={'ordering': ['-at'], 'verbose_name': 'two-role permission'},
        ),
        migrations.AlterModelOptions(
            name='overrideproposal',
            options={'ordering': ['-asked_at'], 'verbose_name': 'two-role permission request'},
        ),
        migrations.AlterModelOptions(
            name='passage',
            options={'ordering': ['edition', 'number'], 'verbose_name': 'submission for approval'},
        ),
        migrations.AlterField(
            model_name='body',
            name='slug',
            field=models.SlugField(max_length=100, unique=True, verbose_name='web address'),
        ),
        migrations.AlterField(
            model_name='document',
            name='slug',
            field=models.SlugField(max_length=100, unique=True, verbose_name='web address'),
        ),
        migrations.AlterField(
            model_name='edition',
            name='slug',
            field=models.SlugField(max_length=100, verbose_name='web address'),
        ),
        migrations.AlterField(
            model_name='historicalbody',
            name='slug',
            field=models.SlugField(max_length=100, verbose_name='web address'),
        ),
        migrations.AlterField(
            model_name='historicaldocument',
            name='slug',
            field=models.SlugField(max_length=100, verbose_name='web address'),
        ),
        migrations.AlterField(
            model_name='historicaledition',
            name='slug',
            field=models.SlugField(max_length=100, verbose_name='web address'),
        ),
        migrations.AlterField(
            model_name='historicalindicator',
            name='slug',
            field=models.SlugField(max_length=80, verbose_name='web address'),
        ),
        migrations.AlterField(
            model_name='historicalsubmission',
            name='passage',
            field=models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.passage', verbose_name='submission for approval'),
        ),
        migrations.AlterField(
            model_name='indicator',
            name='slug',
            field=models.SlugField(max_length=80, unique=True, verbose_name='web address'),
        ),
        migrations.AlterField(
            model_name='submission',
            name='passage',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='submissions', to='governance.passage', verbose_name='submission for approval'),
        ),
    ]
