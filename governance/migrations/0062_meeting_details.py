from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('governance', '0061_subscribe_to_draft_comments'),
    ]

    operations = [
        migrations.AddField(
            model_name='historicalmeeting',
            name='access_arrangements',
            field=models.TextField(blank=True, help_text='For example, step-free access, a hearing loop or a quiet room. Shown to the public.'),
        ),
        migrations.AddField(
            model_name='historicalmeeting',
            name='join_url',
            field=models.URLField(blank=True, help_text='Sent to members with the agenda. It is published too if the body must meet in public by law and no item is private.', max_length=1000, verbose_name='link to join online'),
        ),
        migrations.AddField(
            model_name='meeting',
            name='access_arrangements',
            field=models.TextField(blank=True, help_text='For example, step-free access, a hearing loop or a quiet room. Shown to the public.'),
        ),
        migrations.AddField(
            model_name='meeting',
            name='join_url',
            field=models.URLField(blank=True, help_text='Sent to members with the agenda. It is published too if the body must meet in public by law and no item is private.', max_length=1000, verbose_name='link to join online'),
        ),
    ]
