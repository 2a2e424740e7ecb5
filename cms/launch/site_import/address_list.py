"""Read the addresses that an import starts from."""

import re

from django.core.exceptions import ValidationError
from django.utils.text import Truncator

from cms.launch.site_import.old_urls import clean_title
from cms.launch.site_import.sources.addresses import get_host, get_origin
from cms.launch.site_import.sources.web import clean_url
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError

# Another spreadsheet column or address. A space alone may be part of a page's name.
_SECOND_VALUE = re.compile(r"\t|[\s,;](?:https?://|www\.|/)")
_MAX_ERRORS = 5
_QUOTED_CHARACTERS = 80


def parse_addresses(text: str) -> list[str]:
    """Return the URL on each line, without repeats. Raises ValidationError, naming the bad lines."""
    lines = {number: line.strip() for number, line in enumerate(text.splitlines(), start=1) if line.strip()}
    if not lines:
        raise ValidationError("Enter at least one address.", code="invalid_address")
    if len(lines) > limits.MAX_SITE_PAGES:
        raise ValidationError(f"Enter at most {limits.MAX_SITE_PAGES:,} addresses.", code="too_many_pages")

    urls: list[str] = []
    errors = []
    origin = ""
    for number, line in lines.items():
        try:
            urls.append(_parse_line(line, origin))
        except UnreadableInputError as error:
            quoted = Truncator(clean_title(line)).chars(_QUOTED_CHARACTERS)
            errors.append(f"Check line {number}, “{quoted}”. {error}")
        else:
            origin = get_origin(urls[0])
    if errors:
        raise ValidationError(" ".join(errors[:_MAX_ERRORS]), code="invalid_address")
    return list(dict.fromkeys(urls))


def _parse_line(line: str, origin: str) -> str:
    """`origin` is that of the first address. Later lines may give only a path, as analytics reports do."""
    if _SECOND_VALUE.search(line):
        message = "Put one address on each line, with nothing else."
        raise UnreadableInputError(message, code="invalid_url")
    if line.startswith("/"):
        line = origin + line
    url = clean_url(line)
    if origin and get_host(url) != get_host(origin):
        message = f"It is not on {get_host(origin)}. Start a separate import for each website."
        raise UnreadableInputError(message, code="other_site")
    return url
