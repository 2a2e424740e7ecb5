import io

import pytest
from django.core.management import call_command
from wagtail.contrib.redirects.models import Redirect

pytestmark = pytest.mark.everyday


def test_importing_redirects_skips_reserved_urls(db, tmp_path):
    source = tmp_path / "redirects.csv"
    source.write_text("from,to\n/strategies/a/b/,https://example.org/\n/old,https://example.org/\n")

    call_command("import_redirects", src=str(source), stdout=io.StringIO())

    assert [each.old_path for each in Redirect.objects.all()] == ["/old"]
