
import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('cms', '0023_kept_file_text'),
        ('localoffer', '0059_promoted_results'),
    ]

    operations = [
        migrations.AddField(
            model_name='oldfile',
            name='file_links',
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name='oldfile',
            name='other_host',
            field=models.TextField(blank=True),
        ),
        migrations.AddField(
            model_name='oldpage',
            name='is_topic_chosen',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='oldpage',
            name='links',
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name='oldpage',
            name='topic',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='localoffer.term'),
        ),
        migrations.AddField(
            model_name='siteimport',
            name='added_urls',
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name='siteimport',
            name='bytes_read',
            field=models.PositiveBigIntegerField(default=0),
        ),
        migrations.AddField(
            model_name='siteimport',
            name='drop_answers',
            field=models.JSONField(default=dict),
        ),
        migrations.AddField(
            model_name='siteimport',
            name='file_hosts',
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name='siteimport',
            name='listed_urls',
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name='siteimport',
            name='non_page_urls',
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name='siteimport',
            name='repeated_text',
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name='siteimport',
            name='seconds_reading',
            field=models.FloatField(default=0),
        ),
        migrations.AddField(
            model_name='siteimport',
            name='wait_seconds',
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddField(
            model_name='standardpage',
            name='is_listed',
            field=models.BooleanField(default=False, help_text='The Guides page will link to this page, or to a parent page that lists it.', verbose_name='list even without a topic'),
        ),
        migrations.AddField(
            model_name='standardpage',
            name='topic',
            field=models.ForeignKey(blank=True, help_text='The topic’s page and the Guides page will link to this page.', limit_choices_to={'merged_into': None, 'vocabulary__code': 'topic'}, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='localoffer.term'),
        ),
    ]
