"""Render an outline as one self-contained HTML file that opens without a network."""

from collections.abc import Sequence
from functools import cache

from django.template.loader import render_to_string

from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline
from signpost.resources import package_path

# A heading, and the text and relative path of each link under it.
LinkGroup = tuple[str, Sequence[tuple[str, str]]]


def render(outline: Outline, letterhead: Letterhead, links: Sequence[LinkGroup] = ()) -> bytes:
    """Return the bytes of the file. `links` are listed after the outline."""
    context = {"outline": outline, "letterhead": letterhead, "links": links, "stylesheet": _stylesheet()}
    return render_to_string("exports/standalone.html", context).encode()


@cache
def _stylesheet() -> str:
    return package_path("signpost.exports", "print.css").read_text()
