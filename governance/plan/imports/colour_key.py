"""Find the key in which a tracker says what its colours mean, and tell apart the shades of one colour."""

import colorsys
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator

from governance.plan.imports.cells import SHADE_WORDS, Status, read_colour, read_shade, read_status
from signpost.tables.sheets import ShadedCell, Sheet

# Fills that are closer than this look alike. Hue is in degrees, and brightness is out of 255.
_HUE_STEP = 10
_BRIGHTNESS_STEP = 30
# The names for one, two or three groups of fills.
_AMBER_NAMES = (("amber",), ("orange", "yellow"), ("orange", "amber", "yellow"))
_BRIGHTNESS_NAMES = (("",), ("dark", "light"), ("dark", "mid", "light"))
KEY_WORD = re.compile(r"(?:(?:b?rag|colour|status) )?(?:key|legend)(?: to \w+)? ?(?::|$)", re.IGNORECASE)
KEY_SHEET = re.compile(r"\b(?:key$|key to|legend|definitions)", re.IGNORECASE)
# Dropdown lists that stand side by side would read as a key.
LISTS_SHEET = re.compile(r"\b(?:list|look ?up|drop[- ]?down|validation)", re.IGNORECASE)
NO_HEADING = re.compile(r"Column \d+")
SHADE_WORD = "|".join(SHADE_WORDS)
COLOUR_WORD = re.compile(
    rf"(\b(?:(?:{SHADE_WORD}) )?(?:red|amber|yellow|orange|green|blue|purple|gr[ae]y)\b|[🔴🟠🟡🟢🔵])", re.IGNORECASE
)
COLOUR_LETTER = re.compile(r"\b([BRAG])\b")
PUNCTUATION = " \n=:;,.()/|-–—"
FILLER = re.compile(r"^(?:(?:means|is|the|actions?|has|been|fully) )+", re.IGNORECASE)

CONCERN = r"\b(?:late|overdue|delay|behind|slip|risk|issue|concern|problem|off t|not on t)"
# Words that agree with the usual meaning of each colour.
USUAL_MEANINGS = {
    Status.RED.value: CONCERN,
    Status.AMBER.value: CONCERN,
    Status.GREEN.value: r"(?<!not )\bon (?:track|target|schedule|time)",
}
NO_CONCERN = re.compile(r"\b(?:no|without) [\w ]+")
# Progress that could be any of Signpost's statuses.
OTHER_PROGRESS = re.compile(
    r"in progress|under ?way|started|on hold|paused|late|overdue|delayed|not (?:yet )?due|cancelled|closed",
    re.IGNORECASE,
)


def read_key(sheets: list[Sheet]) -> list[ShadedCell]:
    """Return each meaning, as written, with its colour. A colour that is given in words has no `rgb`."""
    entries = []
    for sheet in sheets:
        if not LISTS_SHEET.search(sheet.name):
            entries += _read_sheet(sheet)
    return entries


def interpret(shade: str, meaning: str) -> str:
    """Return the status that a key gives to a colour or shade, or "" if that is not clear."""
    colour = read_colour(shade)
    status = read_status(_first_clause(meaning))
    if status and shade != colour:
        return status
    stated = NO_CONCERN.sub("", meaning.casefold())
    if colour in USUAL_MEANINGS and re.search(USUAL_MEANINGS[colour], stated):
        return colour
    return status


def is_key_row(texts: list[str]) -> bool:
    """Return whether a row's filled cells are a line of a key."""
    if KEY_WORD.match(texts[0]) or all(map(_is_progress, texts)):
        return True
    if len(texts) == 2 and COLOUR_WORD.fullmatch(texts[0]):
        return True
    return len(texts) > 1 and bool(read_colour(texts[0])) and _is_progress(texts[1])


def _read_sheet(sheet: Sheet) -> list[ShadedCell]:
    written = []
    swatches: list[ShadedCell] = []
    for cells in _find_possible_keys(sheet):
        if entries := _read_words(cells):
            written += entries
        else:
            swatches += _read_swatches(cells)
    # Shaded words in only one shade are subheadings, such as "Completed".
    if len(set(name_shades(swatches).values())) > 1:
        return written + swatches
    return written


def _find_possible_keys(sheet: Sheet) -> Iterator[list[ShadedCell]]:
    """Yield each group of cells that is outside the table's records: above, below or beside them, or in a heading."""
    if KEY_SHEET.search(sheet.name):
        yield from sheet.grid.values()
        return
    margin = set()
    for column, heading in enumerate(sheet.headings):
        yield [ShadedCell(heading)]
        if NO_HEADING.fullmatch(heading) or KEY_WORD.match(heading):
            margin.add(column)
    for line, cells in sheet.grid.items():
        texts = [cell.text for cell in cells if cell.text]
        if line in sheet.titles or len(texts) <= 1 or is_key_row(texts):
            yield cells
        else:
            yield [cell for column, cell in enumerate(cells) if column in margin]


def _read_words(cells: list[ShadedCell]) -> list[ShadedCell]:
    """Read "Blue = not started, Green = complete" or "Complete (green)", in one cell or several."""
    text = "\n".join(cell.text for cell in cells if cell.text)
    pattern = COLOUR_WORD if COLOUR_WORD.search(text) else COLOUR_LETTER
    parts = pattern.split(text)
    colours = [read_shade(name) for name in parts[1::2]]
    between = [_trim(part) for part in parts[::2]]
    meanings = between[1:] if between[-1] else between[:-1]
    if "=" not in text and not all(re.search(r"[a-zA-Z]{4}", meaning) for meaning in meanings):
        return []  # a list of choices, or a count of each colour
    # "Blue Badge scheme" and "Theme A: Inclusion" are not keys.
    has_colour_cell = any(COLOUR_WORD.fullmatch(cell.text) for cell in cells)
    if len(colours) > 1 or "=" in text or has_colour_cell or any(map(_is_progress, meanings)):
        return list(map(ShadedCell, meanings, colours))
    return []


def _read_swatches(cells: list[ShadedCell]) -> Iterator[ShadedCell]:
    """Read words such as "Complete" that are in a shaded cell, or after an empty one."""
    swatch = None
    for cell in cells:
        shaded = swatch or cell
        if shaded.colour and _is_progress(cell.text):
            yield ShadedCell(cell.text, shaded.colour, shaded.rgb)
        swatch = cell if cell.colour and not cell.text else None


def _trim(text: str) -> str:
    text = COLOUR_LETTER.sub("", text)
    if label := KEY_WORD.match(text):
        text = text[label.end() :]
    return text.strip(PUNCTUATION)


def _first_clause(text: str) -> str:
    return re.split(r"[\n.,;:(]| [-–] ", FILLER.sub("", text))[0].strip()


def _is_progress(text: str) -> bool:
    clause = _first_clause(text)
    return not read_colour(clause) and bool(read_status(clause) or OTHER_PROGRESS.fullmatch(clause))


def name_shades(cells: Iterable[ShadedCell]) -> dict[bytes, str]:
    """Name each fill by comparing it with the others. A colour with one shade keeps its plain name."""
    by_colour = defaultdict(list)
    for cell in cells:
        if cell.colour:
            by_colour[cell.colour].append(cell.rgb)
    if ambers := by_colour.pop("amber", None):
        by_colour.update(_group(ambers, _hue, _HUE_STEP, _AMBER_NAMES))
    names = {}
    for colour, fills in by_colour.items():
        for prefix, alike in _group(fills, _brightness, _BRIGHTNESS_STEP, _BRIGHTNESS_NAMES).items():
            names.update(dict.fromkeys(alike, f"{prefix} {colour}".strip()))
    return names


def is_same_shade(one: ShadedCell, other: ShadedCell) -> bool:
    names = name_shades([one, other])
    return names.get(one.rgb) == names.get(other.rgb)


def _group(
    fills: list[bytes], measure: Callable[[bytes], float], step: int, names: tuple[tuple[str, ...], ...]
) -> dict[str, list[bytes]]:
    """Group the fills that look alike, more loosely if there would be too many groups to name."""
    groups: list[list[bytes]] = []
    for fill in sorted(set(fills), key=measure):
        if not groups or measure(fill) - measure(groups[-1][0]) >= step:
            groups.append([])
        groups[-1].append(fill)
    if len(groups) > len(names):
        return _group(fills, measure, step + 1, names)
    return dict(zip(names[len(groups) - 1], groups, strict=True))


def _hue(rgb: bytes) -> float:
    return colorsys.rgb_to_hsv(*rgb)[0] * 360


def _brightness(rgb: bytes) -> float:
    return colorsys.rgb_to_yiq(*rgb)[0]
