"""Tell a tracker's actions from its banners, repeated headings and notes, and find the priority above each."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from governance.plan.imports.cells import PLACEHOLDER, quote
from governance.plan.imports.colour_key import is_key_row, is_same_shade
from signpost.tables.cells import FIGURE, FOOTNOTE, TOTAL, UNIT
from signpost.tables.sheets import ShadedCell, Sheet, SheetRow

PRIORITY_WORD = (
    r"(?:(?:strategic |area for )?priority(?: area| action)?|theme|work ?stream|area for improvement|"
    r"improvement area|aim|ws|pa?)"
)
NUMBER_WORDS = ("one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten")
SPELT_NUMBER = re.compile(rf"^{PRIORITY_WORD} ({'|'.join(NUMBER_WORDS)})\b", re.IGNORECASE)
BANNER = re.compile(rf"{PRIORITY_WORD}(?: ?\d\d?(?!\.?\d)\b| [a-z]\b|:)|{SPELT_NUMBER.pattern}", re.IGNORECASE)
KEY = re.compile(r"(?:b?rag )?key ?:|n\.?b\b[.:]* [a-z]", re.IGNORECASE)
# An action that is merged over several rows can have one of these on each.
CONTINUED_FIELDS = ("description", "success_measure", "progress")


@dataclass(frozen=True, slots=True)
class TrackerRow:
    """An action's cells by field. `place` is its sheet and line, for messages."""

    place: str
    line: int
    priority: str
    cells: dict[str, str]
    status_colour: str
    row_colour: str = ""
    has_colour_rule: bool = False
    # The fields whose cells are empty because they were crossed out.
    crossed_out: tuple[str, ...] = ()
    # The cell that gives `status_colour`, or else `row_colour`.
    shading: ShadedCell | None = None

    @property
    def status_text(self) -> str:
        text = self.cells.get("status", "")
        return "" if PLACEHOLDER.fullmatch(text) else text

    @property
    def lead(self) -> str:
        return self.cells.get("owner_title") or self.cells.get("owner", "")


def find_actions(
    sheet: Sheet, columns: Mapping[str, str], skipped: list[str], *, is_only_sheet: bool
) -> list[TrackerRow]:
    """Return the actions. Add each line that is neither an action nor the priority of one to `skipped`."""
    prefix = "Line" if is_only_sheet else f"{sheet.name}, line"
    headings = {columns[heading]: heading for heading in sheet.headings if columns.get(heading)}
    priority = sheet.name if BANNER.match(sheet.name) or not (is_only_sheet or "priority" in headings) else ""
    priority = next(filter(BANNER.match, reversed(sheet.titles.values())), priority)
    others = [(line, "is above the headings", text) for line, text in sheet.titles.items()]
    references = [row.cells.get(headings.get("own_reference", ""), "") for row in sheet.rows]
    parents = {reference.rpartition(".")[0] for reference in references} - {""}
    # Where priorities are named as such, any other banner is a subheading.
    names_priorities = bool(priority) or "priority" in headings
    actions: list[TrackerRow] = []
    for row, reference in zip(sheet.rows, references, strict=True):
        cells = {name: row.cells[heading] for name, heading in headings.items() if name != "priority"}
        filled = [cell for cell in row.cells.values() if cell]
        text = " ".join(filled)
        reason = "is not an action"
        named = " ".join(cell for heading, cell in row.cells.items() if cell and columns.get(heading) == "priority")
        is_parent = reference.removesuffix(".0") in parents and filled == [reference, cells["title"]]
        is_bare = not cells["due_on"] and len(filled) <= 2  # a number and a title
        if _is_note(row, filled) or (is_key_row(filled) and not re.search(r"\d", cells["due_on"])):
            reason = "is a heading or note"
        elif is_bare and BANNER.match(text) and not named:
            priority = text
            names_priorities = True
        elif is_bare and (is_parent or not cells["title"]):
            is_subheading = names_priorities or re.match(r"\w+\.[1-9]", text) or not any(list(row.cells.values())[:2])
            priority = named or (priority if is_subheading else text)
        elif row.is_hidden or headings["title"] in row.struck_out:
            priority = named or priority
            reason = "is hidden or filtered out" if row.is_hidden else "is crossed out"
        else:
            priority = named or priority
            _add(actions, _build_row(sheet, row, headings, place=f"{prefix} {row.line}", priority=priority))
            for heading in _find_crossed_out(row, headings):
                others.append((row.line, "is read without the crossed-out text in this column", heading))
            # A tracker's links usually lead to the council's internal files, and actions are public.
            others += [(row.line, "has a link that is left out", row.links[at]) for at in row.links if columns.get(at)]
            continue
        others.append((row.line, reason, text))
    used = {action.priority for action in actions}
    skipped += [f"{prefix} {line} {reason}: {quote(text)}" for line, reason, text in others if text not in used]
    return actions


def _add(actions: list[TrackerRow], row: TrackerRow) -> None:
    """Add the row, or join it to the last action if it only continues that one."""
    last = actions[-1].cells if actions and actions[-1].priority == row.priority else {}
    different = {name: cell for name, cell in row.cells.items() if cell and cell != last.get(name)}
    if row.cells["title"] and different.keys() <= set(CONTINUED_FIELDS):
        last.update({name: f"{last[name]}\n{cell}".strip() for name, cell in different.items()})
    else:
        actions.append(row)


def _is_note(row: SheetRow, filled: list[str]) -> bool:
    """Return whether the row holds the headings again, units, a total, a key or a footnote."""
    return bool(
        sum(cell in row.cells for cell in filled) > max(1, len(filled) / 2)
        or all(map(UNIT.fullmatch, filled))
        or (TOTAL.fullmatch(filled[0]) and all(map(FIGURE.fullmatch, filled[1:])))
        or (len(filled) == 1 and FOOTNOTE.match(filled[0]))
        or KEY.match(filled[0])
    )


def _find_crossed_out(row: SheetRow, headings: Mapping[str, str]) -> list[str]:
    crossed_out = row.struck_out | row.partly_struck_out
    return [heading for heading in headings.values() if heading in crossed_out]


def _build_row(sheet: Sheet, row: SheetRow, headings: Mapping[str, str], *, place: str, priority: str) -> TrackerRow:
    cells = {name: row.cells[heading] for name, heading in headings.items() if name != "priority"}
    crossed_out = tuple(name for name in cells if headings[name] in row.struck_out)
    status_heading = headings.get("status", headings["title"])
    status_cell = sheet.get_cell(row.line, status_heading)
    title_cell = sheet.get_cell(row.line, headings["title"])
    status_colour = "" if is_same_shade(status_cell, title_cell) else status_cell.colour
    return TrackerRow(
        place,
        row.line,
        priority,
        cells | dict.fromkeys(crossed_out, ""),
        status_colour=status_colour,
        row_colour=title_cell.colour,
        shading=status_cell if status_colour else title_cell,
        has_colour_rule=sheet.has_colour_rule(row.line, status_heading),
        crossed_out=crossed_out,
    )
