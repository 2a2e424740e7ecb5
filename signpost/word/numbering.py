"""Calculate the number that Word shows before a paragraph. The file stores only the rules (ECMA-376 part 1, 17.9)."""

import re
from collections import defaultdict
from dataclasses import dataclass

from signpost.word.appearance.symbols import read_mark
from signpost.word.elements import Element, find, find_all, get_text, get_value, is_on, w
from signpost.word.notices import Notices
from signpost.word.styles import Styles

# Word's own limit for letters. It also keeps a huge start value from making a huge label.
_MAX_SPELLED = 780
_ROMAN = {"d": 500, "cd": 400, "c": 100, "xc": 90, "l": 50, "xl": 40, "x": 10, "ix": 9, "v": 5, "iv": 4, "i": 1}
_WORDS = {
    "cardinalText": "One Two Three Four Five Six Seven Eight Nine Ten Eleven Twelve",
    "ordinalText": "First Second Third Fourth Fifth Sixth Seventh Eighth Ninth Tenth Eleventh Twelfth",
}


@dataclass(frozen=True, slots=True)
class Label:
    """A paragraph's bullet or number. `text` is the number, or a bullet such as a tick, and a space."""

    level: int
    text: str = ""
    is_bullet: bool = False


@dataclass(frozen=True, slots=True)
class _Level:
    format: str
    template: str
    start: int
    # Whether the count goes back to `start` when this list first uses the level: Word's "Restart at 1".
    restarts: bool
    # The count restarts after a paragraph at any level above this one.
    restart_above: int
    is_legal: bool
    style: str | None
    font: str | None
    picture: str | None


class Numbering:
    """The running counts of a document's lists. Lists with the same abstract definition share their counts."""

    def __init__(self, root: Element, styles: Styles, notices: Notices) -> None:
        self._styles = styles
        self._notices = notices
        self._lists = {instance.get(w("numId")): instance for instance in find_all(root, "w:num")}
        self._definitions = {
            definition.get(w("abstractNumId")): definition for definition in find_all(root, "w:abstractNum")
        }
        self._levels: dict[str, dict[int, _Level]] = {}
        self._counts: dict[Element, dict[int, int]] = defaultdict(dict)
        self._used: set[tuple[str, int]] = set()
        self._pictures: set[str] = set()

    def count(self, paragraph: Element) -> Label | None:
        """Count the paragraph and return its label. Call it once for each paragraph, in order."""
        list_id = self._styles.get_paragraph_value(paragraph, "w:pPr/w:numPr/w:numId") or "0"
        definition = self._find_definition(list_id)
        if definition is None:
            return None
        if list_id not in self._levels:
            self._levels[list_id] = _read_levels(definition, self._lists[list_id])
        levels = self._levels[list_id]
        counts = self._counts[definition]
        index = self._get_level_index(paragraph, levels)
        if index not in levels:
            return None
        self._advance(list_id, index, counts)
        if levels[index].format == "bullet":
            return self._get_bullet(paragraph, index, levels[index])

        def fill(match: re.Match[str]) -> str:
            other = int(match[1]) - 1
            if other not in counts or other not in levels:
                return ""
            as_digits = levels[index].is_legal and levels[other].format not in ("decimalZero", "none")
            text = format_number(counts[other], "decimal" if as_digits else levels[other].format)
            if text is None:
                self._notices.add("number", get_text(paragraph))
            return str(counts[other]) if text is None else text

        return Label(index, re.sub(r"%([1-9])", fill, levels[index].template).lstrip())

    def _get_bullet(self, paragraph: Element, index: int, level: _Level) -> Label | None:
        bullet = level.template.strip()
        if not bullet:
            return None
        if level.picture and level.picture not in self._pictures:
            self._pictures.add(level.picture)
            self._notices.add("picture_bullet", get_text(paragraph))
        mark = read_mark(bullet, level.font)
        return Label(index, f"{mark} " if mark else "", is_bullet=True)

    def _advance(self, list_id: str, index: int, counts: dict[int, int]) -> None:
        for other, level in self._levels[list_id].items():
            if other > index:
                if index < level.restart_above:
                    counts.pop(other, None)
                continue
            # A level that was skipped counts as used: after "1.1" with no "1" before it, Word gives "2".
            if other not in counts or (other == index and level.restarts and (list_id, other) not in self._used):
                counts[other] = level.start
            elif other == index:
                counts[other] += 1
            self._used.add((list_id, other))

    def _find_definition(self, list_id: str | None, *, follow_link: bool = True) -> Element | None:
        if list_id not in self._lists:
            return None
        definition = self._definitions.get(get_value(self._lists[list_id], "w:abstractNumId"))
        if definition is not None and follow_link and (style := get_value(definition, "w:numStyleLink")):
            return self._find_definition(self._styles.get_value(style, "w:pPr/w:numPr/w:numId"), follow_link=False)
        return definition

    def _get_level_index(self, paragraph: Element, levels: dict[int, _Level]) -> int:
        if index := self._styles.get_paragraph_value(paragraph, "w:pPr/w:numPr/w:ilvl"):
            return int(index)
        by_style = {level.style: index for index, level in levels.items()}
        ancestry = self._styles.get_ancestry(self._styles.get_id(paragraph))
        return next((by_style[style] for style in ancestry if style in by_style), 0)


def _read_levels(definition: Element, instance: Element) -> dict[int, _Level]:
    levels = {}
    for index in range(9):
        override = f"w:lvlOverride[@w:ilvl={index}]"
        found = find_all(instance, f"{override}/w:lvl") or find_all(definition, f"w:lvl[@w:ilvl={index}]")
        if not found:
            continue
        level = found[0]
        restart = get_value(instance, f"{override}/w:startOverride")
        levels[index] = _Level(
            format=get_value(level, ".//w:numFmt") or "decimal",
            template=(find(level, "w:lvlText/@w:val") or "")[:255] + " ",
            start=int(restart or get_value(level, "w:start") or 0),
            restarts=restart is not None,
            restart_above=int(get_value(level, "w:lvlRestart") or index),
            is_legal=is_on(get_value(level, "w:isLgl")),
            style=get_value(level, "w:pStyle"),
            font=find(level, "w:rPr/w:rFonts/@w:ascii"),
            picture=get_value(level, "w:lvlPicBulletId"),
        )
    return levels


def format_number(number: int, number_format: str) -> str | None:
    """Return the number in one of Word's formats, or None if it is not supported."""
    match number_format:
        case "none" | "bullet":
            return ""
        case "decimal":
            return str(number)
        case "decimalZero":
            return f"{number:02}"
        case "ordinal":
            return f"{number}{'th' if 10 < number % 100 < 14 else {1: 'st', 2: 'nd', 3: 'rd'}.get(number % 10, 'th')}"
        case "lowerLetter" | "upperLetter" | "lowerRoman" | "upperRoman" if 0 < number <= _MAX_SPELLED:
            text = _to_roman(number) if number_format.endswith("Roman") else _to_letters(number)
            return text.upper() if number_format.startswith("upper") else text
    return dict(enumerate(_WORDS.get(number_format, "").split(), 1)).get(number)


def _to_letters(number: int) -> str:
    """Return a to z, then aa, bb and so on."""
    repeats, position = divmod(number - 1, 26)
    return chr(ord("a") + position) * (repeats + 1)


def _to_roman(number: int) -> str:
    text = ""
    for letters, value in _ROMAN.items():
        repeats, number = divmod(number, value)
        text += letters * repeats
    return text
