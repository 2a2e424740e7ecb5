"""Give a status to the actions that have only a colour, by asking once what each colour means."""

from collections import defaultdict

from django.template.defaultfilters import pluralize

from governance.imports.tracker.cells import Status, quote, read_colour, read_status
from governance.imports.tracker.colour_key import USUAL_MEANINGS, interpret
from governance.imports.tracker.layout import TrackerRow
from governance.imports.tracker.preview import ImportedAction, Preview, Question

MAX_NAMED = 10


def apply_colours(preview: Preview, key: dict[str, list[str]]) -> None:
    """An answer is suggested only where the file leaves no doubt. `key` is from `read_key`."""
    by_cell = defaultdict(list)
    by_row = defaultdict(list)
    by_rule = []
    for action in preview.actions:
        row = action.row
        if colour := read_colour(row.status_text):
            by_cell[colour].append(action)
        elif row.status_text or "status" in row.crossed_out:
            continue
        elif row.has_colour_rule:
            by_rule.append(action)
        elif row.status_colour:
            by_cell[row.status_colour].append(action)
        # Grey rows are nearly always stripes.
        elif row.row_colour and (row.row_colour != "grey" or "grey" in key):
            by_row[row.row_colour].append(action)

    _apply_cell_colours(preview, by_cell, key)
    _apply_row_colours(preview, by_row, key)
    if by_rule:
        preview.warnings.append(
            f"Colours from conditional formatting cannot be read, so these actions have no status: {_name(by_rule)}. "
            "To import a status, type it in the tracker’s RAG column."
        )


def _apply_cell_colours(preview: Preview, groups: dict[str, list[ImportedAction]], key: dict[str, list[str]]) -> None:
    for colour, actions in groups.items():
        suggestion = _suggest(colour, key)
        relies_on_shading = any(not action.row.status_text for action in actions)
        if relies_on_shading and any(_contradicts(action.row, colour, suggestion) for action in preview.actions):
            suggestion = ""
        if not _ask(preview, colour, actions, key.get(colour, []), suggestion):
            preview.warnings.append(
                f"Choose what {colour} means under “Colours”, or these actions will have no status: {_name(actions)}."
            )


def _apply_row_colours(preview: Preview, groups: dict[str, list[ImportedAction]], key: dict[str, list[str]]) -> None:
    shows_status = _rows_show_status([action.row for action in preview.actions], key)
    for colour, actions in groups.items():
        suggestion = _suggest(colour, key) if shows_status else ""
        if not _ask(preview, f"a row shaded {colour}", actions, key.get(colour, []), suggestion):
            preview.skipped.insert(
                0, f"The {colour} colour of these rows, unless you give it a meaning: {_name(actions)}"
            )


def _suggest(colour: str, key: dict[str, list[str]]) -> str:
    """Blue has no usual meaning: it is complete in some councils, and not started in others."""
    if colour in key:
        statuses = {interpret(colour, meaning) for meaning in key[colour]}
        return statuses.pop() if len(statuses) == 1 else ""
    is_usual_scheme = all(_suggest(other, key) == other for other in USUAL_MEANINGS if other in key)
    return colour if is_usual_scheme and colour in USUAL_MEANINGS else ""


def _contradicts(row: TrackerRow, colour: str, status: str) -> bool:
    """Return whether the row's status cell has this shading, but says something else."""
    if row.status_colour != colour or not row.status_text:
        return False
    return read_colour(row.status_text) != colour and read_status(row.status_text) != status


def _rows_show_status(rows: list[TrackerRow], key: dict[str, list[str]]) -> bool:
    """Rows are also shaded to make stripes, to draw the eye, or to tell priorities apart."""
    if any(row.status_text or row.status_colour for row in rows):
        return False
    by_priority = defaultdict(set)
    for row in rows:
        if row.row_colour:
            by_priority[row.priority].add(row.row_colour)
    if all(len(colours) == 1 for colours in by_priority.values()):
        return False
    used = set().union(*by_priority.values())
    return used <= key.keys() or ("status" in rows[0].cells and {"red", "green"} <= used)


def _ask(preview: Preview, subject: str, actions: list[ImportedAction], meanings: list[str], suggestion: str) -> str:
    """Add the question, give its answer to the actions, and return it."""
    name = f"colour-{subject.replace(' ', '-')}"
    answer = preview.answers.get(name, suggestion)
    if answer not in Status.values:
        answer = ""
    help_text = f"Used for {len(actions)} action{pluralize(actions)}: {_name(actions)}."
    if meanings:
        help_text += f" The tracker’s key says {' and '.join(map(quote, meanings[:MAX_NAMED]))}."
    preview.colour_questions[name] = Question(f"What does {subject} mean?", help_text, answer)
    for action in actions:
        action.status = answer
    return answer


def _name(actions: list[ImportedAction]) -> str:
    places = "; ".join(action.row.place for action in actions[:MAX_NAMED])
    others = len(actions) - MAX_NAMED
    return f"{places} and {others} more" if others > 0 else places
