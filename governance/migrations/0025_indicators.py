"""Add indicators and their readings."""

import django.db.models.deletion
import simple_history.models
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0024_decision_shortfalls'),
    ]

    operations = [
        migrations.CreateModel(
            name='Indicator',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('slug', models.SlugField(max_length=80, unique=True)),
                ('title', models.CharField(max_length=200)),
                ('definition', models.TextField(blank=True)),
                ('unit', models.CharField(choices=[('count', 'Count'), ('percent', 'Percentage'), ('pounds', 'Pounds (£)'), ('number', 'Other number, such as an average or rate')], default='count', max_length=10)),
                ('source', models.CharField(blank=True, max_length=255)),
                ('source_url', models.URLField(blank=True, max_length=500, verbose_name='link to source')),
                ('caveats', models.TextField(blank=True)),
                ('is_public', models.BooleanField(default=True, verbose_name='show on the public site')),
                ('is_invented', models.BooleanField(default=False, verbose_name='invented example data')),
                ('projection_years', models.PositiveSmallIntegerField(default=0, verbose_name='years to project')),
                ('import_column', models.CharField(blank=True, max_length=200)),
                ('import_filters', models.JSONField(blank=True, default=dict)),
                ('compare_with', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='governance.indicator')),
            ],
            options={
                'ordering': ['title', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='HistoricalIndicator',
            fields=[
                ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                ('slug', models.SlugField(max_length=80)),
                ('title', models.CharField(max_length=200)),
                ('definition', models.TextField(blank=True)),
                ('unit', models.CharField(choices=[('count', 'Count'), ('percent', 'Percentage'), ('pounds', 'Pounds (£)'), ('number', 'Other number, such as an average or rate')], default='count', max_length=10)),
                ('source', models.CharField(blank=True, max_length=255)),
                ('source_url', models.URLField(blank=True, max_length=500, verbose_name='link to source')),
                ('caveats', models.TextField(blank=True)),
                ('is_public', models.BooleanField(default=True, verbose_name='show on the public site')),
                ('is_invented', models.BooleanField(default=False, verbose_name='invented example data')),
                ('projection_years', models.PositiveSmallIntegerField(default=0, verbose_name='years to project')),
                ('import_column', models.CharField(blank=True, max_length=200)),
                ('import_filters', models.JSONField(blank=True, default=dict)),
                ('history_user_id', models.IntegerField(null=True)),
                ('history_id', models.AutoField(primary_key=True, serialize=False)),
                ('history_date', models.DateTimeField(db_index=True)),
                ('history_change_reason', models.CharField(max_length=100, null=True)),
                ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                ('compare_with', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.indicator')),
            ],
            options={
                'verbose_name': 'historical indicator',
                'verbose_name_plural': 'historical indicators',
                'ordering': ('-history_date', '-history_id'),
                'get_latest_by': ('history_date', 'history_id'),
            },
            bases=(simple_history.models.HistoricalChanges, models.Model),
        ),
        migrations.CreateModel(
            name='Reading',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('level', models.CharField(choices=[('national', 'National'), ('regional', 'Regional'), ('local_authority', 'Local authority')], default='local_authority', max_length=20)),
                ('area_code', models.CharField(max_length=20)),
                ('area_name', models.CharField(max_length=200)),
                ('region_code', models.CharField(blank=True, max_length=20)),
                ('period', models.CharField(max_length=50)),
                ('period_start', models.DateField()),
                ('value', models.DecimalField(blank=True, decimal_places=6, max_digits=20, null=True)),
                ('symbol', models.CharField(blank=True, max_length=10)),
                ('release', models.CharField(blank=True, max_length=200)),
                ('release_period_start', models.DateField(blank=True, null=True)),
                ('previous_value', models.DecimalField(blank=True, decimal_places=6, max_digits=20, null=True)),
                ('indicator', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='readings', to='governance.indicator')),
            ],
            options={
                'ordering': ['period_start', 'period', 'area_code'],
                'constraints': [models.UniqueConstraint(fields=('indicator', 'area_code', 'period'), name='one_reading_per_period')],
            },
        ),
    ]
