"""Add findings, judgements, citations and scrutiny details."""

import django.db.models.deletion
import simple_history.models
from django.db import migrations, models

from signpost.database import migration_batches


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0029_engagement'),
    ]

    operations = [
        migration_batches.CreateTables(state_operations=[
            migrations.CreateModel(
                name='HistoricalInspectionCriterion',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('number', models.PositiveSmallIntegerField()),
                    ('title', models.CharField(max_length=255, verbose_name='criterion')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                ],
                options={
                    'verbose_name': 'historical inspection criterion',
                    'verbose_name_plural': 'historical inspection criteria',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='InspectionCriterion',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('number', models.PositiveSmallIntegerField()),
                    ('title', models.CharField(max_length=255, verbose_name='criterion')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                ],
                options={
                    'verbose_name_plural': 'inspection criteria',
                    'ordering': ['number', 'pk'],
                },
            ),
            migrations.CreateModel(
                name='Finding',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('title', models.CharField(max_length=255, verbose_name='finding')),
                    ('detail', models.TextField(blank=True)),
                    ('is_invented', models.BooleanField(default=False, verbose_name='invented example')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('edition', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='findings', to='governance.edition')),
                ],
                options={
                    'ordering': ['pk'],
                },
            ),
            migrations.CreateModel(
                name='FindingIndicator',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('finding', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='indicator_links', to='governance.finding')),
                    ('indicator', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='finding_links', to='governance.indicator')),
                ],
                options={
                    'verbose_name': 'cited indicator',
                    'ordering': ['pk'],
                },
            ),
            migrations.CreateModel(
                name='HistoricalFinding',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('title', models.CharField(max_length=255, verbose_name='finding')),
                    ('detail', models.TextField(blank=True)),
                    ('is_invented', models.BooleanField(default=False, verbose_name='invented example')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('edition', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.edition')),
                ],
                options={
                    'verbose_name': 'historical finding',
                    'verbose_name_plural': 'historical findings',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='HistoricalFindingIndicator',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('finding', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.finding')),
                    ('indicator', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.indicator')),
                ],
                options={
                    'verbose_name': 'historical cited indicator',
                    'verbose_name_plural': 'historical cited indicators',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='HistoricalScrutinyDetail',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('is_question', models.BooleanField(default=False, verbose_name='question')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('meeting_action', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.meetingaction')),
                    ('plan_action', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.planaction')),
                ],
                options={
                    'verbose_name': 'historical scrutiny detail',
                    'verbose_name_plural': 'historical scrutiny details',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='HistoricalJudgement',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('rating', models.CharField(choices=[('strength', 'Strength'), ('developing', 'Developing'), ('improve', 'Area for improvement')], max_length=12, verbose_name='judgement')),
                    ('reasons', models.TextField()),
                    ('is_invented', models.BooleanField(default=False, verbose_name='invented example')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('edition', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.edition')),
                    ('criterion', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.inspectioncriterion')),
                ],
                options={
                    'verbose_name': 'historical judgement',
                    'verbose_name_plural': 'historical judgements',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='Judgement',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('rating', models.CharField(choices=[('strength', 'Strength'), ('developing', 'Developing'), ('improve', 'Area for improvement')], max_length=12, verbose_name='judgement')),
                    ('reasons', models.TextField()),
                    ('is_invented', models.BooleanField(default=False, verbose_name='invented example')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('criterion', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='judgements', to='governance.inspectioncriterion')),
                    ('edition', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='judgements', to='governance.edition')),
                ],
                options={
                    'ordering': ['pk'],
                },
            ),
            migrations.CreateModel(
                name='NationalDocument',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('title', models.CharField(max_length=255)),
                    ('publisher', models.CharField(max_length=200)),
                    ('published_year', models.PositiveSmallIntegerField(verbose_name='year published')),
                    ('source_url', models.URLField(blank=True, max_length=500, verbose_name='link')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('superseded_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='governance.nationaldocument')),
                ],
                options={
                    'ordering': ['-published_year', 'pk'],
                },
            ),
            migrations.CreateModel(
                name='HistoricalNationalDocument',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('title', models.CharField(max_length=255)),
                    ('publisher', models.CharField(max_length=200)),
                    ('published_year', models.PositiveSmallIntegerField(verbose_name='year published')),
                    ('source_url', models.URLField(blank=True, max_length=500, verbose_name='link')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('superseded_by', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.nationaldocument')),
                ],
                options={
                    'verbose_name': 'historical national document',
                    'verbose_name_plural': 'historical national documents',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='HistoricalCitation',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('finding', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.finding')),
                    ('priority', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.priority')),
                    ('judgement', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.judgement')),
                    ('national_document', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.nationaldocument')),
                ],
                options={
                    'verbose_name': 'historical citation',
                    'verbose_name_plural': 'historical citations',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='Citation',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('priority', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='citations', to='governance.priority')),
                    ('finding', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='citations', to='governance.finding')),
                    ('judgement', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='citations', to='governance.judgement')),
                    ('national_document', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='citations', to='governance.nationaldocument')),
                ],
                options={
                    'ordering': ['pk'],
                },
            ),
            migrations.CreateModel(
                name='ScrutinyDetail',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('is_question', models.BooleanField(default=False, verbose_name='question')),
                    ('meeting_action', models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='scrutiny', to='governance.meetingaction')),
                    ('plan_action', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='scrutiny_details', to='governance.planaction')),
                ],
                options={
                    'abstract': False,
                },
            ),
            migrations.AddConstraint(
                model_name='judgement',
                constraint=models.UniqueConstraint(condition=models.Q(('is_removed', False)), fields=('edition', 'criterion'), name='one_judgement_per_criterion'),
            ),
            migrations.AddConstraint(
                model_name='citation',
                constraint=models.CheckConstraint(condition=models.Q(models.Q(('finding__isnull', False), ('judgement', None), ('national_document', None)), models.Q(('finding', None), ('judgement__isnull', False), ('national_document', None)), models.Q(('finding', None), ('judgement', None), ('national_document__isnull', False)), _connector='OR'), name='citation_has_one_source'),
            ),
        ]),
    ]
