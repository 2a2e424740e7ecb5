"""Recognise Easy Read, which Word authors lay out as a table with a picture beside each sentence."""

from bs4 import Tag

from signpost.blocks.media import MAX_EASY_READ_LENGTH
from signpost.word.text import get_plain_text


def is_easy_read(table: Tag) -> bool:
    rows = table.find_all("tr")
    pictured = [row for row in rows if row.find("figure")]
    if table.find("table") or not pictured or len(pictured) * 3 < len(rows):
        return False
    if table.select_one("tr > :nth-child(4), :has(> figure) ~ :has(> figure)"):  # a grid of icons
        return False
    # A row of column headings may come first.
    body = rows if rows[0].find("figure") else rows[1:]
    return all(sum(map(_has_text, get_cells(row))) <= 1 for row in body)


def get_cells(row: Tag) -> list[Tag]:
    """Return a row's cells, with the picture's first."""
    return sorted(row.find_all(["td", "th"]), key=_has_text)


def read_row(row: Tag) -> dict[str, str] | None:
    """Return a row of an Easy read block, or None if the block's one line of plain text would lose something."""
    pictures = row.find_all("img")
    text = get_plain_text(row)
    if len(pictures) != 1 or row.find(["a", "li", "s"]) or not 0 < len(text) <= MAX_EASY_READ_LENGTH:
        return None
    if _has_text(get_cells(row)[0]):  # the picture is above or below its text
        return None
    if not all(get_plain_text(line).endswith(tuple(".?!:,")) for line in row.find_all("p")[:-1]):
        return None
    return {"image": str(pictures[0]["src"]), "text": text}


def _has_text(cell: Tag) -> bool:
    return bool(cell.get_text().strip())
