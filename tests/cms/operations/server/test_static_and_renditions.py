"""Cached URLs of static files and image renditions never point at an old or missing file."""

import brotli
from django.contrib.staticfiles.finders import find
from wagtail.images.models import Image, Rendition
from wagtail.images.tests.utils import get_test_image_file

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


def test_only_admin_files_get_the_quick_compression(tmp_path):
    storage, qualities = StaticStorage(location=tmp_path), {"cms/site.js": 11, "wagtailadmin/js/core.js": 5}
    for name in qualities:
        with open(find("cms/site.js"), "rb") as file:
            storage.save(name, file)

    written = {compressed for _, compressed in storage.compress_files(set(qualities))}

    assert written == {name + suffix for name in qualities for suffix in (".br", ".gz")}
    for name, quality in qualities.items():
        assert (tmp_path / f"{name}.br").read_bytes() == brotli.compress(
            (tmp_path / name).read_bytes(), quality=quality
        )


def test_rendition_deleted_by_another_process_is_made_again(db, monkeypatch):
    image = Image.objects.create(title="Pool", file=get_test_image_file())
    image.get_rendition("width-10")
    # Another process cannot remove it from this one's cache.
    monkeypatch.setattr(Rendition, "purge_from_cache", lambda self: None)
    Rendition.objects.filter(image=image).delete()

    rendition = Image.objects.get(pk=image.pk).get_rendition("width-10")

    assert Rendition.objects.filter(pk=rendition.pk).exists()
