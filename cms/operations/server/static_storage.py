"""Storage that gives static files hashed names, so that browsers can cache them indefinitely."""

from whitenoise.storage import CompressedManifestStaticFilesStorage


class StaticStorage(CompressedManifestStaticFilesStorage):
    """Also hashes the URLs that site.js imports.

    Django's `support_js_module_import_aggregation` would apply its patterns to Wagtail's minified scripts too.
    """

    patterns = (
        *CompressedManifestStaticFilesStorage.patterns,
        ("cms/site.js", ((r'(?P<matched>from "(?P<url>\./[^"]+)")', 'from "%(url)s"'),)),
    )
