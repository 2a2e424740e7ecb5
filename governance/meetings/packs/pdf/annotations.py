"""Flatten an uploaded PDF's annotations (ISO 32000-1, 12.5), apart from its links.

Whatever shows on the page becomes part of the page, because it may be a value, a signature or a box over a name.
Whatever a reader would have to open, such as a comment's text, is removed. So are digital signatures, which a viewer
would report as broken once the paper is in a pack.
"""

import re
from io import BytesIO
from itertools import chain, product
from typing import Any

from pypdf import PageObject, PdfReader, PdfWriter, Transformation
from pypdf.constants import AnnotationFlag
from pypdf.generic import ArrayObject, BooleanObject, NameObject, NumberObject, StreamObject, TextStringObject

from governance.meetings.packs.pdf.objects import add_resource, as_list, entries, format_operands, wrap_content
from signpost.hidden_content.pdf_objects import get_entry

_INHERITED_KEYS = ("/FT", "/Ff", "/V", "/DA", "/Q", "/Opt", "/MaxLen")
# These show only an icon, or a window that can be closed.
_NOTES = ("/Text", "/Popup", "/FileAttachment", "/Sound", "/Caret")
_POSITION_KEYS = ("/Rect", "/RD", "/QuadPoints", "/InkList", "/Vertices", "/L", "/CL", "/Rotate")
_STYLE_KEYS = ("/Type", "/Subtype", "/Name", "/C", "/IC", "/CA", "/BS", "/Border", "/LE", "/DA", "/DS", "/Q", "/OC")
# By the number of components in a colour: grey, RGB or CMYK.
_FILL_OPERATORS = {1: "g", 3: "rg", 4: "k"}

_COMMENTS_NOTICE = "Comments were left out. They are still in the original file."
_MARKS_NOTICE = (
    "Text boxes, shapes and highlights that were added to the PDF are shown. Any text under them can still be copied."
)
_FIELDS_NOTICE = "Form fields and signatures are shown as part of the page. Use the original to verify a signature."
_REDRAWN_NOTICE = "Some answers in the form had to be redrawn. Check them against the original."


def needs_flattening(reader: PdfReader) -> bool:
    annotations = chain.from_iterable(map(_list_annotations, reader.pages))
    return any(get_entry(annotation, "/Subtype") != "/Link" for annotation in annotations)


def flatten(reader: PdfReader) -> tuple[BytesIO, list[str]]:
    """Return a flattened copy to merge, and notices for the clerk. Merging drops the objects that are left unused."""
    writer = PdfWriter(clone_from=reader)
    notices = set()
    originals = []
    for page in writer.pages:
        annotations = _list_annotations(page)
        if _draw_missing_values(writer, page):
            notices.add(_REDRAWN_NOTICE)
        _flatten_page(writer, page, annotations)
        originals += [annotation for annotation in annotations if get_entry(annotation, "/Subtype") != "/Link"]
    for annotation in originals:
        notices.update(_describe(annotation))
    # Accessibility tags refer to annotations too, and would carry them into the pack.
    for annotation in originals:
        annotation.clear()
    output = BytesIO()
    writer.write(output)
    return output, sorted(notices)


def _list_annotations(page: PageObject) -> list[Any]:
    return [annotation for annotation in as_list(page, "/Annots") if isinstance(annotation, dict)]


def _describe(annotation: Any) -> list[str]:
    kind = get_entry(annotation, "/Subtype")
    if kind == "/Widget":
        return [_FIELDS_NOTICE]
    if not _is_shown(annotation):
        return [_COMMENTS_NOTICE]
    if get_entry(annotation, "/Contents") and kind != "/FreeText":
        return [_COMMENTS_NOTICE, _MARKS_NOTICE]
    return [_MARKS_NOTICE]


def _is_shown(annotation: Any) -> bool:
    is_hidden = _get_option(annotation, AnnotationFlag.HIDDEN | AnnotationFlag.NO_VIEW)
    return not is_hidden and get_entry(annotation, "/Subtype") not in _NOTES


def _get_option(annotation: Any, flags: int) -> bool:
    return bool((get_entry(annotation, "/F") or 0) & flags)


def _flatten_page(writer: PdfWriter, page: PageObject, annotations: list[Any]) -> None:
    form_resources = get_entry(get_entry(writer.root_object, "/AcroForm"), "/DR")
    kept = ArrayObject()
    drawings = []
    for annotation in annotations:
        kind = get_entry(annotation, "/Subtype")
        if kind == "/Link":
            kept.append(getattr(annotation, "indirect_reference", None) or annotation)
        elif not _is_shown(annotation):
            continue
        elif kind == "/Widget" or _get_appearance(annotation) is not None:
            drawings.append(_draw(page, annotation, form_resources))
        else:
            kept.append(_copy_without_comment(annotation))
    page.update(entries(Annots=kept))
    if drawings:
        _draw_on_top(writer, page, drawings)


def _get_appearance(annotation: Any) -> Any:
    normal = get_entry(get_entry(annotation, "/AP"), "/N")
    if isinstance(normal, StreamObject):
        return normal
    state = get_entry(annotation, "/AS") or get_entry(annotation, "/V")
    chosen = get_entry(normal, str(state))
    return chosen if isinstance(chosen, StreamObject) else None


def _copy_without_comment(annotation: Any) -> Any:
    """Return a locked copy of a mark that has no stored appearance, for the viewer to draw."""
    keys = [*_POSITION_KEYS, *_STYLE_KEYS]
    if get_entry(annotation, "/Subtype") == "/FreeText":
        keys.append("/Contents")
    mark = entries(F=NumberObject(AnnotationFlag.PRINT | AnnotationFlag.READ_ONLY | AnnotationFlag.LOCKED))
    mark.update({key: value for key, value in annotation.items() if key in keys})
    return mark


def _draw(page: PageObject, annotation: Any, form_resources: Any) -> str:
    """Return the operators that draw an annotation, and add their resources to the page."""
    operators = []
    appearance = _get_appearance(annotation)
    if appearance is None:
        operators.append(_draw_background(annotation))
    elif placement := _place(page, annotation, appearance):
        if get_entry(annotation, "/Subtype") == "/Highlight":
            see_through = add_resource(page, "/ExtGState", entries(BM=NameObject("/Multiply")))
            operators.append(f"{see_through} gs")
        appearance.update(entries(Subtype=NameObject("/Form")))
        if form_resources and not get_entry(appearance, "/Resources"):
            appearance.update(entries(Resources=form_resources))
        name = add_resource(page, "/XObject", appearance.indirect_reference)
        operators.append(f"{format_operands(placement.ctm)} cm {name} Do")
    if get_entry(annotation, "/OC"):
        layer = add_resource(page, "/Properties", annotation.raw_get("/OC"))
        operators = [f"/OC {layer} BDC", *operators, "EMC"]
    return " ".join(["q", *operators, "Q"])


def _draw_background(field: Any) -> str:
    colour = as_list(get_entry(field, "/MK"), "/BG")
    if len(colour) not in _FILL_OPERATORS:
        return ""
    box = _measure(as_list(field, "/Rect"), Transformation())
    return f"{format_operands(colour)} {_FILL_OPERATORS[len(colour)]} {format_operands(box)} re f"


def _place(page: PageObject, annotation: Any, appearance: Any) -> Transformation | None:
    """Map the appearance onto the annotation's rectangle. Return None if it has no size, like an invisible signature."""
    matrix = as_list(appearance, "/Matrix")
    own_transformation = Transformation(tuple(matrix)) if matrix else Transformation()
    own_left, own_bottom, own_width, own_height = _measure(as_list(appearance, "/BBox"), own_transformation)
    left, bottom, width, height = _measure(as_list(annotation, "/Rect"), Transformation())
    if not (own_width and own_height and width and height):
        return None
    # Work from the top left corner, which stays put when a mark does not turn with its page.
    placement = Transformation().translate(-own_left, -own_bottom - own_height)
    placement = placement.scale(width / own_width, height / own_height)
    if _get_option(annotation, AnnotationFlag.NO_ROTATE):
        placement = placement.rotate(page.rotation)
    return placement.translate(left, bottom + height)


def _measure(box: list[float], transformation: Transformation) -> tuple[float, float, float, float]:
    """Return the left, bottom, width and height of a transformed box."""
    if not box:
        return 0, 0, 0, 0
    corners = [transformation.apply_on(corner) for corner in product(box[0::2], box[1::2])]
    xs, ys = zip(*corners, strict=True)
    return min(xs), min(ys), max(xs) - min(xs), max(ys) - min(ys)


def _draw_on_top(writer: PdfWriter, page: PageObject, drawings: list[str]) -> None:
    """Draw after the page's content. Balance its saves and restores, or its last transformation would move a box."""
    depth = 0
    lowest = 0
    content = page.get_contents()
    if content is not None:
        for _, operator in content.operations:
            depth += {b"q": 1, b"Q": -1}.get(operator, 0)
            lowest = min(lowest, depth)
    saves = 1 - lowest
    wrap_content(writer, page, before=["q"] * saves, after=["Q"] * (saves + depth) + drawings)


def _draw_missing_values(writer: PdfWriter, page: PageObject) -> bool:
    """Give an appearance to each filled-in field that needs one (ISO 32000-1, 12.7.3.3). Return whether any did."""
    form = get_entry(writer.root_object, "/AcroForm")
    is_out_of_date = get_entry(form, "/NeedAppearances") == BooleanObject(True)
    values = {}
    for number, field in enumerate(as_list(page, "/Annots")):
        if get_entry(field, "/Subtype") != "/Widget":
            continue
        _detach(field)
        # pypdf finds a field by its name, which others may share.
        name = str(number)
        field.update(entries(T=TextStringObject(name)))
        is_text = get_entry(field, "/FT") in ("/Tx", "/Ch")
        if get_entry(field, "/AP") and not (is_text and is_out_of_date):
            continue
        if value := _read_value(field):
            values[name] = value
            field.pop("/AP", None)
            style = get_entry(field, "/DA") or get_entry(form, "/DA")
            field.update(entries(FT=NameObject("/Tx"), DA=_size_to_fit(style if is_text else None)))
    if values:
        writer.update_page_form_field_values(page, values, auto_regenerate=None)
    return bool(values)


def _size_to_fit(style: str | None) -> TextStringObject:
    """Set the font size to 0, which means automatic. At any other size, pypdf cuts off a long answer."""
    return TextStringObject(re.sub(r"[\d.]+\s+Tf", "0 Tf", style or "/Helv 0 Tf 0 g"))


def _detach(field: Any) -> None:
    for key in _INHERITED_KEYS:
        value = field.get_inherited(key)
        if value is not None:
            field[NameObject(key)] = value
    field.pop("/Parent", None)


def _read_value(field: Any) -> str:
    if get_entry(field, "/FT") == "/Btn":
        state = get_entry(field, "/AS") or get_entry(field, "/V")
        return "X" if state and state != "/Off" else ""
    labels = dict(option for option in as_list(field, "/Opt") if isinstance(option, list))
    chosen = [value for value in as_list(field, "/V") if isinstance(value, str)]
    return ", ".join(labels.get(value, value) for value in chosen)
