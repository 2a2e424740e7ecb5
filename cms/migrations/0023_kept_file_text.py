from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('cms', '0022_site_import_folder_url'),
    ]

    operations = [
        migrations.CreateModel(
            name='KeptFileText',
            fields=[
                ('sha256', models.CharField(max_length=64, primary_key=True, serialize=False)),
                ('text', models.TextField(blank=True)),
            ],
            options={
                'default_permissions': (),
            },
        ),
    ]
