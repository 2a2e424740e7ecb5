"""Sort minutes written in Word into a note for each agenda item. Text whose place is in doubt goes into no note."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher

from bs4 import BeautifulSoup, Tag
from django.utils.html import escape

from governance.meetings.minutes import minutes_text
from governance.meetings.minutes.exports.minutes import is_generated_line
from governance.models import AgendaItem
from governance.models.hiding.matching import normalize_text
from governance.rules import exempt_information
from signpost.inputs.exceptions import UnreadableInputError
from signpost.word.notices import Notices
from signpost.word.reader import read_word

_HEADING_TAGS = ("h2", "h3", "h4")
_MAX_HEADING_LENGTH = 300
_NUMBER_PREFIX = r"(?:(?i:agenda item|item|minute)\s+|[A-Z]{1,5}[/.]?)"
_NUMBER_END = r"(?!\.?\d)(?:[.:)]\s*|\s+)"
# "4.", "Item 4a:", or a minute number such as "HWB/23/26". "4.1" numbers a paragraph, not an item.
_NUMBER = re.compile(rf"{_NUMBER_PREFIX}?(\d{{1,3}}[a-z]?)(?:/\d+)*{_NUMBER_END}")
_BRACKETED_END = re.compile(r"\([^()]*\)$")
_OTHER_BUSINESS = re.compile(r"a ?o ?(u ?)?b|any other (urgent )?business( aou?b)?")
_SIMILAR = 0.85
_SIMILAR_WITH_SAME_NUMBER = 0.6
_NOTICES = {
    "table": "Tables are shown as one line for each row",
    "picture": "Pictures were left out",
}
_LISTS = ("ul", "ol")
_LONE_NUMBER = re.compile(r"(?:item )?[a-z/]{0,6}\d[\d./]*[a-z]?\.?", re.IGNORECASE)
# The reasons for leaving text out.
FRONT_MATTER = "Before the first item"
NOT_ON_AGENDA = "Under a heading that is not on the agenda"
MARKED_PRIVATE = "Marked as exempt or confidential"
RESOLUTIONS = "Resolutions (the minutes use the recorded wording)"
_REASONS = (MARKED_PRIVATE, NOT_ON_AGENDA, RESOLUTIONS, FRONT_MATTER)

_PRIVATE_MARKING = r"exempt|confidential|not for publication|part (2|ii|two|b)"
_PRIVATE_SESSION = r"in private|(private|closed) (session|minutes?|business)"
_EXCLUSION = r"exclusion of (the )?(press|public)"
_PRIVATE = re.compile(rf"\b({_PRIVATE_MARKING}|{_PRIVATE_SESSION}|{_EXCLUSION})\b|^(private|restricted)$")
_OTHERS_PRESENT = re.compile(r"(also (present|in attendance)|in attendance|officers|others present|observers)\b")
_MEMBERS_PRESENT = re.compile(r"(members|present|apologies|absent|quorum|agenda|item|no)\b")
_CLOSED = re.compile(r"(the )?meeting (closed|ended|finished|concluded) at [\d ]+([ap] ?m|noon)?")
_RESOLVED = re.compile(r"(\d+ )*(it was )?resolved\b")
_CLAUSE = re.compile(r"\(?(\d{1,2}|[a-z]|[ivx]+)[.)]\s|that\b", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class ImportedMinutes:
    """HTML by the name of its note, HTML by the reason for leaving it out, and sentences about what changed."""

    notes: dict[str, str]
    left_out: dict[str, str]
    notices: list[str]


def read_minutes(data: bytes, items: Sequence[AgendaItem], sections: Mapping[str, str]) -> ImportedMinutes:
    """Read a Word file, given the present minutes' `sections`. Raise `UnreadableInputError` if it cannot be sorted."""
    document = read_word(data)
    reader = _BlockReader(lambda block: _find_item(block, items, seen=()) is not None)
    sorter = _Sorter(items, sections)
    for block in reader.read(document.html):
        sorter.add(block)
    _check_headings(items, sorter.seen)
    notes = {place: _join_blocks(blocks) for place, blocks in sorter.places.items()}
    left_out = {reason: notes.pop(reason) for reason in _REASONS if reason in notes}
    notices = [f"The file has no heading for “{item}”." for item in items if item not in sorter.seen]
    notices += [
        f"“{line}” looks like a heading, but it and the text after it are in the exempt note on item "
        f"{item.display_number}. Move anything that belongs to another item."
        for item, line in sorter.private_headings
    ]
    notices += [f"“{item}” follows private text, but its note will be public." for item in sorter.after_private]
    return ImportedMinutes(notes, left_out, [*notices, *document.notices, *reader.notices.as_list()])


def find_missing_text(typed: str, imported: str) -> str:
    """Return the paragraphs of a typed note that an imported one lacks."""
    reader = _BlockReader()
    known = {_to_key(_get_text(block)) for block in reader.read(imported)}
    return _join_blocks(block for block in reader.read(typed) if _to_key(_get_text(block)) not in known)


def _check_headings(items: Sequence[AgendaItem], seen: set[AgendaItem]) -> None:
    if not seen:
        raise UnreadableInputError(
            "No heading in this file matches an agenda item. Check that these are this meeting’s minutes, "
            "and start each item with its title on a line of its own.",
            code="no_item_headings",
        )
    for item in items:
        if exempt_information.is_private(item) and item not in seen:
            raise UnreadableInputError(
                f"Item {item.display_number} is private, and its text cannot be kept apart without a heading. "
                f"Add “{item.display_number}. {exempt_information.title(item)}” on a line of its own in Word.",
                code="private_heading_missing",
            )


def _resembles_heading(block: Tag) -> bool:
    """Return whether it stands out or is numbered. A line that ends like a sentence must be both."""
    if _get_text(block).endswith((".", ";", ":", ",", " and")):
        return _is_heading(block) and bool(_read_number(block))
    return _is_heading(block) or bool(_read_number(block))


class _Sorter:
    """Put each block in a place: the name of a note, or a reason for leaving it out."""

    def __init__(self, items: Sequence[AgendaItem], sections: Mapping[str, str]) -> None:
        self.items = items
        self.lines = {name: set(map(_to_key, minutes_text.list_lines(html))) for name, html in sections.items()}
        self.places: dict[str, list[Tag]] = defaultdict(list)
        self.seen: set[AgendaItem] = set()
        # The items with text under their heading, unlike those in a list of contents.
        self.minuted: set[AgendaItem] = set()
        self.after_private: list[AgendaItem] = []
        self.private_headings: list[tuple[AgendaItem, str]] = []
        self.place = FRONT_MATTER
        self.item: AgendaItem | None = None
        self.heading: Tag | None = None
        self.is_private = False
        self.is_in_resolution = False

    def add(self, block: Tag) -> None:
        text = _get_text(block)
        key = _to_key(text)
        item = _find_item(block, self.items, seen=self.seen)
        if item and self._can_start(item, block):
            self._start(item, block)
            return
        if self.item:
            self.minuted.add(self.item)
        if is_generated_line(text) or self._is_recorded(key):
            return
        if _CLOSED.fullmatch(key) or key in self.lines.get(minutes_text.CLOSING, ()):
            self.places[minutes_text.CLOSING].append(block)
        elif self._is_resolution(block, key):
            self.is_in_resolution = True
            self.places[RESOLUTIONS].append(block)
        else:
            self.is_in_resolution = False
            self._choose_place(block, key)
            self.places[self.place].append(block)
            if self.item and exempt_information.is_private(self.item) and (item or _resembles_heading(block)):
                self.private_headings.append((self.item, text))

    def _can_start(self, item: AgendaItem, block: Tag) -> bool:
        """Private text ends only at a new item's heading, not at a line that happens to give a public item's title."""
        if exempt_information.is_private(item):
            return True
        extra_words = _to_key(_get_text(block)).replace(_to_key(item.display_title), "")
        if _PRIVATE.search(extra_words) and not _PRIVATE.search(_to_key(item.display_title)):
            return False
        if self.is_private and item in self.minuted:
            return False
        if self.heading is None or _read_number(block) == item.display_number:
            return True
        if _is_heading(self.heading) and not _is_heading(block):
            return False
        return not (self.is_private and _read_number(self.heading) and not _read_number(block))

    def _start(self, item: AgendaItem, block: Tag) -> None:
        if self.is_private and not exempt_information.is_private(item):
            self.after_private.append(item)
        self.seen.add(item)
        self.item = item
        self.heading = block
        self.place = minutes_text.get_note_name(item)
        self.is_private = exempt_information.is_private(item)
        self.is_in_resolution = False

    def _is_recorded(self, key: str) -> bool:
        if self.item is None:
            names = [minutes_text.ATTENDANCE, minutes_text.SHORTFALLS]
        else:
            names = [f"{kind}_{self.item.pk}" for kind in ("heading", "decisions", "actions")]
        names += minutes_text.STANDING_SECTIONS
        return any(key in self.lines.get(name, ()) for name in names)

    def _is_resolution(self, block: Tag, key: str) -> bool:
        if self.item is None or self.place in _REASONS:
            return False
        if not self.lines.get(minutes_text.get_decisions_name(self.item)):
            return False
        if _RESOLVED.match(key):
            return True
        if not self.is_in_resolution or self._is_other_item(block):
            return False
        return block.name in ("ul", "ol") or bool(_CLAUSE.match(_get_text(block)))

    def _is_other_item(self, block: Tag) -> bool:
        """Return whether the block is set out like the last item's heading."""
        if self.heading is None:
            return False
        if block.name in _HEADING_TAGS and block.name == self.heading.name:
            return True
        is_clause = _get_text(block).endswith((".", ";", " and"))
        return _is_heading(block) and bool(_read_number(block)) and not is_clause

    def _choose_place(self, block: Tag, key: str) -> None:
        if self.is_private:
            return
        if _PRIVATE.match(key) or (_is_heading(block) and _PRIVATE.search(key)):
            self.place = MARKED_PRIVATE
            self.is_private = True
        elif self._is_other_item(block):
            self.place = NOT_ON_AGENDA
        elif self.item is None:
            if _OTHERS_PRESENT.match(key) or key in self.lines.get(minutes_text.OPENING, ()):
                self.place = minutes_text.OPENING
            elif _MEMBERS_PRESENT.match(key) or _is_heading(block):
                self.place = FRONT_MATTER


class _BlockReader:
    """Flatten a document into the paragraphs, headings and list items that a note can hold.

    Each list item becomes a list of its own, because Word often numbers item headings as a list.
    """

    def __init__(self, is_item_heading: Callable[[Tag], bool] = lambda block: False) -> None:
        self.is_item_heading = is_item_heading
        self.notices = Notices(_NOTICES)

    def read(self, html: str) -> list[Tag]:
        soup = BeautifulSoup(html, "html.parser")
        for picture in soup.find_all("img"):
            self.notices.add("picture")
            picture.decompose()
        return [block for block in self._read_children(soup) if _get_text(block)]

    def _read_children(self, parent: Tag) -> Iterator[Tag]:
        for tag in parent.find_all(recursive=False):
            if tag.name == "table":
                yield from self._read_table(tag)
            elif tag.name in _LISTS:
                yield from self._read_list(tag)
            elif tag.name in ("div", "blockquote", "figure"):
                yield from self._read_children(tag)
            elif tag.name in _HEADING_TAGS:
                yield tag
            else:
                yield from self._read_paragraph(tag.decode_contents())

    def _read_paragraph(self, html: str) -> list[Tag]:
        """Split off an item's heading that shares a paragraph with its text."""
        for separator in ("<br/>", "</b>"):
            first, found, rest = html.partition(separator)
            is_mid_sentence = rest.lstrip(" ,")[:1].islower()
            if found and not is_mid_sentence and self.is_item_heading(_parse(f"<p>{first}</p>")):
                return [_parse(f"<p>{first}</p>"), _parse(f"<p>{rest.lstrip(': ')}</p>")]
        return [_parse(f"<p>{html}</p>")]

    def _read_list(self, tag: Tag) -> Iterator[Tag]:
        for number, entry in enumerate(tag.find_all("li", recursive=False), start=1):
            block = _parse(f'<{tag.name} start="{number}">{entry}</{tag.name}>')
            nested = [sublist.extract() for sublist in entry.find_all(_LISTS, recursive=False)]
            alone = _parse(f'<{tag.name} start="{number}">{entry}</{tag.name}>')
            if nested and self.is_item_heading(alone):
                yield alone
                for sublist in nested:
                    yield from self._read_list(sublist)
            else:
                yield block

    def _read_table(self, table: Tag) -> Iterator[Tag]:
        """Many councils lay out their minutes as a table, with a number, the text and an owner in each row."""
        for caption in table.find_all("caption", recursive=False):
            yield _parse(f"<p>{caption.decode_contents()}</p>")
        rows = [row for row in table.find_all("tr") if row.find_parent("table") is table]
        cells = [row.find_all(recursive=False) for row in rows]
        lines = [" | ".join(map(_get_text, row)) for row in cells]
        blocks = [block for row in cells for block in self._read_row(row)]
        if any(map(self.is_item_heading, blocks)):
            yield from blocks
        else:
            self.notices.add("table")
            yield from (_parse(f"<p>{escape(line)}</p>") for line in lines if line.strip(" |"))

    def _read_row(self, cells: Iterable[Tag]) -> list[Tag]:
        blocks = [block for cell in cells for block in self._read_children(cell)]
        if len(blocks) > 1 and blocks[1].name == "p" and _LONE_NUMBER.fullmatch(_get_text(blocks[0])):
            number = _get_text(blocks.pop(0))
            blocks[0].insert(0, f"{number} ")
        return blocks


def _join_blocks(blocks: Iterable[Tag]) -> str:
    """Return the blocks as a note, in which any heading is a subheading."""
    html = ""
    for block in blocks:
        name = "h3" if block.name in _HEADING_TAGS else block.name
        html += f"<{name}>{block.decode_contents()}</{name}>"
    return minutes_text.clean_html(html.replace("</ul><ul>", "").replace("</ol><ol>", ""))


def _parse(html: str) -> Tag:
    return BeautifulSoup(html, "html.parser").find_all(recursive=False)[0]


def _get_text(block: Tag) -> str:
    return " ".join(minutes_text.list_lines(str(block)))


def _to_key(text: str) -> str:
    """Reduce text to its words, for comparison."""
    return " ".join(re.findall(r"\w+", normalize_text(text).replace("&", " and ")))


def _is_heading(block: Tag) -> bool:
    """Return whether it has a heading style, or is short and all in bold or capitals."""
    if block.name in _HEADING_TAGS:
        return True
    title = _remove_number(_get_text(block))
    bold = "".join(bold.get_text() for bold in block.find_all("b"))
    is_bold = bool(bold) and _to_key(title) in _to_key(bold)
    return len(title) <= _MAX_HEADING_LENGTH and (is_bold or title.isupper())


def _read_number(block: Tag) -> str:
    if block.name == "ol":
        return str(block["start"])
    match = _NUMBER.match(_get_text(block))
    return match[1] if match else ""


def _find_item(block: Tag, items: Sequence[AgendaItem], *, seen: Collection[AgendaItem]) -> AgendaItem | None:
    """Return the item that the block is the heading of. Minute numbers often differ from the agenda's."""
    text = _get_text(block)
    if block.name == "ul" or len(text) > _MAX_HEADING_LENGTH:
        return None
    title = _remove_number(text)
    keys = {_to_key(wording) for wording in (text, title, _BRACKETED_END.sub("", title))} - {""}
    number = _read_number(block)
    stands_out = _is_heading(block)
    ranks = {}
    for item in items:
        titles = {_to_key(item.display_title), _to_key(exempt_information.title(item))}
        has_number = number == item.display_number
        if keys & titles or (_is_other_business(keys) and _is_other_business(titles)):
            similarity = 1.0
        elif stands_out and (item not in seen or has_number or exempt_information.is_private(item)):
            similarity = max(_compare(_to_key(title), known_title) for known_title in titles)
        else:
            continue
        if similarity >= (_SIMILAR_WITH_SAME_NUMBER if has_number else _SIMILAR):
            ranks[item] = (similarity, has_number, item not in seen)
    return max(ranks, key=ranks.__getitem__, default=None)


def _is_other_business(keys: Collection[str]) -> bool:
    return any(_OTHER_BUSINESS.fullmatch(key) for key in keys)


def _compare(heading: str, title: str) -> float:
    ratio = SequenceMatcher(None, heading, title).ratio()
    is_shortened = f" {heading} " in f" {title} " or f" {title} " in f" {heading} "
    return max(ratio, _SIMILAR_WITH_SAME_NUMBER) if is_shortened else ratio


def _remove_number(text: str) -> str:
    match = _NUMBER.match(text)
    return text[match.end() :] if match else text
