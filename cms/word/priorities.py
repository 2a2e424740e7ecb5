"""Find the lists and headings that could be a strategy's priorities, for its editor to choose from."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from bs4 import BeautifulSoup, Tag
from django.utils.text import Truncator

from cms.word.parts import Part, get_number, split_item
from signpost.word.text import get_plain_text

MIN_PRIORITIES = 2
MAX_PRIORITIES = 12
MAX_TITLE_LENGTH = 200
_HEADINGS = ("h2", "h3", "h4")
# Between a title and its text, or between items.
_SEPARATORS = " .,:;-\N{EN DASH}—"

# By position among the document's parts.
Tags = Mapping[int, Tag]


@dataclass(frozen=True, slots=True, eq=False)
class Candidate:
    """The value of a priorities block that would go at `position`, in place of `replaces` parts."""

    kind: str
    position: int
    priorities: list[dict[str, str]]
    replaces: int = 0

    @property
    def key(self) -> str:
        return f"{self.kind}-{self.position}-{len(self.priorities)}"

    @property
    def titles(self) -> list[str]:
        return [priority["title"] for priority in self.priorities]

    def apply(self, parts: list[Part]) -> list[Part]:
        end = self.position + self.replaces
        return [*parts[: self.position], Part("priorities", self.priorities), *parts[end:]]


def find_candidates(parts: list[Part], bold_lines: Collection[int]) -> dict[Candidate, str]:
    """Return the candidates in the document's order, with their names. `bold_lines` are positions."""
    tags = dict(_parse(parts))
    headings = {position: tag for position, tag in tags.items() if tag.name in _HEADINGS or position in bold_lines}
    found = [*_find_lists(tags), *_find_numbered(tags), *_find_subheadings(tags), *_find_labelled_headings(headings)]
    found.sort(key=lambda candidate: candidate.position)
    return {candidate: _describe(candidate, headings) for candidate in found if _fits_cards(candidate)}


def _describe(candidate: Candidate, headings: Tags) -> str:
    """Name a candidate by the heading above it and its first titles."""
    earlier = [heading for position, heading in headings.items() if position < candidate.position]
    place = f"After “{_shorten(get_plain_text(earlier[-1]))}”" if earlier else "At the start"
    titles = "; ".join(map(_shorten, candidate.titles[:2]))
    return f"{place}, {len(candidate.priorities)} {candidate.kind}: {titles}"


def _shorten(text: str) -> str:
    return Truncator(text).words(6, truncate="…")


def _parse(parts: list[Part]) -> Iterator[tuple[int, Tag]]:
    for position, part in enumerate(parts):
        if part.type == "heading":
            heading = Tag(name="h2")
            heading.string = part.value
            yield position, heading
        elif part.type == "paragraph":
            yield position, BeautifulSoup(part.value, "html.parser").find_all(True)[0]


def _fits_cards(candidate: Candidate) -> bool:
    has_short_titles = all(0 < len(title) <= MAX_TITLE_LENGTH for title in candidate.titles)
    return has_short_titles and MIN_PRIORITIES <= len(candidate.priorities) <= MAX_PRIORITIES


def _find_lists(tags: Tags) -> Iterator[Candidate]:
    for position, tag in tags.items():
        if tag.name in ("ul", "ol"):
            priorities = [_make_priority(*split_item(item)) for item in tag.find_all("li", recursive=False)]
            yield _replace_if_plain(position, priorities, [tag])


def _find_numbered(tags: Tags) -> Iterator[Candidate]:
    """Word's numbered lists are read as paragraphs that start with their numbers."""
    for positions in _group_numbered(tags):
        paragraphs = [tags[position] for position in positions]
        items = [split_item(paragraph, starts_with_number=True) for paragraph in paragraphs]
        priorities = [_make_priority(_strip_number(title), text) for title, text in items]
        has_text_between = positions[-1] - positions[0] >= len(positions)
        if has_text_between:
            yield _repeat_titles("items", positions[0], [priority["title"] for priority in priorities])
        else:
            yield _replace_if_plain(positions[0], priorities, paragraphs)


def _make_priority(title: str, text: str) -> dict[str, str]:
    return {"title": title.rstrip(_SEPARATORS), "text": text.lstrip(_SEPARATORS)}


def _group_numbered(tags: Tags) -> list[list[int]]:
    """Return the positions of each series of numbers. A series ends at a heading, or when its numbers restart."""
    groups: list[list[int]] = []
    open_groups: dict[tuple[bool, int], list[int]] = {}
    for position, tag in tags.items():
        if tag.name in _HEADINGS:
            open_groups.clear()
        elif tag.name == "p" and (number := get_number(get_plain_text(tag))):
            levels = number.strip("().").lower().split(".")
            style = (levels[-1].isalpha(), len(levels))
            if style not in open_groups or levels[-1] in ("1", "a", "i"):
                open_groups[style] = []
                groups.append(open_groups[style])
            open_groups[style].append(position)
    return groups


def _find_subheadings(tags: Tags) -> Iterator[Candidate]:
    groups = defaultdict(list)
    latest: dict[str, int] = {}
    for position, tag in tags.items():
        if tag.name in _HEADINGS:
            latest[tag.name] = position
        if tag.name in ("h3", "h4"):
            parents = [start for name, start in latest.items() if name < tag.name]
            groups[tag.name, max(parents, default=-1)].append(position)
    for positions in groups.values():
        yield _repeat_headings("subheadings", positions, tags)


def _find_labelled_headings(tags: Tags) -> Iterator[Candidate]:
    """Find main headings and bold lines that start with the same word and then a number, such as "Priority 1"."""
    groups = defaultdict(list)
    for position, tag in tags.items():
        word, _, rest = _strip_number(tag.text).partition(" ")
        if tag.name in ("h2", "p") and rest[:1].isdecimal():
            groups[word].append(position)
    for positions in groups.values():
        yield _repeat_headings("headings", positions, tags)


def _replace_if_plain(position: int, priorities: list[dict[str, str]], tags: list[Tag]) -> Candidate:
    """A card holds only plain text, so items with links or lists of their own stay below the cards."""
    if any(tag.find(["a", "ul", "ol"]) for tag in tags):
        return _repeat_titles("items", position, [priority["title"] for priority in priorities])
    return Candidate("items", position, priorities, replaces=len(tags))


def _repeat_headings(kind: str, positions: list[int], tags: Tags) -> Candidate:
    titles = [_strip_number(get_plain_text(tags[position])) for position in positions]
    return _repeat_titles(kind, positions[0], titles)


def _repeat_titles(kind: str, position: int, titles: list[str]) -> Candidate:
    titles = [_strip_label(title, number) for number, title in enumerate(titles, 1)]
    return Candidate(kind, position, [{"title": title, "text": ""} for title in titles])


def _strip_number(text: str) -> str:
    return text.removeprefix(get_number(text)).strip()


def _strip_label(title: str, number: int) -> str:
    """Remove "Priority 2:" from the second title, because its card shows the number."""
    words = title.split(maxsplit=2)
    if len(words) == 3 and words[1].rstrip(":.") == str(number):
        return words[2].lstrip(_SEPARATORS)
    return title
