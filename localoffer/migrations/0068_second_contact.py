from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0067_booking")]

    operations = [
        migrations.AddField(
            model_name="offersettings",
            name="escalation_email",
            field=models.EmailField(
                blank=True,
                help_text=(
                    "Gets an email if the reminders are ignored, and needs no account. Choose a manager who can phone "
                    "the moderators. If this is blank, the administrators get it."
                ),
                max_length=254,
                verbose_name="second contact",
            ),
        ),
    ]
