"""The routes that hold a secret, found from the URLconf so that a new one cannot be forgotten."""

import re

from django.contrib.admindocs.views import simplify_regex
from django.urls import URLResolver, get_resolver

# allauth calls its tokens "key". A key with a converter is a public ID.
SECRET = re.compile(r"<(\w+:)?token>|<signed:\w+>|<key>")


def iter_routes(resolver, prefix=""):
    for entry in resolver.url_patterns:
        route = prefix + simplify_regex(str(entry.pattern)).removeprefix("/")
        if isinstance(entry, URLResolver):
            yield from iter_routes(entry, route)
        else:
            yield route


def list_token_paths(token):
    routes = [route for route in iter_routes(get_resolver()) if SECRET.search(route)]
    assert routes
    return [
        "/" + re.sub("<.*?>", "1", SECRET.sub(token, route).replace("<sha256:sha256>", "a1" * 32)) for route in routes
    ]
