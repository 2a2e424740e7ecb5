"""Read the URL that a listing had on an earlier website."""

import re
from urllib.parse import urlsplit

from signpost.pages.old_urls import OldUrl

MAX_LENGTH = 500
URL_OR_PATH = re.compile(r"(?:(?:https?://)?[\w-]+(?:\.[\w-]+)+(?::\d+)?)?(/(?!/)\S*)", re.IGNORECASE)


def parse_old_url(text: str) -> OldUrl | None:
    """Parse a URL or path. Return None for anything else, and for a home page, which is never redirected."""
    match = URL_OR_PATH.fullmatch(text)
    if match is None or len(text) > MAX_LENGTH or not text.isprintable():
        return None
    if not urlsplit(match[1]).path.rstrip("/"):
        return None
    return OldUrl.parse(match[1])
