"""Apply these release 4 migrations as one batch."""

from django.db import migrations

from signpost.database import migration_batches


class Migration(migrations.Migration):
    replaces = [
        ("cms", "0018_page_approval"),
        ("cms", "0019_starter_record"),
        ("cms", "0020_legal_pages_and_alert_banners"),
        ("cms", "0021_site_import"),
        ("cms", "0022_site_import_folder_url"),
    ]

    dependencies = [
        ("auth", "0012_alter_user_first_name_max_length"),
        ("cms", "0017_home_start_page"),
        ("localoffer", "0048_moved_bank_holidays"),
        ("wagtailcore", "0098_apitoken"),
        ("wagtaildocs", "0014_alter_document_file_size"),
        ("wagtailimages", "0027_image_description"),
    ]

    operations = [migration_batches.squash(replaces)]
