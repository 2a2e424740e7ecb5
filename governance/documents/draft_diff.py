"""Compare an edition's draft with the version last submitted."""

import re
from dataclasses import dataclass

from django.db.models import Q
from django.utils.html import strip_tags
from wagtail.models import Page, Revision

from governance.core.ledger.canonical_json import canonical
from governance.documents import snapshot_format, text_diff
from governance.models import Edition, Pin, TextCorrection
from governance.models.hiding.reader import stored_value

_WORD_BREAK = re.compile(r"</?(?:p|br|li|t[dh]|h\d)\b[^>]*>")
# The rich text editor's random ID for a paragraph, as it appears in JSON.
_BLOCK_KEY = re.compile(r' data-block-key=\\"\w*\\"')


@dataclass(frozen=True, slots=True)
class Draft:
    """The last submitted snapshot and the lines changed since. Empty if the user may not read the draft."""

    pin: Pin | None
    is_read: bool = True
    is_same: bool = True
    difference: text_diff.Difference | None = None


def compare(edition: Edition, *, is_read: bool = True) -> Draft:
    """Compare the latest draft with the last submitted snapshot. `is_read` is whether the user may read the draft."""
    counts = Q(correction=None) | Q(correction__state=TextCorrection.State.ACCEPTED)
    pin = edition.pins.filter(counts, ~Pin.WORKING_COPY).order_by("-pinned_at").first()
    if not is_read:
        return Draft(pin, is_read=False)
    if pin is None:
        return Draft(pin)
    draft = preview_snapshot(edition)
    if draft is None or is_same_text(pin, draft):
        return Draft(pin)
    return Draft(pin, is_same=False, difference=text_diff.between(pin, draft))


def preview_snapshot(edition: Edition) -> Pin | None:
    """Return the latest draft as an unsaved snapshot, for comparison only, or None if there is no draft."""
    revision = Revision.objects.filter(pk__in=Page.objects.filter(pk=edition.page_id).values("latest_revision")).first()
    return _preview_revision(edition, revision) if revision else None


def changes_text(edition: Edition, revision: Revision) -> bool:
    """Return whether a revision's text differs from the one before. True if there is none to compare it with."""
    try:
        previous = revision.get_previous()
    except Revision.DoesNotExist:
        return True
    return not is_same_text(_preview_revision(edition, previous), _preview_revision(edition, revision))


def _preview_revision(edition: Edition, revision: Revision) -> Pin:
    page = revision.as_object()
    content = canonical(page.pinned_content()).decode()
    return Pin(edition=edition, title=page.title, content=content, html=str(page.readable_html()))


def matches_draft(pin: Pin) -> bool:
    draft = preview_snapshot(pin.edition)
    return draft is None or is_same_text(pin, draft)


def is_same_text(earlier: Pin, later: Pin) -> bool:
    """Return whether two snapshots differ only in live figures, or in markup that the editor rewrites on saving."""
    has_same_content = snapshot_format.has_same_content(_without_block_keys(earlier), _without_block_keys(later))
    return has_same_content or _get_wording(earlier) == _get_wording(later)


def _without_block_keys(pin: Pin) -> Pin:
    return Pin(schema=pin.schema, content=_BLOCK_KEY.sub("", pin.content))


def _get_wording(pin: Pin) -> tuple[str, list[str], str]:
    """Return the title, words and markup. The editor moves spaces across tags, so they count only between words."""
    html = stored_value(pin, "html")
    return stored_value(pin, "title"), strip_tags(_WORD_BREAK.sub(" ", html)).split(), "".join(html.split())
