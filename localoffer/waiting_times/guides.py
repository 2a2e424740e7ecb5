"""Put the waits of a guide's chosen services in its "How long it takes" section."""

import re

from django.template.loader import render_to_string
from django.utils.html import strip_tags

from localoffer.listings.selectors import has_clinical_name
from localoffer.models import GuidePage
from localoffer.models.services.merge import get_current_listing_id
from localoffer.waiting_times.presenters import Wait, get_waits

SECTION_ANCHOR = "how-long-it-takes"

_SECTION = re.compile(rf'<h2\b[^>]*\bid="{SECTION_ANCHOR}"[^>]*>.*?</h2>(?P<text>.*?)(?=<h2\b|\Z)', re.DOTALL)
# A paragraph that ends with a colon introduces a list.
_END_OF_OPENING = re.compile(r"(?<!:)</p>|</[uo]l>")
_CANNOT_WAIT = re.compile(
    r"\b(?:must|deadlines?|you (?:only )?have|apply|claim|backdated|urgent|crisis|danger|999)\b", re.IGNORECASE
)


def get_guide_waits(guide: GuidePage) -> list[Wait]:
    """Return the waits in the editor's order, with "no wait" only where families would expect one."""
    chosen = dict.fromkeys(get_current_listing_id(link.service_id) for link in guide.key_services.all())
    if not chosen:
        return []
    waits = {wait.service.pk: wait for wait in get_waits(tuple(chosen)) if _is_worth_showing(wait)}
    return [waits[pk] for pk in chosen if pk in waits]


def _is_worth_showing(wait: Wait) -> bool:
    return wait.may_have_wait or has_clinical_name(wait.service) or not wait.availability.has_no_wait


def has_deadline_or_urgent_help(text: str) -> bool:
    return bool(_CANNOT_WAIT.search(text))


def add_local_waits(html: str, guide: GuidePage) -> str:
    """Open the section with the waits, or close it with them if it opens with a deadline or urgent help."""
    section = _SECTION.search(html)
    if section is None:
        return html
    waits = get_guide_waits(guide)
    if not waits:
        return html
    opening = _END_OF_OPENING.split(section["text"], maxsplit=1)[0]
    position = section.start("text")
    if has_deadline_or_urgent_help(strip_tags(opening)):
        position = section.end("text")
    box = render_to_string("localoffer/waiting_times/box.html", {"waits": waits, "level": 3})
    return html[:position] + box + html[position:]
