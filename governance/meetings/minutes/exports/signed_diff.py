"""Compare signed minutes with the recorded text. Clerks download the draft in Word, amend it and upload the result."""

import re
from collections.abc import Iterable, Iterator

from docx.oxml.ns import qn
from docx.oxml.xmlchemy import BaseOxmlElement

from governance.core.files import storage
from governance.core.files.word_body import read_body
from governance.meetings.minutes import minutes_text
from governance.meetings.minutes.exports.minutes import is_former_checkpoint, is_generated_line, of_version
from governance.meetings.minutes.exports.minutes_record import format_rejection
from governance.models import Minutes
from governance.models.hiding.reader import as_the_public
from signpost.comparison.changes import Change, Paragraph
from signpost.comparison.engine import between_lines
from signpost.exports import to_docx
from signpost.exports.letterhead import Letterhead

# Minutes signed under earlier releases carry these labels, which are not amendments.
_FORMER_LABELS = {
    "When": "Date and time",
    "Where": "Venue",
    "Decided by": "Quorum",
    "The record": "Verification",
    "Checkpoint of the ledger": "Audit trail checkpoint",
}
# Releases 1 and 2 printed the start, arrival and leaving times as "2.30pm" and "12pm". That is no amendment either.
_FORMER_TIME = re.compile(r"(?P<before>, (?:from |until )?)(?P<time>\d\d?\.\d\d[ap]m|12[ap]m)")
_FORMER_TIME_NAMES = {"12pm": "midday", "12am": "midnight"}
# A corrected decision is printed afresh, so it may have been signed under the label that releases 1 to 4 gave it.
_FORMER_REJECTION = re.compile(
    r"(?:Minute (?P<number>.+?)\. )?(?P<kind>Resolution|Discharge of a condition) \(rejected\)"
    r"(?:\. What was proposed)?: (?P<wording>.+)"
)


def can_be_compared(minutes: Minutes) -> bool:
    """Return whether the signed minutes are a Word file. A scan has no text to compare."""
    return minutes.signed is not None and minutes.signed.name.lower().endswith(".docx")


def get_differences(minutes: Minutes, letterhead: Letterhead) -> list[Paragraph]:
    """Return the paragraphs that differ between the printed minutes and the signed ones."""
    assert minutes.signed is not None
    with as_the_public():
        public = Minutes.objects.get(pk=minutes.pk)
        printed = _extract_lines(to_docx.render(of_version(public), letterhead))
    signed = _extract_lines(storage.path(minutes.signed.sha256).read_bytes())
    if any(map(is_former_checkpoint, signed)):
        # The release that printed this copy did not generate these lines, so the chair did not delete them.
        never_printed = set(_list_standing_lines(public)) - set(signed)
        printed = [line for line in printed if line not in never_printed]
    compared = between_lines(_drop_generated(printed), _drop_generated(signed))
    return [comparison for comparison in compared if comparison.change != Change.SAME]


def _list_standing_lines(minutes: Minutes) -> Iterator[str]:
    sections = minutes_text.read_sections(minutes.text)
    for name in minutes_text.STANDING_SECTIONS:
        yield from minutes_text.list_lines(sections.get(name, ""))


def _drop_generated(lines: list[str]) -> list[str]:
    return [line for line in lines if not is_generated_line(line)]


def _extract_lines(docx: bytes) -> list[str]:
    """Return the paragraphs and table rows of a Word file."""
    body = read_body(docx)
    lines = (
        " ".join(line.split())
        for line in _lines(body.xpath("w:p | w:tbl | w:sdt/w:sdtContent/*[self::w:p or self::w:tbl]"))
    )
    return [_in_current_style(line) for line in lines if line]


def _in_current_style(line: str) -> str:
    if rejection := _FORMER_REJECTION.fullmatch(line):
        line = _restyle_rejection(rejection)
    label, colon, rest = _FORMER_TIME.sub(_restyle_time, line).partition(": ")
    return f"{_FORMER_LABELS.get(label, label)}{colon}{rest}"


def _restyle_rejection(match: re.Match[str]) -> str:
    outcome = "Rejected" if match["kind"] == "Resolution" else "Condition not met"
    (paragraph,) = format_rejection(match["wording"], outcome, match["number"] or "")
    return ": ".join(filter(None, (paragraph.label, paragraph.text)))


def _restyle_time(match: re.Match[str]) -> str:
    return match["before"] + _FORMER_TIME_NAMES.get(match["time"], match["time"].replace(".", ":"))


def _lines(blocks: Iterable[BaseOxmlElement]) -> Iterator[str]:
    for block in blocks:
        if block.tag == qn("w:tbl"):
            yield from (", ".join(map(_text, row.xpath("w:tc"))) for row in block.xpath("w:tr"))
        else:
            yield _text(block)


def _text(block: BaseOxmlElement) -> str:
    """Return the block's text, with tracked insertions and without tracked deletions."""
    return "".join(node.text or " " for node in block.xpath(".//w:t | .//w:br | .//w:tab[not(ancestor::w:pPr)]"))
