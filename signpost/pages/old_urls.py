"""The rule for when two URLs of an old website are the same. Imports, listings and redirects all use it."""

import re
import unicodedata
from collections.abc import Hashable, Iterable
from typing import NamedTuple, TypeVar
from urllib.parse import parse_qsl, unquote

_SCRIPT_TYPES = "php|aspx?|cfm|jsp|page"
PAGE_SUFFIX = re.compile(rf"\.([sx]?html?|{_SCRIPT_TYPES})$", re.IGNORECASE)
# Web servers show this file for the folder that holds it.
INDEX_FILE = re.compile(rf"/(index|default){PAGE_SUFFIX.pattern}", re.IGNORECASE)
# One of these can also show any other page, chosen by the query string.
INDEX_SCRIPT = re.compile(rf"/(index|default)\.({_SCRIPT_TYPES})$", re.IGNORECASE)
# Java servers add this to the path, so it ends up in bookmarks.
SESSION_ID = re.compile(r";jsessionid=[^/]*", re.IGNORECASE)
_TRACKING_PARAMETER = re.compile(r"utm_\w+|fbclid|gclid|msclkid|mc_[ce]id|_g[al]|phpsessid|jsessionid|cfid|cftoken")
# Django escapes a byte again if it is not UTF-8, so a request for "caf%E9" becomes "caf%25E9".
_DOUBLE_ESCAPE = re.compile(r"%25(?=[89A-F][0-9A-F])")

T = TypeVar("T", bound=Hashable)


class OldUrl(NamedTuple):
    """The parts of a URL that choose a page.

    A channel, such as "localofferchannel=2", is a section of a directory. Beside other parameters, it usually only
    says how the visitor reached the page. On its own, it chooses the section's landing page.
    """

    path: str
    parameters: frozenset[tuple[str, str]]
    channels: frozenset[tuple[str, str]] = frozenset()

    @classmethod
    def parse(cls, relative_url: str) -> "OldUrl":
        path, _, query = relative_url.partition("#")[0].partition("?")
        parameters = set()
        channels = set()
        for name, value in read_query(query):
            if name.endswith("channel"):
                channels.add((name, value.lower()))
            else:
                parameters.add((name, value))
        return cls(get_path_key(path), frozenset(parameters), frozenset(channels))

    @property
    def has_query(self) -> bool:
        return bool(self.parameters or self.channels)

    def answers_for(self, wanted: "OldUrl") -> bool:
        if self.path != wanted.path or not self.parameters <= wanted.parameters:
            return False
        return bool(self.parameters) or self.channels <= wanted.channels or not wanted.has_query


def find_closest(wanted: OldUrl, stored: Iterable[tuple[OldUrl, T]]) -> list[tuple[OldUrl, T]]:
    """Return the stored URLs that match best, each with its destination, or [] if choosing one would be a guess."""
    matches = [(old, destination) for old, destination in stored if old.answers_for(wanted)]
    if not matches:
        return []
    best = max(_rank(old, wanted) for old, _ in matches)
    closest = [(old, destination) for old, destination in matches if _rank(old, wanted) == best]

    is_known_channel = all(old.channels <= wanted.channels for old, _ in closest)
    is_chosen_by_id = wanted.parameters and not wanted.channels
    destinations = {destination for _, destination in closest}
    if is_known_channel or is_chosen_by_id or len(destinations) == 1:
        return closest
    return []


def _rank(old: OldUrl, wanted: OldUrl) -> tuple[int, bool, int]:
    return len(old.parameters), old.channels <= wanted.channels, len(old.channels & wanted.channels)


def read_query(query: str) -> list[tuple[str, str]]:
    """Return sorted parameters, without tracking. Values keep their case, because IDs can differ only in that."""
    pairs = [(name.lower(), value) for name, value in parse_qsl(query, keep_blank_values=True)]
    return sorted(pair for pair in pairs if not _TRACKING_PARAMETER.fullmatch(pair[0]))


def normalise_path(decoded_path: str) -> str:
    """Return a path in lower case, with no session ID, index file or final slash. It is empty for the home page."""
    path = unicodedata.normalize("NFC", decoded_path).lower()
    path = re.sub(r"[/\\]+", "/", SESSION_ID.sub("", path))
    return INDEX_FILE.sub("", path).rstrip("/")


def get_path_key(url: str) -> str:
    """Return the normalised path of a relative URL that someone typed or requested."""
    path = _DOUBLE_ESCAPE.sub("%", url.partition("?")[0])
    return normalise_path(unquote(path).rstrip("/ "))
