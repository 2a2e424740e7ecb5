"""Compress text responses, except those that may hold a secret."""

import re

from django.conf import settings
from django.http import FileResponse, HttpRequest, HttpResponseBase
from django.middleware.gzip import GZipMiddleware

# Office formats also have "xml" in their names, but are compressed already.
TEXT_TYPE = re.compile(r"(text/[\w-]+|[\w/.-]+[/+](json|xml)|application/x-ndjson)(;|$)")


class CompressionMiddleware(GZipMiddleware):
    """Must come before ConditionalGetMiddleware, because Django adds random padding that would change the ETag.

    The compressed size of a page can reveal a secret on it (the BREACH attack). So nothing is compressed for a signed-in
    user, nor are the `never_cache` pages that emailed links open.
    """

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        cache_control = response.get("Cache-Control", "")
        is_never_cached = "private" in cache_control and "no-store" in cache_control
        if is_never_cached or settings.SESSION_COOKIE_NAME in request.COOKIES:
            return response
        # A download keeps its length, so that browsers can show its progress.
        if isinstance(response, FileResponse) or not TEXT_TYPE.match(response.get("Content-Type", "")):
            return response
        return super().process_response(request, response)
