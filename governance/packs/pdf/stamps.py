"""Print the pack's page number and marking on a page of any size or rotation, without parsing its content."""

from collections.abc import Iterable

from pypdf import PageObject, PdfWriter, Transformation
from pypdf.generic import ArrayObject, DecodedStreamObject, DictionaryObject, FloatObject, NameObject

from governance.packs.pdf.objects import add_object, as_list, entries, lookup

# In points on an A4 page. Everything is scaled in proportion on other sizes.
A4_WIDTH, BAND, MARGIN, BASELINE = 595, 28, 57, 15


def stamp(writer: PdfWriter, page: PageObject, *, header: str, footer: str, number: str, shrink: bool) -> None:
    """Stamp the page. With `shrink`, first reduce its content, so that the stamp covers none of it."""
    # The middle two edges bound the overlap of the two boxes, which is what a viewer shows.
    edges = [float(each) for each in (*page.mediabox, *page.cropbox)]
    (left, right), (bottom, top) = sorted(edges[0::2])[1:3], sorted(edges[1::2])[1:3]
    size, centre = (right - left, top - bottom), ((left + right) / 2, (bottom + top) / 2)
    unit = min(size) / A4_WIDTH
    width, height = (each / unit for each in (size[::-1] if page.rotation % 180 else size))
    upright = Transformation().translate(-width / 2, -height / 2).scale(unit).rotate(page.rotation).translate(*centre)
    before = [
        f"/Artifact <</Type /Pagination>> BDC q {_operands(upright.ctm)} cm",
        _text(footer, 8, MARGIN, BASELINE),
        _text(f"Page {number}", 11, width - MARGIN - 45, BASELINE),
        "0.7 0 0 rg",
        _text(header, 11, MARGIN, height - BAND + 5),
        "Q EMC q",
    ]
    if shrink:
        smaller = Transformation().translate(-centre[0], -centre[1]).scale(1 - 2 * BAND / height).translate(*centre)
        # The clipping path keeps anything that the author cropped out of sight.
        before.append(f"{_operands(smaller.ctm)} cm {_operands((left, bottom, *size))} re W n")
        _move_annotations(page, smaller)
    streams = [_stream(writer, "\n".join(before)), *as_list(page, "/Contents"), _stream(writer, "Q")]
    resources = DictionaryObject(lookup(page, "/Resources") or {})
    font = entries(
        Type=NameObject("/Font"),
        Subtype=NameObject("/Type1"),
        BaseFont=NameObject("/Helvetica-Bold"),
        Encoding=NameObject("/WinAnsiEncoding"),
    )
    resources.update(entries(Font=DictionaryObject({**(lookup(resources, "/Font") or {}), **entries(PackStamp=font)})))
    page.update(entries(Resources=resources, Contents=ArrayObject(each.indirect_reference for each in streams)))


def _move_annotations(page: PageObject, move: Transformation) -> None:
    for annotation in as_list(page, "/Annots"):
        for key in ("/Rect", "/QuadPoints"):
            if values := as_list(annotation, key):
                points = (move.apply_on(point) for point in zip(values[0::2], values[1::2], strict=False))
                annotation[NameObject(key)] = ArrayObject(FloatObject(each) for point in points for each in point)


def _text(text: str, size: int, x: float, y: float) -> str:
    return f"BT /PackStamp {size} Tf {_operands((x, y))} Td <{text.encode('cp1252', 'replace').hex()}> Tj ET"


def _operands(numbers: Iterable[float]) -> str:
    return " ".join(f"{each:.4f}" for each in numbers)


def _stream(writer: PdfWriter, operators: str) -> DecodedStreamObject:
    stream = DecodedStreamObject()
    stream.set_data(f"\n{operators}\n".encode())
    return add_object(writer, stream)
