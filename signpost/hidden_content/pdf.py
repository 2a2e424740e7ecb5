"""Find hidden content in a PDF, and read the text that it shows.

One pass follows the drawing operators to find the hidden runs of text. pypdf then decodes the others.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator
from io import BytesIO
from itertools import groupby
from typing import Any

from pypdf import PageObject, PdfReader

from signpost.hidden_content.pdf_boxes import BoxFinder
from signpost.hidden_content.pdf_canvas import Concealment, Run, RunKey, count_run
from signpost.hidden_content.pdf_objects import get_entry, list_comments, list_entry, list_hidden_layers
from signpost.hidden_content.places import name_places
from signpost.inputs.limits import LimitError

MAX_CODE_BYTES = 2
DRAWINGS = ("/Square", "/Circle", "/Line", "/Polygon", "/PolyLine", "/Ink", "/Stamp")
TEXT_MARKS = ("/Highlight", "/Underline", "/Squiggly", "/StrikeOut")


def find_in_pdf(data: bytes) -> list[str] | None:
    """Describe each kind of hidden content, or return None if the PDF cannot be read."""
    try:
        # pypdf tries the empty password, which opens a PDF that only restricts editing.
        reader = PdfReader(BytesIO(data), strict=False)
        return [*_find_on_pages(reader), *_find_hidden_layers(reader), *_find_attached_files(reader)]
    except Exception:  # noqa: BLE001 (pypdf raises many built-in exceptions for a damaged file)
        return None


def _find_on_pages(reader: PdfReader) -> Iterator[str]:
    pages = defaultdict(list)
    for number, page in enumerate(reader.pages, start=1):
        for comment in list_comments(page):
            pages[_name_annotation(comment)].append(number)
    for description, number in _find_hidden_text(reader):
        pages[description].append(number)
    for description, numbers in pages.items():
        yield f"{description} ({name_places('page', numbers)})"


def _name_annotation(annotation: Any) -> str:
    kind = get_entry(annotation, "/Subtype")
    if kind == "/Redact":
        return "redaction marks that have not been applied"
    if kind == "/FileAttachment":
        return "attached files"
    if kind in DRAWINGS:
        return "drawn comments, such as boxes or stamps, that a reader can remove"
    if kind in TEXT_MARKS:
        return "comments that highlight or cross out text"
    return "comments"


def _find_hidden_layers(reader: PdfReader) -> Iterator[str]:
    if layers := list_hidden_layers(reader):
        yield name_places("the hidden layer", (f"“{get_entry(layer, '/Name')}”" for layer in layers))


def _find_attached_files(reader: PdfReader) -> Iterator[str]:
    files = get_entry(reader.root_object, "/Names", "/EmbeddedFiles")
    if list_entry(files, "/Names") or list_entry(files, "/Kids"):
        yield "attached files"


def iter_page_texts(data: bytes) -> Iterator[str]:
    """Raises LimitError at the limit on work, and any of pypdf's errors for a damaged file."""
    reader = PdfReader(BytesIO(data), strict=False)
    if list_hidden_layers(reader):
        return
    finder = BoxFinder(reader)
    for page in reader.pages:
        if visible := {run.key for run in finder.read_runs(page) if run.is_visible}:
            yield _decode_runs(page, visible)


def _find_hidden_text(reader: PdfReader) -> Iterator[tuple[str, int]]:
    """Yield a description and a page number for each way that a page hides text."""
    finder = BoxFinder(reader)
    visible_text: dict[int, bytes] = {}
    cropped_lines: dict[int, set[bytes]] = {}
    for number, page in enumerate(reader.pages, start=1):
        try:
            runs = finder.read_runs(page)
        except LimitError:
            yield "too much to check for blacked-out text", number
            continue
        visible_text[number] = b"".join(run.text for run in runs if run.is_visible and run.letters)
        for concealment, hidden in _group_concealed_runs(page, runs):
            if concealment is Concealment.CROPPED:
                cropped_lines[number] = _join_lines(hidden)
            else:
                yield concealment.value, number
    for number, lines in cropped_lines.items():
        # Text at a page break is often drawn on both pages, and cropped from one.
        nearby = b"".join(visible_text.get(number + step, b"") for step in (-1, 0, 1))
        if any(line not in nearby for line in lines):
            yield Concealment.CROPPED.value, number


def _group_concealed_runs(page: PageObject, runs: list[Run]) -> Iterator[tuple[Concealment, list[Run]]]:
    """Leave out spaces, and text that is drawn again in the same place."""
    shown = {(run.text, run.bounds) for run in runs if run.is_visible}
    for concealment in Concealment:
        hidden = [run for run in runs if run.concealment is concealment and (run.text, run.bounds) not in shown]
        if hidden and not _are_spaces(page, hidden):
            yield concealment, hidden


def _are_spaces(page: PageObject, runs: list[Run]) -> bool:
    """A font can give its space any code, so only decoding tells."""
    if any(len(set(run.text)) > MAX_CODE_BYTES for run in runs):
        return False
    text = _decode_runs(page, {run.key for run in runs})
    return text.replace("\n", "").isspace()


def _join_lines(runs: list[Run]) -> set[bytes]:
    lines = set()
    for _, line in groupby(runs, key=lambda run: run.bounds.bottom):
        lines.add(b"".join(run.text for run in line))
    return lines


def _decode_runs(page: PageObject, wanted: set[RunKey]) -> str:
    counts: Counter[bytes] = Counter()

    def blank_others(operator: bytes, values: list[Any], *matrices: Any) -> None:
        if operator == b"TJ":
            if count_run(values[0], counts) not in wanted:
                values[0].clear()
        elif operator in (b"Tj", b"'", b'"') and count_run(values[-1:], counts) not in wanted:
            values[-1] = b""

    return page.extract_text(visitor_operand_before=blank_others)
