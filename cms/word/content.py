"""A Word document as page content, and the choices that a user can make about it."""

import re
from collections.abc import Collection, Mapping

from bs4 import BeautifulSoup, Tag

from cms.word.parts import Part, split_into_parts
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.word.notices import Notices
from signpost.word.text import get_plain_text

MAX_TITLE_LENGTH = 255
MAX_BOLD_HEADING_LENGTH = 150
# A heading's number is often not bold.
_BOLD_LINE = re.compile(r"<p>[\d. ]*(?:<b>(?:(?!</b>).)*</b>[ :.]*)+</p>")


class WordContent:
    """Raises UnreadableInputError if the document is empty, or too large for the page editor.

    `block_ids` are those of the draft that is being revised. Any other marked block is read as ordinary text.
    """

    def __init__(self, html: str, block_ids: Collection[str] = (), *, is_governed: bool = False) -> None:
        soup = BeautifulSoup(html, "html.parser")
        notices = Notices()
        self.is_download = soup.find("p", class_="status") is not None
        for cover in soup.select("[data-block]:has(~ p.title)"):  # from the council's template
            cover.decompose()
        self.title = _extract_title(soup)
        self.summary = "\n\n".join(
            get_plain_text(paragraph.extract()) for paragraph in soup.find_all("p", class_="summary")
        )
        for status in soup.find_all("p", class_="status"):
            notices.add("status", get_plain_text(status))
        for paragraph in soup.find_all("p", class_=True):
            if paragraph.attrs.pop("class") != ["title"]:
                paragraph.decompose()
            elif not paragraph.find("b"):
                paragraph.name = "b"
                paragraph.wrap(Tag(name="p"))
        for block in soup.select("[data-block]"):
            if block["data-block"] not in block_ids:
                notices.add("live_block")
                block.unwrap()
        _remove_cover(soup, notices)
        if not is_governed:
            _unmark_strategy_blocks(soup)
        self.parts = list(split_into_parts(soup, notices, has_easy_read=not is_governed))
        self.notices = notices.as_list()
        self._validate()

    def _validate(self) -> None:
        if not self.parts:
            raise UnreadableInputError("This file has no text or pictures to import.", code="empty")
        tables = [part.value for part in self.parts if part.type == "table"]
        if sum(len(table["columns"]) * len(table["rows"]) for table in tables) > limits.MAX_PAGE_CELLS:
            raise UnreadableInputError(
                f"This file has more than {limits.MAX_PAGE_CELLS:,} table cells, which is too many for one page. "
                "Move the largest tables to an appendix, and attach that as a document.",
                code="too_many_cells",
            )

    def get_bold_lines(self) -> dict[int, str]:
        """Return the paragraphs that may be headings, by position."""
        lines = {
            position: get_plain_text(BeautifulSoup(part.value, "html.parser"))
            for position, part in enumerate(self.parts)
            if part.type == "paragraph" and "<a " not in part.value and _BOLD_LINE.fullmatch(part.value)
        }
        return {position: text for position, text in lines.items() if len(text) <= MAX_BOLD_HEADING_LENGTH}

    def get_pictures(self) -> dict[int, dict[str, str]]:
        return {position: part.value for position, part in enumerate(self.parts) if part.type == "image"}

    def apply_choices(self, headings: Mapping[int, str], alt_texts: Mapping[int, str]) -> list[Part]:
        """Return the parts with new alt text, and with bold lines made into "h2" or "h3". Keys are positions."""
        parts = list(self.parts)
        for position, text in self.get_bold_lines().items():
            if headings.get(position) == "h2":
                parts[position] = Part("heading", text)
            elif headings.get(position) == "h3":
                parts[position] = Part("paragraph", f"<h3>{re.sub('</?[pb]>', '', parts[position].value)}</h3>")
        for position, alt in alt_texts.items():
            parts[position] = Part("image", parts[position].value | {"alt": alt})
        return parts


def _remove_cover(soup: BeautifulSoup, notices: Notices) -> None:
    """The page keeps its own cover. Any words that were typed beside the pictures become ordinary text."""
    for cover in soup.select("[data-part=cover]"):
        notices.add("cover")
        for picture in cover.find_all("figure"):
            picture.decompose()
        cover.unwrap()


def _unmark_strategy_blocks(soup: BeautifulSoup) -> None:
    """Leave ordinary lists and paragraphs, for a page that has no such blocks."""
    for tag in soup.select("[data-part]"):
        del tag["data-part"]
        if tag.name == "div":
            tag.unwrap()


def _extract_title(soup: BeautifulSoup) -> str:
    title = soup.find("p", class_="title", recursive=False)
    if title is None or title.find_previous_sibling("h2") or len(get_plain_text(title)) > MAX_TITLE_LENGTH:
        return ""
    return get_plain_text(title.extract())
