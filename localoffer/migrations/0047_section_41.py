from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('localoffer', '0046_private_links'),
    ]

    operations = [
        migrations.AddField(
            model_name='historicalschool',
            name='is_section_41_approved',
            field=models.BooleanField(blank=True, null=True, verbose_name='section 41 approved'),
        ),
        migrations.AddField(
            model_name='school',
            name='is_section_41_approved',
            field=models.BooleanField(blank=True, null=True, verbose_name='section 41 approved'),
        ),
    ]
