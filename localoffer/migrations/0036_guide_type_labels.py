from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('localoffer', '0035_guide_body_stream'),
    ]

    operations = [
        migrations.AlterField(
            model_name='guidepage',
            name='kind',
            field=models.CharField(choices=[('guide', 'Guide'), ('apply', 'Form'), ('contact', 'Team or person')], default='guide', max_length=10, verbose_name='type'),
        ),
    ]
