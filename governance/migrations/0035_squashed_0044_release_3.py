"""Apply the operations of release 3's migrations as one batch."""

from django.db import migrations

from signpost.database import migration_batches


class Migration(migrations.Migration):
    replaces = [
        ("governance", "0035_text_changes"),
        ("governance", "0036_meeting_preparation"),
        ("governance", "0037_circulations"),
        ("governance", "0038_pack_layout"),
        ("governance", "0039_reading_publication"),
        ("governance", "0040_longer_plans"),
        ("governance", "0041_measure_targets"),
        ("governance", "0042_submitted_updates"),
        ("governance", "0043_report_scope_and_paragraphs"),
        ("governance", "0044_action_reference"),
    ]

    dependencies = [("governance", "0034_submission_recommendation")]

    operations = [migration_batches.squash(replaces)]
