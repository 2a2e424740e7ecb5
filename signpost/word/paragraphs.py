"""Give each paragraph one of a few roles, and write its number and formatting where mammoth will read them.

Mammoth looks only at a paragraph's own style and a run's own formatting, not at what they inherit.
"""

import re
from collections import defaultdict

from signpost.exports.direction import RIGHT_TO_LEFT_LETTER, RIGHT_TO_LEFT_MARK, is_right_to_left
from signpost.word.appearance.symbols import convert_symbols
from signpost.word.elements import (
    Element,
    find_all,
    get_text,
    get_value,
    is_on,
    make,
    make_text,
    remove_all,
    w,
)
from signpost.word.notes import NOTES_HEADING
from signpost.word.notices import Notices
from signpost.word.numbering import Label
from signpost.word.styles import Styles

MAX_HEADING_LENGTH = 200
_MAX_DEPTH = 3
_ROLES_BY_STYLE = {
    "title": "title",
    "caption": "caption",
    "quote": "quote",
    "intense quote": "quote",
    "callout": "callout",
}
# These have a meaning only in a file that Signpost wrote.
_BLOCK_ROLES = {
    "priority card": "priority",
    "key figure": "keyFigure",
    "foreword text": "foreword",
    "foreword author": "author",
    "cover picture": "cover",
}
_DOWNLOAD_ROLES = {"summary": "summary", "document status": "status", **_BLOCK_ROLES}
_BOXES = {"quote": "blockquote > ", "callout": "div.callout > ", "foreword": "div[data-part='foreword'] > "}
_CLAUSE_ENDINGS = (":", ":-", ",", "—", "\N{EN DASH}", " and", " or")

STYLE_MAP = "\n".join(
    [
        *(f"p.{tag} => {tag}:fresh" for tag in ("h2", "h3", "h4")),
        *(f"p.{role} => p.{role}:fresh" for role in ("title", "caption", "summary", "status")),
        *(
            f"p.{tag}{depth}{box} => {outer}{'ul|ol > li > ' * depth}{tag} > li:fresh"
            for box, outer in {"": "", **_BOXES}.items()
            for tag in ("ul", "ol")
            for depth in range(_MAX_DEPTH + 1)
        ),
        "p.captionAbove => p.caption.above:fresh",
        *(f"p.{box} => {outer}p:fresh" for box, outer in _BOXES.items()),
        f"p.author => {_BOXES['foreword']}p[data-part='author']:fresh",
        "p.priority => ol[data-part='priorities'] > li:fresh",
        "p.keyFigure => ul[data-part='key_figures'] > li:fresh",
        "p.cover => div[data-part='cover'] > p:fresh",
        "b => b",
        "i => i",
    ]
)


class ParagraphWriter:
    def __init__(self, body: Element, labels: dict[Element, Label | None], styles: Styles, notices: Notices) -> None:
        self.labels = labels
        self.styles = styles
        self.notices = notices
        self.paragraphs = find_all(body, ".//w:p")
        self.is_download = any(styles.get_name(paragraph) == "document status" for paragraph in self.paragraphs)
        self.roles = _ROLES_BY_STYLE | (_DOWNLOAD_ROLES if self.is_download else {})
        self.heading_levels = {paragraph: self._get_heading_level(paragraph) for paragraph in self.paragraphs}
        if not self.is_download:
            self._demote_body_text()
        used = set(filter(None, self.heading_levels.values()))
        # A document whose top heading is Heading 2 still has main headings.
        self.ranks = list(range(1, 10)) if self.is_download else sorted(used)
        # The number of items so far at each level of the current list.
        self.open_lists: dict[int, int] = {}

    def write_all(self) -> None:
        for paragraph in self.paragraphs:
            label = self.labels.get(paragraph)
            has_text = bool(get_text(paragraph))
            previous = next(paragraph.itersiblings(w("p"), w("tbl"), preceding=True), None)
            if previous is None or previous.tag == w("tbl"):
                self.open_lists.clear()
            role = self._get_role(paragraph, label) if has_text else self._get_textless_role(paragraph)
            # Headings and quotes have their own look on the web.
            inherits = re.fullmatch(r"text|[uo]l\d", role)
            self._write_runs(paragraph, self.styles.get_id(paragraph) if inherits else None)
            is_counted = role.startswith("ol") or role == "priority"
            if label and label.text and not is_counted and (has_text or _shows_lone_number(paragraph)):
                is_bold = has_text and not find_all(paragraph, ".//w:r[normalize-space(w:t)][not(w:rPr/w:b)]")
                paragraph.insert(0, make("r", make("rPr", *([make("b")] if is_bold else [])), make_text(label.text)))
            self._keep_direction(paragraph)
            if not role.startswith(("ul", "ol")) and (has_text or find_all(paragraph, ".//w:bookmarkStart")):
                self.open_lists.clear()
            if (self.is_download or not self.open_lists) and not find_all(paragraph, "*[not(self::w:pPr)]"):
                # Mammoth would join the callouts or quotations on either side of an empty paragraph.
                paragraph.append(make("r", make_text(" ")))
            remove_all(paragraph, "w:pPr")
            if role != "text":
                paragraph.insert(0, make("pPr", make("pStyle", val=role)))

    def _get_heading_level(self, paragraph: Element) -> int | None:
        name = self.styles.get_name(paragraph)
        built_in = re.fullmatch(r"heading ([1-9])", name)
        outline = self.styles.get_paragraph_value(paragraph, "w:pPr/w:outlineLvl") or self._guess_level(paragraph)
        level = int(built_in[1]) if built_in else int(outline) + 1
        if not 1 <= level <= 9 or name in self.roles or find_all(paragraph, "ancestor::w:tc"):
            return None
        return level if get_text(paragraph) else None

    def _guess_level(self, paragraph: Element) -> int:
        """A style's name is weak evidence, so the paragraph must not read as a sentence. Level 9 is body text."""
        name = self.styles.get_name(paragraph)
        level = _guess_outline_level(name)
        label = self.labels.get(paragraph)
        if level == 9 or label is None or name.startswith("heading "):
            return level
        text = get_text(paragraph)
        is_main_heading = label.level == 0 and self._is_bold(paragraph)
        if _is_sentence(text) and not is_main_heading:
            self.notices.add("long_heading", text)
            return 9
        return max(level, label.level)

    def _demote_body_text(self) -> None:
        """Report templates often number their ordinary paragraphs with a heading style."""
        by_style = defaultdict(list)
        for paragraph, level in self.heading_levels.items():
            if level:
                by_style[self.styles.get_id(paragraph), level, self._is_bold(paragraph)].append(paragraph)
        for (_, _, is_bold), paragraphs in by_style.items():
            texts = [get_text(paragraph) for paragraph in paragraphs]
            sentences = sum(map(_is_sentence, texts))
            for paragraph, text in zip(paragraphs, texts, strict=True):
                is_body_style = self.labels.get(paragraph) and not is_bold and sentences * 2 >= len(texts)
                if is_body_style or len(text) > MAX_HEADING_LENGTH:
                    self.heading_levels[paragraph] = None
                    self.notices.add("long_heading", text)

    def _is_bold(self, paragraph: Element) -> bool:
        style = self.styles.get_id(paragraph)
        runs = find_all(paragraph, ".//w:r[normalize-space(w:t)]")
        return all(is_on(self.styles.get_run_values(run, style, "b")["b"]) for run in runs)

    def _get_role(self, paragraph: Element, label: Label | None) -> str:
        if self.styles.get_id(paragraph) == NOTES_HEADING:
            return "h2"
        if level := self.heading_levels[paragraph]:
            if self.ranks.index(level) > 2:
                self.notices.add("deep_heading", get_text(paragraph))
            return f"h{min(self.ranks.index(level) + 2, 4)}"
        name = self.styles.get_name(paragraph)
        if name == "caption" and is_on(get_value(paragraph, "w:pPr/w:keepNext")):
            return "captionAbove"
        role = self.roles.get(name, "text")
        if role in ("priority", "keyFigure"):
            return role
        if label and (item := self._get_list_role(name, label)):
            return item + (role if role in _BOXES else "")
        return role

    def _get_textless_role(self, paragraph: Element) -> str:
        """A picture or a blank line stays in the block that Signpost wrote."""
        name = self.styles.get_name(paragraph)
        return _BLOCK_ROLES.get(name, "text") if self.is_download else "text"

    def _get_list_role(self, style_name: str, label: Label) -> str | None:
        """Numbers stay as text, except in a list that Signpost wrote and that a browser would number the same."""
        indented = re.fullmatch(r"list (?:bullet|number) (\d)", style_name)
        level = label.level or (int(indented[1]) - 1 if indented else 0)
        count = self.open_lists.get(level, 0) + 1
        is_own_list = self.is_download and style_name.startswith(("list number", "foreword text"))
        is_ordered = is_own_list and label.text == f"{count}. "
        if not (label.is_bullet or is_ordered):
            return None
        self.open_lists = {open_level: items for open_level, items in self.open_lists.items() if open_level < level}
        self.open_lists[level] = count if is_ordered else 0
        return f"{'ol' if is_ordered else 'ul'}{min(len(self.open_lists) - 1, _MAX_DEPTH)}"

    def _keep_direction(self, paragraph: Element) -> None:
        """Mark a right-to-left paragraph that has too many English words to be recognised from its text."""
        if is_on(self.styles.get_paragraph_value(paragraph, "w:pPr/w:bidi")):
            text = get_text(paragraph)
            if RIGHT_TO_LEFT_LETTER.search(text) and not is_right_to_left(text):
                paragraph.insert(0, make("r", make_text(RIGHT_TO_LEFT_MARK)))

    def _write_runs(self, paragraph: Element, style: str | None) -> None:
        # In a download, a style's capitals come from the council's template, and are not an edit.
        own_style = None if self.is_download else self.styles.get_id(paragraph)
        for run in find_all(paragraph, ".//w:r"):
            values = self.styles.get_run_values(run, style, "b", "i", "vertAlign")
            values |= self.styles.get_run_values(run, own_style, "strike", "dstrike", "caps", "smallCaps")
            properties = [make(name) for name in ("b", "i") if is_on(values[name])]
            if is_on(values["strike"]) or is_on(values["dstrike"]):
                properties.append(make("strike"))
            if alignment := values["vertAlign"]:
                properties.append(make("vertAlign", val=alignment))
            convert_symbols(run, self.styles.get_run_element(run, own_style, "w:rPr/w:rFonts/@w:ascii"), self.notices)
            if is_on(values["caps"]) or is_on(values["smallCaps"]):
                for text in find_all(run, "w:t[text()]"):
                    text.text = text.text.upper()
            remove_all(run, "w:rPr")
            if properties:
                run.insert(0, make("rPr", *properties))


def _guess_outline_level(style_name: str) -> int:
    """Recognise a template's own heading style by its name. Level 9 is body text."""
    named = re.search(r"(sub[- ]?)?(?:heading|section ?title) ?([1-9])?$", style_name)
    if not named or re.search("table|figure|box|toc", style_name):
        return 9
    return int(named[2]) - 1 if named[2] else int(bool(named[1]))


def _shows_lone_number(paragraph: Element) -> bool:
    """Return whether a paragraph with no text needs its number, as in the first column of a table."""
    return bool(find_all(paragraph, "self::*[parent::w:tc or .//w:bookmarkStart][not(w:pPr/w:rPr/w:vanish)]"))


def _is_sentence(text: str) -> bool:
    """Return whether the text reads as a sentence, or a clause of one, and not as a heading."""
    words = len(text.split())
    if text.endswith(_CLAUSE_ENDINGS):
        return words > 2
    return text.rstrip('”’")').endswith((".", ";")) and words > 3
