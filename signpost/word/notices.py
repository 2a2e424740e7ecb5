"""Collect the sentences that tell a user what an import left out or changed."""

from django.utils.text import Truncator

from signpost.errors import ErrorDetail

MAX_EXAMPLES = 5

MESSAGES = {
    "tracked_changes": "Tracked changes were accepted: insertions are kept and deletions are left out",
    "comments": "Comments were left out",
    "hidden_text": "Hidden text was left out",
    "blacked_out": "Hidden text that was blacked out was left out, and is marked [redacted]",
    "invisible_text": "Hidden text in the same colour as its background was left out",
    "covered_text": "Paragraphs that a shape covered, wholly or partly, were left out and are marked [redacted]. "
    "A shape’s position is estimated, so check the text around it, or delete the shape and the words under it in Word",
    "covered_picture": "Pictures that a shape covered, wholly or partly, were left out. "
    "To keep one, replace it in Word with a screenshot that includes the shape",
    "headers": "Headers, footers and any watermark were left out",
    "status": "Text in the Document Status style was left out",
    "contents": "Word’s table of contents was left out, because the site makes its own",
    "chart": "Charts were left out. To keep one, cut it in Word and paste it back as a picture (PNG)",
    "diagram": "SmartArt diagrams lost their layout, and only their text is kept",
    "shape": "Shapes, lines and arrows were left out",
    "equation": "Equations were left out. To keep one, type it as ordinary text",
    "file": "Embedded files, such as spreadsheets, were left out",
    "picture": "Pictures that are linked, damaged, too large or in a format such as EMF were left out. "
    "To keep one, insert it in Word as a PNG or JPEG",
    "text_box": "Text boxes are shown as callouts, after the paragraph that they were attached to",
    "notes": "Footnotes and endnotes are numbered in order and listed at the end",
    "number": "Some automatic numbers could not be read. Check them against Word",
    "long_heading": "Paragraphs of text that had a heading style are shown as ordinary text",
    "deep_heading": "Headings below the third level are shown at the third level",
    "link": "Links to a place in the document, or to a file on a computer, are shown as ordinary text",
    "status_colour": "Colours that tables used in place of words are written as words, such as Red",
    "table_colour": "Red, amber or green shading behind words was removed from tables. "
    "If it shows a status, say that in words",
    "picture_bullet": "Bullets that are pictures are shown as plain bullets. "
    "If they were ticks or crosses, say that in words",
    "crossed_out": "Crossed-out words are kept, and can still be read. To remove them, delete them in Word",
    "colour": "Colours, highlighting and underlining were removed. If a colour has a meaning, say it in words",
    "symbol": "Some symbols could not be read and were left out",
    "unknown": "Some content of an unknown kind was left out. Check the text against Word",
    "nested_table": "Tables inside other tables are shown as one line for each row",
    "moved_picture": "Pictures inside tables or lists were moved to just after them",
    "easy_read_bold": "Easy Read sentences lost their bold type",
    "heading_link": "Links in main headings were removed",
    "cover": "The cover’s picture and logos are not read from Word. To change them, use the page editor",
    "card_link": "Links in priorities and key figures were removed",
    "live_block": "The file has live data, documents or videos. Any that do not match a block in this draft "
    "become ordinary text, which will not update",
}


class Notices:
    def __init__(self, messages: dict[str, str] = MESSAGES) -> None:
        self._messages = messages
        self._examples: dict[str, list[str]] = {}

    def add(self, code: str, example: str = "", *, prefix: str = "") -> None:
        """Record one case. `example` is text that helps to find it in Word."""
        examples = self._examples.setdefault(code, [])
        if example.strip():
            examples.append(f"{prefix}“{Truncator(example.strip('“”')).words(8, truncate='…')}”")

    def as_list(self) -> list[str]:
        return [ErrorDetail(self._describe(code), code=code) for code in self._messages if code in self._examples]

    def _describe(self, code: str) -> str:
        examples = list(dict.fromkeys(self._examples[code]))
        if len(examples) > MAX_EXAMPLES:
            examples[MAX_EXAMPLES:] = [f"and {len(examples) - MAX_EXAMPLES} more"]
        what, stop, advice = self._messages[code].partition(". ")
        where = f" ({'; '.join(examples)})" if examples else ""
        return f"{what}{where}{stop}{advice}."
