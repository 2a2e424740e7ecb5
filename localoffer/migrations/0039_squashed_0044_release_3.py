"""Apply the operations of release 3's migrations as one batch."""

from django.db import migrations

from signpost.database import migration_batches


class Migration(migrations.Migration):
    replaces = [
        ("localoffer", "0039_topic_illustration"),
        ("localoffer", "0040_guide_services"),
        ("localoffer", "0041_guide_letter"),
        ("localoffer", "0042_age_and_young_people_pages"),
        ("localoffer", "0043_schools"),
        ("localoffer", "0044_provider_proposals"),
    ]

    dependencies = [("localoffer", "0001_squashed_0038_release_2"), ("wagtailimages", "0027_image_description")]

    operations = [migration_batches.squash(replaces)]
