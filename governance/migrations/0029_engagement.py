"""Add stakeholder groups, engagements and feedback themes."""

import django.db.models.deletion
import django.db.models.functions.text
import simple_history.models
from django.db import migrations, models

from signpost.database import migration_batches


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0028_board_reports'),
    ]

    operations = [
        migration_batches.CreateTables(state_operations=[
            migrations.CreateModel(
                name='HistoricalStakeholderGroup',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('name', models.CharField(max_length=100)),
                    ('is_active', models.BooleanField(default=True, verbose_name='in use')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                ],
                options={
                    'verbose_name': 'historical stakeholder group',
                    'verbose_name_plural': 'historical stakeholder groups',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='Engagement',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('method', models.CharField(choices=[('workshop', 'Workshop'), ('meeting', 'Meeting'), ('focus_group', 'Focus group'), ('survey', 'Survey'), ('interviews', 'Interviews'), ('drop_in', 'Drop-in session'), ('written', 'Written responses'), ('other', 'Other')], max_length=20)),
                    ('held_on', models.DateField(verbose_name='date')),
                    ('number_reached', models.PositiveIntegerField()),
                    ('summary', models.TextField(blank=True)),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('edition', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='engagements', to='governance.edition')),
                ],
                options={
                    'ordering': ['held_on', 'pk'],
                },
            ),
            migrations.CreateModel(
                name='EngagementGap',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('group_names', models.JSONField()),
                    ('reason', models.TextField()),
                    ('recorded_on', models.DateField()),
                    ('edition', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='engagement_gaps', to='governance.edition')),
                ],
                options={
                    'ordering': ['pk'],
                },
            ),
            migrations.CreateModel(
                name='FeedbackTheme',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('title', models.CharField(max_length=200)),
                    ('you_said', models.TextField()),
                    ('response_type', models.CharField(blank=True, choices=[('did', 'We did'), ('will', 'We will'), ('will_not', 'We will not, because')], max_length=10)),
                    ('response', models.TextField(blank=True)),
                    ('responded_on', models.DateField(blank=True, null=True)),
                    ('section', models.CharField(blank=True, help_text='The heading of the section that changed.', max_length=255)),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('action', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='feedback_themes', to='governance.planaction')),
                    ('edition', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='feedback_themes', to='governance.edition')),
                ],
                options={
                    'ordering': ['pk'],
                },
            ),
            migrations.CreateModel(
                name='HistoricalEngagementGap',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('group_names', models.JSONField()),
                    ('reason', models.TextField()),
                    ('recorded_on', models.DateField()),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('edition', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.edition')),
                ],
                options={
                    'verbose_name': 'historical engagement gap',
                    'verbose_name_plural': 'historical engagement gaps',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='HistoricalFeedbackTheme',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('title', models.CharField(max_length=200)),
                    ('you_said', models.TextField()),
                    ('response_type', models.CharField(blank=True, choices=[('did', 'We did'), ('will', 'We will'), ('will_not', 'We will not, because')], max_length=10)),
                    ('response', models.TextField(blank=True)),
                    ('responded_on', models.DateField(blank=True, null=True)),
                    ('section', models.CharField(blank=True, help_text='The heading of the section that changed.', max_length=255)),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('action', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.planaction')),
                    ('edition', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.edition')),
                ],
                options={
                    'verbose_name': 'historical feedback theme',
                    'verbose_name_plural': 'historical feedback themes',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='HistoricalThemeSource',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('engagement', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.engagement')),
                    ('theme', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.feedbacktheme')),
                ],
                options={
                    'verbose_name': 'historical theme source',
                    'verbose_name_plural': 'historical theme sources',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.CreateModel(
                name='StakeholderGroup',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('name', models.CharField(max_length=100)),
                    ('is_active', models.BooleanField(default=True, verbose_name='in use')),
                ],
                options={
                    'ordering': ['pk'],
                    'constraints': [models.UniqueConstraint(django.db.models.functions.text.Lower('name'), name='unique_stakeholder_group_name')],
                },
            ),
            migrations.CreateModel(
                name='HistoricalEngagement',
                fields=[
                    ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                    ('method', models.CharField(choices=[('workshop', 'Workshop'), ('meeting', 'Meeting'), ('focus_group', 'Focus group'), ('survey', 'Survey'), ('interviews', 'Interviews'), ('drop_in', 'Drop-in session'), ('written', 'Written responses'), ('other', 'Other')], max_length=20)),
                    ('held_on', models.DateField(verbose_name='date')),
                    ('number_reached', models.PositiveIntegerField()),
                    ('summary', models.TextField(blank=True)),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('history_user_id', models.IntegerField(null=True)),
                    ('history_id', models.AutoField(primary_key=True, serialize=False)),
                    ('history_date', models.DateTimeField(db_index=True)),
                    ('history_change_reason', models.CharField(max_length=100, null=True)),
                    ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                    ('edition', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.edition')),
                    ('group', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.stakeholdergroup')),
                ],
                options={
                    'verbose_name': 'historical engagement',
                    'verbose_name_plural': 'historical engagements',
                    'ordering': ('-history_date', '-history_id'),
                    'get_latest_by': ('history_date', 'history_id'),
                },
                bases=(simple_history.models.HistoricalChanges, models.Model),
            ),
            migrations.AddField(
                model_name='engagement',
                name='group',
                field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='engagements', to='governance.stakeholdergroup'),
            ),
            migrations.CreateModel(
                name='ThemeSource',
                fields=[
                    ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                    ('is_removed', models.BooleanField(default=False, verbose_name='removed')),
                    ('engagement', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='theme_sources', to='governance.engagement')),
                    ('theme', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='sources', to='governance.feedbacktheme')),
                ],
                options={
                    'ordering': ['pk'],
                    'constraints': [models.UniqueConstraint(fields=('theme', 'engagement'), name='unique_theme_source')],
                },
            ),
        ]),
    ]
