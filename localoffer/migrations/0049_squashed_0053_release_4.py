"""Apply these release 4 migrations as one batch."""

from django.db import migrations

from signpost.database import migration_batches


class Migration(migrations.Migration):
    replaces = [
        ("localoffer", "0049_shared_contacts"),
        ("localoffer", "0050_untidy_directories"),
        ("localoffer", "0051_claim_due_dates"),
        ("localoffer", "0052_how_to_apply"),
        ("localoffer", "0053_safeguarding_labels"),
    ]

    dependencies = [
        ("localoffer", "0048_moved_bank_holidays"),
        ("search", "0010_synonym_translations"),
    ]

    operations = [migration_batches.squash(replaces)]
