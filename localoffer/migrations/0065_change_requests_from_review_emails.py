from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0064_yearly_limits")]

    operations = [
        migrations.AddField(model_name="patch", name="is_from_review_email", field=models.BooleanField(default=False)),
    ]
