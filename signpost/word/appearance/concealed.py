"""Remove what an author blacked out or covered. It would show once the colours and shapes are gone."""

from itertools import groupby

from signpost.colours import WHITE
from signpost.word.appearance.layout import PAGE_HEIGHT
from signpost.word.appearance.legibility import Legibility, Look, Page
from signpost.word.appearance.overlaps import Overlaps
from signpost.word.appearance.palette import Palette, parse_colour
from signpost.word.elements import Element, find, find_all, get_text, make_text, remove_all, w
from signpost.word.notices import Notices
from signpost.word.package import Package
from signpost.word.styles import Styles

REDACTED = "[redacted]"
# An attribute for a picture that must not be shown.
COVERED = "covered"
_CHARACTERS = "w:t | w:sym | w:noBreakHyphen"


def read_page(package: Package, styles: Styles, headers: list[Element]) -> Page:
    palette = Palette(package.read_first("theme"))
    colour = parse_colour(find(package.body, "../w:background/@w:color")) or WHITE
    for header in headers:
        shapes = Overlaps(header, styles, palette).shapes.values()
        if any(shape.box.height > PAGE_HEIGHT / 5 for shape in shapes):
            return Page(palette, colour, has_cover_art=True)
    return Page(palette, colour)


def remove_concealed(root: Element, styles: Styles, page: Page, notices: Notices) -> None:
    """Call this before anything quotes the text in a notice."""
    overlaps = Overlaps(root, styles, page.palette)
    for picture in overlaps.find_covered_pictures():
        picture.set(COVERED, "1")
        notices.add("covered_picture")
    covered = set(overlaps.find_covered_paragraphs())
    legibility = Legibility(root, styles, page, overlaps)
    found = []
    for paragraph, runs in _group_runs(root).items():
        if paragraph in covered:
            _replace_text(runs, REDACTED)
            found.append(("covered_text", find(paragraph, "preceding::w:t[1]/ancestor::w:p[1]")))
        else:
            codes = _remove_unreadable(runs, legibility.judge(paragraph, runs))
            found += [(code, paragraph) for code in codes]
    for code, nearby in found:
        notices.add(code, "" if nearby is None else get_text(nearby), prefix="near ")


def _group_runs(root: Element) -> dict[Element, list[Element]]:
    """Return each paragraph's runs of text, without those of its text boxes."""
    runs: dict[Element, list[Element]] = {}
    for run in find_all(root, f".//w:r[{_CHARACTERS}]"):
        paragraph = next(run.iterancestors(w("p")), run)
        runs.setdefault(paragraph, []).append(run)
    return runs


def _remove_unreadable(runs: list[Element], looks: list[Look]) -> set[str]:
    """Replace each unreadable stretch of a paragraph with one marker, and return the codes to report."""
    codes = set()
    for look, pairs in groupby(zip(runs, looks, strict=True), key=lambda pair: pair[1]):
        if look is Look.READABLE:
            continue
        stretch = [run for run, _ in pairs]
        has_words = any(map(str.isalnum, _join_text(stretch)))
        if has_words:
            codes.add("invisible_text" if look is Look.ON_LIGHT else "blacked_out")
        if look is Look.ON_LIGHT and len(stretch) == len(runs):  # Word shows an empty line
            _replace_text(stretch, "")
        elif has_words or look is Look.BARRED:
            _replace_text(stretch, REDACTED)
    return codes


def _join_text(runs: list[Element]) -> str:
    return "".join(text for run in runs for text in find_all(run, "w:t/text()"))


def _replace_text(runs: list[Element], marker: str) -> None:
    text = _join_text(runs)
    for run in runs:
        remove_all(run, f"{_CHARACTERS} | w:rPr")
    if marker:
        before = " " if text[:1].isspace() else ""
        after = " " if text[-1:].isspace() else ""
        runs[0].append(make_text(before + marker + after))
