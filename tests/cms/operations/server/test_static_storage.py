"""Cached URLs of static files never point at an old or missing file."""

import brotli
from django.contrib.staticfiles.finders import find

from cms.operations.server.static_storage import StaticStorage


def test_imported_script_has_hashed_url(tmp_path):
    storage, names = StaticStorage(location=tmp_path), ["cms/site.js", "cms/govuk-frontend.min.js"]
    for name in names:
        with open(find(name), "rb") as file:
            storage.save(name, file)

    list(storage.post_process({name: (storage, name) for name in names}))

    script, imported = (tmp_path / storage.stored_name(name) for name in names)
    assert imported.name != "govuk-frontend.min.js"
    assert f'from "./{imported.name}"' in script.read_text()


def test_only_the_public_sites_hashed_files_get_the_best_compression(tmp_path):
    storage = StaticStorage(location=tmp_path)
    storage.hashed_files = {"cms/site.js": "cms/site.123.js"}
    qualities = {"cms/site.123.js": 11, "cms/site.js": 5, "wagtailadmin/js/core.123.js": 5}
    for name in qualities:
        with open(find("cms/site.js"), "rb") as file:
            storage.save(name, file)

    written = {compressed for _, compressed in storage.compress_files(set(qualities))}

    assert written == {name + suffix for name in qualities for suffix in (".br", ".gz")}
    for name, quality in qualities.items():
        assert (tmp_path / f"{name}.br").read_bytes() == brotli.compress(
            (tmp_path / name).read_bytes(), quality=quality
        )
