"""Move footnotes and endnotes to a section at the end, since a web page has no foot."""

import re

from signpost.word.elements import (
    Element,
    find,
    find_all,
    get_text,
    is_on,
    make,
    make_paragraph,
    make_text,
    remove_all,
    replace,
    w,
)
from signpost.word.notices import Notices
from signpost.word.numbering import format_number

# The style of the section's heading, which is always at the top level.
NOTES_HEADING = "SignpostNotes"


def append_notes(body: Element, notes: Element, kind: str, notices: Notices) -> None:
    """Append the notes that the body refers to. `kind` is "footnote" or "endnote"."""
    by_id = {note.get(w("id")): note for note in notes}
    references = find_all(body, f".//w:{kind}Reference")
    if not references:
        return
    notices.add("notes")
    heading = f"{kind.capitalize()}s"
    number = _count_listed_notes(body, heading)
    if not number:
        body.append(make_paragraph(heading, make("pStyle", val=NOTES_HEADING)))
    for reference in references:
        note = by_id.get(reference.get(w("id")), make(kind))
        # A note with its own mark, such as an asterisk, has it as ordinary text in both places.
        if is_on(reference.get(w("customMarkFollows"))):
            mark = ""
        else:
            number += 1
            mark = f"[{format_number(number, 'lowerRoman' if kind == 'endnote' else 'decimal') or number}]"
        replace(reference, make_text(mark))
        if (first := find(note, "w:p")) is not None:
            first.insert(len(find_all(first, "w:pPr")), make("r", make_text(f"{mark} ")))
        body.extend(note)
    remove_all(body, f".//w:{kind}Reference")


def _count_listed_notes(body: Element, heading: str) -> int:
    """Count the notes already at the end of a document that was imported before, so that new ones follow them."""
    lines = [get_text(paragraph) for paragraph in find_all(body, "w:p")]
    listed = lines[lines.index(heading) :] if heading in lines else []
    return sum(bool(re.match(r"\[\w+\] ", line)) for line in listed)
