"""List the blocks that several pages share, suggest which to drop, and drop the chosen ones."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass

from django.utils.text import Truncator
from lxml.html import HtmlElement

from cms.launch.site_import.extraction.elements import (
    HEADINGS,
    contains,
    count_files,
    get_line,
    get_names,
    has_contact,
    measure_prose,
)
from cms.launch.site_import.extraction.labels import is_tool_label
from cms.launch.site_import.extraction.layout import Layout
from cms.launch.site_import.extraction.links import is_external
from cms.launch.site_import.extraction.menus import SIDEBAR
from cms.launch.site_import.extraction.repeats.blocks import Block, find_sections, split_blocks

_TOOL = "It looks like one of the old site’s page tools."
_BANNER = "It is above the title on most pages, like a site-wide alert."
_MENU = "It looks like one of the old site’s menus."
_URGENT_HELP = re.compile(r"\b(?:danger|emergency|crisis|urgent|safeguarding|abuse|harm|risk|worried|helpline)\b", re.I)
_TEXT_LINE = re.compile(r"\b\d{5}\b")
# A site's list of files has a URL like that of a file.
_FILE_INDEXES = ("downloads", "documents")
_MENU_LABEL = re.compile(r"(?:related|popular|quick links|in this section|see also)\b", re.I)
_MIN_PAGES = 3
_MAX_QUESTIONS = 100
_MAX_SHOWN = 600


@dataclass(frozen=True)
class Candidate:
    """A block on one page. `label` is the heading that would go with it."""

    key: str
    text: str
    label: str
    reason_to_drop: str


@dataclass(frozen=True)
class Repeat(Candidate):
    """A block that several pages share. With no `reason_to_drop`, the suggestion is to keep it."""

    page_count: int

    def __str__(self) -> str:
        return ": ".join(filter(None, [self.label.rstrip(":"), self.text]))


def list_candidates(content: HtmlElement, layout: Layout) -> list[Candidate]:
    """List the page's blocks, except for the labels that have content below them."""
    blocks = split_blocks(content, layout)
    sections = find_sections(blocks)
    labels = {}
    for heading, section in sections.items():
        if len(section) == 1 and _is_only_label(heading, section):
            labels[section[0]] = heading.text
    candidates = []
    for block in blocks:
        label = labels.get(block, "")
        if (block.text or label) and _can_drop(block, sections):
            candidates.append(Candidate(block.key, block.text, label, _find_reason_to_drop(block, label)))
    return candidates


def list_repeats(pages: Iterable[list[Candidate]], answered: Collection[str] = ()) -> list[Repeat]:
    """Return the commonest blocks, and any whose key is in `answered`, so that the answer can be changed."""
    versions = defaultdict(set)
    page_counts: Counter[str] = Counter()
    total = 0
    for candidates in pages:
        total += 1
        page_counts.update({candidate.key: 1 for candidate in candidates})
        for candidate in candidates:
            versions[candidate.key].add(candidate)

    repeats: list[Repeat] = []
    for key, count in page_counts.most_common():
        is_repeated = count >= _MIN_PAGES or count == total > 1
        if key in answered or (is_repeated and len(repeats) < _MAX_QUESTIONS):
            repeats.append(_merge(versions[key], count, total))
    return repeats


def drop_repeats(content: HtmlElement, layout: Layout, keys: frozenset[str]) -> None:
    """Remove these blocks, and each label that has nothing else below it."""
    blocks = split_blocks(content, layout)
    sections = find_sections(blocks)
    dropped = {block for block in blocks if block.key in keys and _can_drop(block, sections)}
    for label, section in reversed(sections.items()):
        if section and dropped.issuperset(section) and _is_only_label(label, section):
            dropped.add(label)
    for block in dropped:
        block.remove()


def _is_only_label(label: Block, section: list[Block]) -> bool:
    """A page's last line may look like a label, and merely happen to come before the repeated text."""
    if label.is_tool:
        return True
    if has_contact(label.copy) or section[0].is_tool:
        return False
    is_bold_line = label.holder.tag not in HEADINGS and contains(label.copy, "b", "strong")
    return not is_bold_line or label.text.endswith(":") or bool(_MENU_LABEL.match(label.text))


def _can_drop(block: Block, sections: dict[Block, list[Block]]) -> bool:
    # "Print" alone may be a subject, such as a format that a leaflet comes in.
    names_this_page = block.is_tool and "this" in block.text.lower()
    return names_this_page or not sections.get(block)


def _merge(versions: set[Candidate], count: int, total: int) -> Repeat:
    """Suggest dropping a block only if that looks right on every page."""
    example = min(versions, key=lambda version: version.text)
    label = _get_agreed({version.label for version in versions})
    reason = _get_agreed({version.reason_to_drop for version in versions})
    if reason != _TOOL and count * 2 <= total:
        reason = ""
    return Repeat(example.key, Truncator(example.text).chars(_MAX_SHOWN), label, reason, count)


def _get_agreed(values: set[str]) -> str:
    return values.pop() if len(values) == 1 else ""


def _find_reason_to_drop(block: Block, label: str) -> str:
    reason = _match_theme_part(block, label)
    if reason and _may_be_needed(block):
        return ""
    return reason


def _may_be_needed(block: Block) -> bool:
    """Say whether it has contact details, urgent help or a document."""
    if has_contact(block.copy) or _TEXT_LINE.search(block.text) or _URGENT_HELP.search(block.text):
        return True
    return any(count_files(link) and get_line(link).lower() not in _FILE_INDEXES for link in block.copy.iter("a"))


def _match_theme_part(block: Block, label: str) -> str:
    if block.is_tool:
        return _TOOL
    if _is_banner(block):
        return _BANNER
    if measure_prose(block.copy) > len(block.links):
        return ""
    if is_tool_label(label) and contains(block.copy, "a"):
        return _TOOL
    if _MENU_LABEL.match(label) and not any(is_external(link, block.layout.url) for link in block.links):
        return _MENU
    return ""


def _is_banner(block: Block) -> bool:
    """A side column may also come before the title, as may the name and introduction of a guide in several parts."""
    if block.holder not in block.layout.above_title or SIDEBAR.search(get_names(block.holder)):
        return False
    return not block.holder.xpath("ancestor-or-self::h1 | preceding::h1")
