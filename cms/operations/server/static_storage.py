"""Storage that gives static files hashed names, so that browsers can cache them indefinitely."""

from collections.abc import Iterator
from functools import cached_property
from pathlib import Path

import brotli
from django.conf import settings
from whitenoise.compress import Compressor
from whitenoise.storage import CompressedManifestStaticFilesStorage


class QuickCompressor(Compressor):
    @staticmethod
    def compress_brotli(data: bytes) -> bytes:
        compressed: bytes = brotli.compress(data, quality=5)
        return compressed


class StaticStorage(CompressedManifestStaticFilesStorage):
    """Also hashes the URLs that site.js imports.

    Django's `support_js_module_import_aggregation` would apply its patterns to Wagtail's minified scripts too.
    """

    patterns = (
        *CompressedManifestStaticFilesStorage.patterns,
        ("cms/site.js", ((r'(?P<matched>from "(?P<url>\./[^"]+)")', 'from "%(url)s"'),)),
    )

    def compress_files(self, paths: set[str]) -> Iterator[tuple[str, str]]:
        """Use the best compression, which is slow, only for the hashed copies of the public site's files."""
        admin_paths = {path for path in paths if path.startswith("wagtail")}
        quick_paths = admin_paths | (paths & self.hashed_files.keys())
        yield from super().compress_files(paths - quick_paths)
        compressor = QuickCompressor(quiet=True)
        for path in filter(compressor.should_compress, quick_paths):
            for compressed in compressor.compress(self.path(path)):
                yield path, path + Path(compressed).suffix

    def url(self, name: str | None, force: bool = False) -> str:
        """Return a file's URL. A hashed one is built once, because the manifest is also read only once."""
        if settings.DEBUG or force:
            return super().url(name, force)
        if name not in self._hashed_urls:
            self._hashed_urls[name] = super().url(name)
        return self._hashed_urls[name]

    @cached_property
    def _hashed_urls(self) -> dict[str | None, str]:
        return {}
