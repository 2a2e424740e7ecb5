"""Links that were copied from an email."""

import re
from urllib.parse import unquote

from bs4 import Tag

# Outlook's and Teams' Safe Links, which hold the recipient's email address, and Gmail's redirect.
_OUTLOOK = r"[\w.-]{0,60}safelinks\.protection\.(?:outlook\.com|office365\.us)/[\w/-]*"
_TEAMS = r"[\w.-]{1,60}/evergreen-assets/safelinks/[\w/.-]*"
_GMAIL = r"www\.google\.com/url"
_QUERY_WITH_TARGET = r"\?(?:[^\s&]*&){0,20}?(?:url|q)=([^\s&]+)(?:&\S*[\w=])?"
_WRAPPED_LINK = re.compile(rf"https?://(?:{_OUTLOOK}|{_TEAMS}|{_GMAIL}){_QUERY_WITH_TARGET}", re.IGNORECASE)
# A link gains a wrapper each time that it is forwarded.
_MAX_WRAPPERS = 5


def unwrap_links(soup: Tag) -> None:
    """Replace the links that an email system rewrote with their real URLs."""
    for link in soup.find_all("a", href=_WRAPPED_LINK):
        link["href"] = _remove_wrappers(str(link["href"]).replace(" ", "%20"))
    for text in soup.find_all(string=_WRAPPED_LINK):
        text.replace_with(_remove_wrappers(str(text)))


def _remove_wrappers(text: str) -> str:
    for _ in range(_MAX_WRAPPERS):
        text = _WRAPPED_LINK.sub(lambda match: unquote(match[1]), text)
    return text
