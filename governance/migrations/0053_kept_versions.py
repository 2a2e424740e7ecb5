from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0052_safeguarding_labels'),
    ]

    operations = [
        migrations.AddField(
            model_name='erasurerequest',
            name='left',
            field=models.JSONField(blank=True, default=list, editable=False, verbose_name='records left unchanged'),
        ),
        migrations.AddField(
            model_name='historicalerasurerequest',
            name='left',
            field=models.JSONField(blank=True, default=list, editable=False, verbose_name='records left unchanged'),
        ),
        migrations.AddField(
            model_name='historicalwithholding',
            name='kept_version',
            field=models.CharField(blank=True, max_length=100, verbose_name='version left public'),
        ),
        migrations.AddField(
            model_name='withholding',
            name='kept_version',
            field=models.CharField(blank=True, max_length=100, verbose_name='version left public'),
        ),
    ]
