"""Build the corrected text from an edition's draft."""

from difflib import SequenceMatcher

from governance.documents import draft_diff
from governance.models import Pin


def preview_correction(current: Pin) -> Pin | None:
    """Return the draft as an unsaved snapshot with the figures of `current`, or None if it has not been edited."""
    draft = draft_diff.preview_snapshot(current.edition)
    if draft is None or draft_diff.is_same_text(current, draft):
        return None
    if current.revision:
        unedited = str(current.revision.as_object().as_submitted(current).readable_html())
        draft.html = _restore_figures(approved=current.html, unedited=unedited, edited=draft.html)
    if draft_diff.is_same_text(current, draft):
        return None
    return draft


def _restore_figures(*, approved: str, unedited: str, edited: str) -> str:
    """Undo the changes that come only from rendering live blocks today, so that a correction refreshes no figure.

    Lines that the officer edited, and links to replaced files, stay as they are in the draft.
    """
    approved_lines = approved.split("\n")
    unedited_lines = unedited.split("\n")
    lines = edited.split("\n")
    untouched = SequenceMatcher(a=unedited_lines, b=lines, autojunk=False).get_matching_blocks()
    refreshed = SequenceMatcher(a=unedited_lines, b=approved_lines, autojunk=False).get_opcodes()
    for tag, start, end, approved_start, approved_end in reversed(refreshed):
        original = approved_lines[approved_start:approved_end]
        if tag == "equal" or any('href="#file-' in line for line in original):
            continue
        for block in untouched:
            if block.a <= start and end <= block.a + block.size:
                offset = block.b - block.a
                lines[start + offset : end + offset] = original
                break
    return "\n".join(lines)
