"""Read the plain text of the reader's HTML."""

import re
from html import unescape

from bs4 import Tag

_SUPERSCRIPTS = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")


def get_plain_text(tag: Tag) -> str:
    """Return an element's text on one line, for a field that has no formatting."""
    html = re.sub(r"<sup>(\d+)</sup>", lambda match: match[1].translate(_SUPERSCRIPTS), tag.decode_contents())
    html = re.sub(r"<s>(\s*)(.*?)(\s*)</s>", r"\1[crossed out: \2]\3", html)
    html = re.sub(r"<br/>|</(?:p|li|td|th|h\d)>|<[ou]l>", " ", html)
    return " ".join(unescape(re.sub(r"<[^>]*>", "", html)).split())
