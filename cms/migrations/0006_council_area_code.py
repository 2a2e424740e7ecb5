"""Add the ONS code of the council, which indicators use."""

import django.core.validators
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('cms', '0005_site_launch'),
    ]

    operations = [
        migrations.AddField(
            model_name='sitesettings',
            name='council_area_code',
            field=models.CharField(blank=True, help_text='The ONS code, for example E08000026. Indicators show this area beside its region and England.', max_length=9, validators=[django.core.validators.RegexValidator('^E[0-9]{8}$', 'Enter a capital E and 8 digits, like E08000026.')], verbose_name='area code of the council'),
        ),
    ]
