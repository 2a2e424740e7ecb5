"""Static files are collected only when one has changed."""

import os

from django.contrib.staticfiles import finders

from cms.bootstrap import static_files


def test_collect_runs_again_only_after_a_change(settings, tmp_path):
    source, settings.STATIC_ROOT = tmp_path / "source", tmp_path / "static"
    source.mkdir()
    (source / "site.css").write_text("a { color: red }")
    settings.STATICFILES_FINDERS = ["django.contrib.staticfiles.finders.FileSystemFinder"]
    settings.STATICFILES_DIRS = [source]
    finders.get_finder.cache_clear()
    try:
        static_files.collect()
        served = settings.STATIC_ROOT / "site.css"
        served.write_text("as it was collected")
        static_files.collect()
        assert served.read_text() == "as it was collected"

        (source / "site.css").write_text("a { color: blue; }")
        os.utime(source / "site.css", (served.stat().st_mtime + 10,) * 2)
        static_files.collect()
        assert "blue" in served.read_text()
    finally:
        finders.get_finder.cache_clear()
