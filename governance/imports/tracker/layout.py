"""Tell a tracker's actions from its banners, repeated headings and notes, and find the priority above each."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from governance.imports.tracker.cells import quote
from signpost.tables.cells import FIGURE, FOOTNOTE, TOTAL, UNIT
from signpost.tables.sheets import Sheet, SheetRow

PRIORITY_WORD = (
    r"(?:(?:strategic |area for )?priority(?: area| action)?|theme|work ?stream|area for improvement|"
    r"improvement area|ws|pa?)"
)
BANNER = re.compile(rf"{PRIORITY_WORD}(?: ?\d\d?(?!\.?\d)\b| [a-z]\b|:)", re.IGNORECASE)
KEY = re.compile(r"(?:b?rag )?key ?:", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class TrackerRow:
    """An action's cells by field. `place` is its sheet and line, for messages."""

    place: str
    line: int
    priority: str
    cells: dict[str, str]
    status_colour: str

    @property
    def lead(self) -> str:
        return self.cells.get("owner_title") or self.cells.get("owner", "")


def find_actions(
    sheet: Sheet, columns: Mapping[str, str], skipped: list[str], *, is_only_sheet: bool
) -> Iterator[TrackerRow]:
    """Yield the rows that are actions. Add each line that is neither an action nor a priority to `skipped`."""
    prefix = "Line" if is_only_sheet else f"{sheet.name}, line"
    headings = {columns[heading]: heading for heading in sheet.headings if columns.get(heading)}
    priority = sheet.name if BANNER.match(sheet.name) or not (is_only_sheet or "priority" in headings) else ""
    for line, text in sheet.titles.items():
        if BANNER.match(text):
            priority = text
        else:
            skipped.append(f"{prefix} {line} is above the headings: {quote(text)}")
    references = [row.cells.get(headings.get("own_reference", ""), "") for row in sheet.rows]
    parents = {reference.rpartition(".")[0] for reference in references} - {""}
    # Where priorities are named as such, any other banner is a subheading.
    names_priorities = bool(priority) or "priority" in headings
    for row, reference in zip(sheet.rows, references, strict=True):
        cells = {name: row.cells[heading] for name, heading in headings.items() if name != "priority"}
        filled = [cell for cell in row.cells.values() if cell]
        text, place = " ".join(filled), f"{prefix} {row.line}"
        named = " ".join(cell for heading, cell in row.cells.items() if cell and columns.get(heading) == "priority")
        is_parent = reference.removesuffix(".0") in parents and filled == [reference, cells["title"]]
        is_bare = not cells["due_on"] and len(filled) <= 2
        reason = ""
        if _is_note(row, filled):
            reason = "is not an action"
        elif is_bare and BANNER.match(text) and not (named and cells["title"]):
            priority, names_priorities = text, True
        elif is_bare and (is_parent or not cells["title"]):
            is_subheading = names_priorities or re.match(r"\w+\.[1-9]", text) or not any(list(row.cells.values())[:2])
            if named or not is_subheading:
                priority = named or text
            else:
                reason = "is not an action"
        else:
            priority = named or priority
            if row.is_hidden or headings["title"] in row.struck_out:
                reason = "is hidden or filtered out" if row.is_hidden else "is crossed out"
            else:
                yield TrackerRow(place, row.line, " ".join(priority.split()), cells, _status_colour(row, headings))
        if reason:
            skipped.append(f"{place} {reason}: {quote(text)}")


def _is_note(row: SheetRow, filled: list[str]) -> bool:
    """Return whether the row holds the headings again, units, a total, a key or a footnote."""
    return bool(
        sum(cell in row.cells for cell in filled) > max(1, len(filled) / 2)
        or all(map(UNIT.fullmatch, filled))
        or (TOTAL.fullmatch(filled[0]) and all(map(FIGURE.fullmatch, filled[1:])))
        or (len(filled) == 1 and FOOTNOTE.match(filled[0]))
        or KEY.match(filled[0])
    )


def _status_colour(row: SheetRow, headings: Mapping[str, str]) -> str:
    """A colour that the action's own cell shares may be only a stripe, so it is ignored."""
    colour = row.fills.get(headings.get("status", ""), "")
    return "" if colour == row.fills.get(headings["title"]) else colour
