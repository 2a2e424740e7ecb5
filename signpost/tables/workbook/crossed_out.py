"""Tell a cell's crossed-out words from the rest.

openpyxl drops the formatting within a cell when it streams a sheet. So each run of text with a font of its own is
marked in the XML first, with characters that Unicode reserves for a program's internal use.
"""

import re

CROSSED_OUT = "\ufdd0"
NOT_CROSSED_OUT = "\ufdd1"
RUN_END = "\ufdd2"

XML_RUN = re.compile(rb"(rPr(?: ?/>|>(?:\s*+<[^<>]*+>){0,32}?\s*+</(?:\w+:)?rPr>)\s*+<(?:\w+:)?t\b[^<>/]*+>)([^<]*+)")
XML_STRIKE = re.compile(rb"""[<:]strike\b(?!\s+val=["'](?:0|false))""")
MARKED_RUN = re.compile(f"([{CROSSED_OUT}{NOT_CROSSED_OUT}]?)([^{CROSSED_OUT}-{RUN_END}]+)")
SPARE_SPACE = re.compile(r" (?=[ ,.;\n])")


def mark_runs(xml: bytes) -> bytes:
    return XML_RUN.sub(_mark_run, xml)


def _mark_run(match: re.Match[bytes]) -> bytes:
    tags, text = match.groups()
    mark = CROSSED_OUT if XML_STRIKE.search(tags) else NOT_CROSSED_OUT
    return tags + mark.encode() + text + RUN_END.encode()


def split_crossed_out(text: str, *, is_cell_crossed_out: bool) -> tuple[str, str]:
    """Return the text that remains and the text that is crossed out, without marks.

    Unmarked text has the cell's font. Excel crosses out the first words of a cell in that way.
    """
    remaining = ""
    removed = ""
    for mark, run in MARKED_RUN.findall(text):
        is_crossed_out = mark == CROSSED_OUT if mark else is_cell_crossed_out
        if not is_crossed_out or run.isspace():
            remaining += run
            continue
        removed += run
        if run != run.strip():
            remaining += " "  # keeps the words on each side apart
    if removed:
        remaining = SPARE_SPACE.sub("", remaining).strip()
    return remaining, removed
