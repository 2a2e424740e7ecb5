"""Apply these release 4 migrations as one batch."""

from django.db import migrations

from signpost.database import migration_batches


class Migration(migrations.Migration):
    replaces = [
        ("governance", "0046_removed_papers"),
        ("governance", "0047_corrections"),
        ("governance", "0048_scrutiny_responses"),
        ("governance", "0049_decision_queries"),
        ("governance", "0050_exempt_note"),
        ("governance", "0051_consultation_topics"),
        ("governance", "0052_safeguarding_labels"),
    ]

    dependencies = [
        ("governance", "0045_private_links"),
    ]

    operations = [migration_batches.squash(replaces)]
