"""Add private circulations and their reviewers, and record who answers a consultation."""

import django.db.models.deletion
import django.utils.timezone
import secrets
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0036_meeting_preparation'),
    ]

    operations = [
        migrations.AddField(
            model_name='consultation',
            name='asks_agreement',
            field=models.BooleanField(default=False, verbose_name='ask whether people agree with each section'),
        ),
        migrations.AddField(
            model_name='consultation',
            name='is_private',
            field=models.BooleanField(default=False, verbose_name='private circulation'),
        ),
        migrations.AddField(
            model_name='consultationcomment',
            name='respondent',
            field=models.CharField(blank=True, choices=[('parent', 'Parent or carer'), ('young_person', 'Young person'), ('professional', 'Professional'), ('other', 'Other')], max_length=20, verbose_name='answering as'),
        ),
        migrations.AddField(
            model_name='historicalconsultation',
            name='asks_agreement',
            field=models.BooleanField(default=False, verbose_name='ask whether people agree with each section'),
        ),
        migrations.AddField(
            model_name='historicalconsultation',
            name='is_private',
            field=models.BooleanField(default=False, verbose_name='private circulation'),
        ),
        migrations.AlterField(
            model_name='consultationcomment',
            name='status',
            field=models.CharField(choices=[('pending', 'Awaiting moderation'), ('approved', 'Approved for publication'), ('rejected', 'Not for publication'), ('held', 'With the safeguarding team'), ('withdrawn', 'Withdrawn'), ('dealt_with', 'Dealt with')], default='pending', max_length=10),
        ),
        migrations.CreateModel(
            name='ConsultationResponse',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('token', models.CharField(editable=False, max_length=64, unique=True)),
                ('respondent', models.CharField(choices=[('parent', 'Parent or carer'), ('young_person', 'Young person'), ('professional', 'Professional'), ('other', 'Other')], max_length=20, verbose_name='answering as')),
                ('answers', models.JSONField(help_text='Answers by section number.')),
                ('consultation', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='responses', to='governance.consultation')),
            ],
            options={
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Reviewer',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=254)),
                ('email', models.EmailField(blank=True, max_length=254)),
                ('token', models.CharField(default=secrets.token_hex, editable=False, max_length=64, unique=True)),
                ('invited_on', models.DateField(default=django.utils.timezone.localdate)),
                ('revoked_on', models.DateField(blank=True, null=True)),
                ('consultation', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='reviewers', to='governance.consultation')),
            ],
            options={
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.AddField(
            model_name='consultationcomment',
            name='reviewer',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='comments', to='governance.reviewer'),
        ),
    ]
