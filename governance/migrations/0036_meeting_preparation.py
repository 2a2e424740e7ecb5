"""Add email addresses for people, apologies in advance and standing agenda items."""

import django.db.models.deletion
import simple_history.models
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0035_text_changes'),
    ]

    operations = [
        migrations.AddField(
            model_name='historicalperson',
            name='email',
            field=models.EmailField(blank=True, help_text='For agendas. Leave blank to use their account’s address. Never published.', max_length=254, verbose_name='email address'),
        ),
        migrations.AddField(
            model_name='person',
            name='email',
            field=models.EmailField(blank=True, help_text='For agendas. Leave blank to use their account’s address. Never published.', max_length=254, verbose_name='email address'),
        ),
        migrations.AlterField(
            model_name='agendaitem',
            name='purpose',
            field=models.CharField(choices=[('decide', 'To decide'), ('discuss', 'To discuss'), ('note', 'To note'), ('standing', 'Standing item')], default='decide', max_length=10),
        ),
        migrations.AlterField(
            model_name='historicalagendaitem',
            name='purpose',
            field=models.CharField(choices=[('decide', 'To decide'), ('discuss', 'To discuss'), ('note', 'To note'), ('standing', 'Standing item')], default='decide', max_length=10),
        ),
        migrations.AlterField(
            model_name='historicalworkitem',
            name='purpose',
            field=models.CharField(choices=[('decide', 'To decide'), ('discuss', 'To discuss'), ('note', 'To note'), ('standing', 'Standing item')], default='discuss', max_length=10),
        ),
        migrations.AlterField(
            model_name='workitem',
            name='purpose',
            field=models.CharField(choices=[('decide', 'To decide'), ('discuss', 'To discuss'), ('note', 'To note'), ('standing', 'Standing item')], default='discuss', max_length=10),
        ),
        migrations.CreateModel(
            name='HistoricalApology',
            fields=[
                ('id', models.BigIntegerField(auto_created=True, blank=True, db_index=True, verbose_name='ID')),
                ('is_withdrawn', models.BooleanField(default=False, verbose_name='withdrawn')),
                ('history_user_id', models.IntegerField(null=True)),
                ('history_id', models.AutoField(primary_key=True, serialize=False)),
                ('history_date', models.DateTimeField(db_index=True)),
                ('history_change_reason', models.CharField(max_length=100, null=True)),
                ('history_type', models.CharField(choices=[('+', 'Created'), ('~', 'Changed'), ('-', 'Deleted')], max_length=1)),
                ('meeting', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.meeting')),
                ('membership', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='governance.membership')),
            ],
            options={
                'verbose_name': 'historical apology',
                'verbose_name_plural': 'historical apologies',
                'ordering': ('-history_date', '-history_id'),
                'get_latest_by': ('history_date', 'history_id'),
            },
            bases=(simple_history.models.HistoricalChanges, models.Model),
        ),
        migrations.CreateModel(
            name='Apology',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('is_withdrawn', models.BooleanField(default=False, verbose_name='withdrawn')),
                ('meeting', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='apologies', to='governance.meeting')),
                ('membership', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='apologies', to='governance.membership')),
            ],
            options={
                'verbose_name_plural': 'apologies',
                'constraints': [models.UniqueConstraint(fields=('meeting', 'membership'), name='apology_once')],
            },
        ),
    ]
