"""Make a web copy of a picture as Word shows it."""

from base64 import b64encode
from io import BytesIO

from django.core.exceptions import ValidationError
from PIL import Image, ImageOps

from signpost.inputs import limits
from signpost.inputs.limits import LimitError
from signpost.photos.decoding import CAMERA_FORMATS, FORMATS, PAGE_SIDE, encode, open_image, shrink
from signpost.word.appearance.palette import parse_fraction
from signpost.word.elements import Element, find, find_all, is_on
from signpost.word.package import Package

_FORMATS = (*FORMATS, "BMP", "TIFF")
_SIDES = ("left", "top", "right", "bottom")
# A thinner strip is a trimmed border, with no room for a line of text.
_MIN_HIDING_CROP = 0.02


class Pictures:
    def __init__(self, package: Package) -> None:
        self._package = package
        self._count = self._pixels = 0

    def to_data_url(self, reference: Element) -> str | None:
        """Return the picture of an `a:blip` or `v:imagedata`, without its metadata, or None if it cannot be read."""
        part = self._package.parts.get(find(reference, "@r:embed | @r:id"))
        if part is None:
            return None
        try:
            with open_image(BytesIO(self._package.archive.read(part)), formats=_FORMATS) as source:
                source.draft(None, (PAGE_SIDE, PAGE_SIDE))
                self._check_limits(source)
                image_format = "jpeg" if source.format in CAMERA_FORMATS and not source.has_transparency_data else "png"
                content = encode(_transform(source, reference), image_format)
        except ValidationError:
            return None
        return f"data:image/{image_format};base64,{b64encode(content).decode()}"

    def _check_limits(self, source: Image.Image) -> None:
        self._count += 1
        self._pixels += source.width * source.height
        if self._count > limits.MAX_WORD_PICTURES or self._pixels > limits.MAX_WORD_PIXELS:
            raise LimitError("has too many pictures, or they are too large", code="too_many_pictures")


def has_cropped_picture(root: Element) -> bool:
    for reference in find_all(root, ".//a:blip | .//v:imagedata"):
        if any(_get_crop(reference, side) >= _MIN_HIDING_CROP for side in _SIDES):
            return True
    return False


def _transform(source: Image.Image, reference: Element) -> Image.Image:
    """Crop, flip and rotate. The file keeps the part that was cropped off, which its author may not want seen."""
    transform = find(reference, "../../*/a:xfrm")
    settings = {} if transform is None else transform.attrib
    degrees = int(settings.get("rot", 0)) / 60_000
    # Word records a camera's orientation as a rotation. Other programs leave it in the picture.
    if not degrees:
        ImageOps.exif_transpose(source, in_place=True)
    left, top, right, bottom = (max(_get_crop(reference, side), 0) for side in _SIDES)
    width, height = source.size
    picture = source.crop((left * width, top * height, (1 - right) * width, (1 - bottom) * height))
    picture = shrink(picture, PAGE_SIDE)
    if is_on(settings.get("flipH")):
        picture = ImageOps.mirror(picture)
    if is_on(settings.get("flipV")):
        picture = ImageOps.flip(picture)
    return picture.rotate(-degrees, Image.Resampling.BICUBIC, expand=True, fillcolor="white")


def _get_crop(reference: Element, side: str) -> float:
    """Return the fraction that is cropped from one side."""
    if value := find(reference, f"../a:srcRect/@{side[0]}"):
        return parse_fraction(value)
    value = reference.get(f"crop{side}", "0")
    return int(value[:-1]) / 65_536 if value.endswith("f") else float(value)
