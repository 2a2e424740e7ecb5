"""Storage that gives static files hashed names, so that browsers can cache them indefinitely."""

from functools import cached_property

from django.conf import settings
from whitenoise.storage import CompressedManifestStaticFilesStorage


class StaticStorage(CompressedManifestStaticFilesStorage):
    """Also hashes the URLs that site.js imports.

    Django's `support_js_module_import_aggregation` would apply its patterns to Wagtail's minified scripts too.
    """

    patterns = (
        *CompressedManifestStaticFilesStorage.patterns,
        ("cms/site.js", ((r'(?P<matched>from "(?P<url>\./[^"]+)")', 'from "%(url)s"'),)),
    )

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
