from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("cms", "0021_site_import"),
    ]

    operations = [
        migrations.AddField(
            model_name="siteimport",
            name="folder_url",
            field=models.TextField(blank=True),
        ),
    ]
