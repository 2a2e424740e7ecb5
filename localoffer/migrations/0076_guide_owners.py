import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('localoffer', '0075_session_price_words'),
    ]

    operations = [
        migrations.CreateModel(
            name='GuideCheck',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('post', models.CharField(max_length=200)),
                ('digest', models.CharField(max_length=64)),
                ('is_correct', models.BooleanField()),
                ('note', models.TextField(blank=True)),
                ('local_answers', models.JSONField(blank=True, default=dict)),
                ('answered_on', models.DateField()),
                ('is_accepted', models.BooleanField(default=False)),
                ('settled_on', models.DateField(null=True)),
                ('settled_by', models.IntegerField(null=True)),
            ],
            options={
                'ordering': ['-pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='GuideOwner',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(help_text='Never shown to the public.', max_length=200)),
                ('email', models.EmailField(error_messages={'unique': 'Another owner has this address. Give them the guides instead.'}, max_length=254, unique=True, verbose_name='email address')),
                ('post', models.CharField(help_text='For example, “Principal Educational Psychologist”. Published when they check a guide.', max_length=200)),
            ],
            options={
                'ordering': ['name', 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='GuideOwnership',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('is_asked', models.BooleanField(default=False)),
            ],
            options={
                'default_permissions': (),
            },
        ),
        migrations.RemoveConstraint(
            model_name='reviewrequest',
            name='a_review_asks_one',
        ),
        migrations.AlterField(
            model_name='guidepage',
            name='looked_after_by',
            field=models.CharField(blank=True, help_text='The team that maintains this guide. It is published, so do not enter a person’s name.', max_length=200, verbose_name='team'),
        ),
        migrations.AlterField(
            model_name='reviewsettings',
            name='is_on',
            field=models.BooleanField(default=False, help_text='When this is off, no provider is emailed or added to the call list. Guides’ owners still are.', verbose_name='email providers to confirm their listings'),
        ),
        migrations.AddField(
            model_name='guidecheck',
            name='guide',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='checks', to='localoffer.guidepage'),
        ),
        migrations.AddField(
            model_name='guidecheck',
            name='owner',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='checks', to='localoffer.guideowner'),
        ),
        migrations.AddField(
            model_name='reviewrequest',
            name='owner',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='review_requests', to='localoffer.guideowner'),
        ),
        migrations.AddConstraint(
            model_name='reviewrequest',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('organization__isnull', True), ('owner__isnull', True), ('service__isnull', False)), models.Q(('organization__isnull', False), ('owner__isnull', True), ('service__isnull', True)), models.Q(('organization__isnull', True), ('owner__isnull', False), ('service__isnull', True)), _connector='OR'), name='a_review_asks_one'),
        ),
        migrations.AddConstraint(
            model_name='reviewrequest',
            constraint=models.UniqueConstraint(condition=models.Q(('closed_on__isnull', True)), fields=('owner',), name='owner_asked_once_at_a_time'),
        ),
        migrations.AddField(
            model_name='guideownership',
            name='guide',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='ownership', to='localoffer.guidepage'),
        ),
        migrations.AddField(
            model_name='guideownership',
            name='owner',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='ownerships', to='localoffer.guideowner'),
        ),
    ]
