from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('localoffer', '0057_undated_sessions_to_check'),
    ]

    operations = [
        migrations.AddField(
            model_name='historicalservice',
            name='is_place_to_go',
            field=models.BooleanField(blank=True, default=None, help_text='For somewhere that a family can visit, such as a park, soft play, pool or museum. Imports never change your answer. If it is not shown there, an activity’s opening hours appear in What’s on.', null=True, verbose_name='show in Places to go'),
        ),
        migrations.AddField(
            model_name='service',
            name='is_place_to_go',
            field=models.BooleanField(blank=True, default=None, help_text='For somewhere that a family can visit, such as a park, soft play, pool or museum. Imports never change your answer. If it is not shown there, an activity’s opening hours appear in What’s on.', null=True, verbose_name='show in Places to go'),
        ),
    ]
