"""Give a status to the actions that have only a colour, by asking once what each colour means."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import replace

from django.template.defaultfilters import pluralize

from governance import action_statuses
from governance.plan.imports.cells import quote, read_colour, read_shade, read_status
from governance.plan.imports.colour_key import USUAL_MEANINGS, interpret, name_shades
from governance.plan.imports.layout import TrackerRow
from governance.plan.imports.preview import ImportedAction, Preview, Question
from signpost.tables.sheets import ShadedCell

MAX_NAMED = 10


def apply_colours(preview: Preview, entries: list[ShadedCell]) -> None:
    """An answer is suggested only where the file leaves no doubt. `entries` are from `read_key`."""
    shades = _apply_shades(preview.actions, entries)
    key = _group_meanings(entries, shades)
    typed = {read_shade(action.row.status_text) for action in preview.actions}
    named = typed | key.keys()
    by_cell = defaultdict(list)
    by_row = defaultdict(list)
    by_rule = []
    for action in preview.actions:
        row = action.row
        if read_colour(row.status_text):
            by_cell[_name_typed_colour(row, key, named)].append(action)
        elif row.status_text or "status" in row.crossed_out:
            continue
        elif row.has_colour_rule:
            by_rule.append(action)
        elif row.status_colour:
            by_cell[row.status_colour].append(action)
        # Grey rows are nearly always stripes.
        elif row.row_colour and (read_colour(row.row_colour) != "grey" or _find_shades("grey", key)):
            by_row[row.row_colour].append(action)

    _apply_cell_colours(preview, by_cell, key)
    _apply_row_colours(preview, by_row, key)
    if by_rule:
        preview.warnings.append(
            f"Colours from conditional formatting cannot be read, so these actions have no status: {_name(by_rule)}. "
            "To import a status, type it in the tracker’s RAG column."
        )


def _apply_shades(actions: list[ImportedAction], entries: list[ShadedCell]) -> dict[bytes, str]:
    """Rename the actions' colours as shades, and return the name of each fill, including those in the key."""
    # Where status cells are shaded, a paler stripe is not a second shade.
    shaded = [action for action in actions if action.row.status_colour] or actions
    cells = [action.row.shading for action in shaded]
    shades = name_shades(cell for cell in [*cells, *entries] if cell and cell.rgb)
    for action in shaded:
        row = action.row
        shade = shades.get(row.shading.rgb, "") if row.shading else ""
        action.row = replace(row, status_colour=shade) if row.status_colour else replace(row, row_colour=shade)
    return shades


def _group_meanings(entries: list[ShadedCell], shades: dict[bytes, str]) -> dict[str, list[str]]:
    key: dict[str, list[str]] = {}
    for entry in entries:
        meanings = key.setdefault(shades.get(entry.rgb, entry.colour), [])
        if entry.text not in meanings:
            meanings.append(entry.text)
    return key


def _name_typed_colour(row: TrackerRow, key: dict[str, list[str]], named: set[str]) -> str:
    """A "G" is dark green if it is shaded so and the key has that shade."""
    colour = read_colour(row.status_text)
    shade = read_shade(row.status_text)
    if shade == colour and row.status_colour in _find_shades(colour, key):
        return row.status_colour
    is_only_amber = _find_shades("amber", named) == {shade}
    return colour if is_only_amber else shade


def _find_shades(colour: str, names: Collection[str]) -> set[str]:
    return {name for name in names if read_colour(name) == colour}


def _find_meanings(shade: str, key: dict[str, list[str]], used: Collection[str]) -> list[str]:
    """Return everything in the key that could be about this colour or shade."""
    colour = read_colour(shade)
    others = _find_shades(colour, used) - {shade}
    if shade == colour:
        names = _find_shades(colour, key)
        if colour in key:
            names -= others
        return [meaning for name in sorted(names) for meaning in key[name]]
    if shade in key:
        return key[shade]
    # "Green" in a key is the one green that has no entry of its own.
    is_only_one_left = colour not in others and others <= key.keys()
    return key.get(colour, []) if is_only_one_left else []


def _apply_cell_colours(preview: Preview, groups: dict[str, list[ImportedAction]], key: dict[str, list[str]]) -> None:
    for colour, actions in groups.items():
        meanings = _find_meanings(colour, key, groups)
        suggestion = _suggest(colour, meanings, key)
        relies_on_shading = any(not action.row.status_text for action in actions)
        if relies_on_shading and any(_contradicts(action.row, colour, suggestion) for action in preview.actions):
            suggestion = ""
        if not _ask(preview, colour, actions, meanings, suggestion):
            preview.warnings.append(
                f"Choose what {colour} means under “Colours”, or these actions will have no status: {_name(actions)}."
            )


def _apply_row_colours(preview: Preview, groups: dict[str, list[ImportedAction]], key: dict[str, list[str]]) -> None:
    shows_status = _rows_show_status([action.row for action in preview.actions], key)
    for colour, actions in groups.items():
        meanings = _find_meanings(colour, key, groups)
        suggestion = _suggest(colour, meanings, key) if shows_status else ""
        if not _ask(preview, f"a row shaded {colour}", actions, meanings, suggestion):
            preview.skipped.insert(
                0, f"The {colour} colour of these rows, unless you give it a meaning: {_name(actions)}"
            )


def _suggest(colour: str, meanings: list[str], key: dict[str, list[str]]) -> str:
    """Blue has no usual meaning: it is complete in some councils, and not started in others. Nor has a shade."""
    if meanings:
        statuses = {interpret(colour, meaning) for meaning in meanings}
        return statuses.pop() if len(statuses) == 1 else ""
    usual = [name for name in key if read_colour(name) in USUAL_MEANINGS]
    is_usual_scheme = all(_suggest(name, key[name], key) == read_colour(name) for name in usual)
    return colour if is_usual_scheme and colour in USUAL_MEANINGS else ""


def _contradicts(row: TrackerRow, colour: str, status: str) -> bool:
    """Return whether the row's status cell has this shading, but says something else."""
    if row.status_colour != colour or not row.status_text:
        return False
    return read_colour(row.status_text) != read_colour(colour) and read_status(row.status_text) != status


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
    if all(_find_meanings(shade, key, used) for shade in used):
        return True
    return "status" in rows[0].cells and {"red", "green"} <= set(map(read_colour, used))


def _ask(preview: Preview, subject: str, actions: list[ImportedAction], meanings: list[str], suggestion: str) -> str:
    """Add the question, give its answer to the actions, and return it."""
    name = f"colour-{subject.replace(' ', '-')}"
    answer = preview.answers.get(name, suggestion)
    if answer not in dict(action_statuses.list_choices()):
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
