from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('localoffer', '0051_claim_due_dates'),
    ]

    operations = [
        migrations.AlterField(
            model_name='guidepage',
            name='kind',
            field=models.CharField(choices=[('guide', 'Guide'), ('apply', 'How to apply'), ('contact', 'Team or person')], default='guide', max_length=10, verbose_name='type'),
        ),
    ]
