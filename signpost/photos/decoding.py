"""Decode an uploaded or imported image within the limits, and make a copy that browsers can show."""

import math
import struct
from collections.abc import Iterator
from contextlib import contextmanager
from io import BytesIO
from pathlib import PurePath
from typing import IO

from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image, ImageOps
from pillow_heif import register_heif_opener

from signpost.inputs import limits

register_heif_opener()

FORMATS = ("JPEG", "PNG", "GIF", "WEBP", "AVIF", "HEIF")
# MPO is a JPEG with further pictures appended, such as a depth map.
CAMERA_FORMATS = ("JPEG", "MPO", "HEIF")
_WEB_EXTENSIONS = {"JPEG": "jpg", "MPO": "jpg", "PNG": "png", "GIF": "gif", "WEBP": "webp", "AVIF": "avif"}
# Wagtail decodes the whole original for every rendition, so a large one is stored smaller.
MAX_STORED_PIXELS = 13_000_000
REDUCED_PIXELS = 12_000_000
# The longest side of a picture that is shown in a page.
PAGE_SIDE = 1600
_JPEG_QUALITY = 90
# A Word file can repeat one picture many times, and each copy carries the colour profile.
_MAX_PROFILE_BYTES = 100_000


@contextmanager
def open_image(
    file: IO[bytes], *, formats: tuple[str, ...] = FORMATS, max_png_pixels: int = limits.MAX_PNG_PIXELS
) -> Iterator[Image.Image]:
    """Open an image, and check its size before any pixels are decoded.

    Raises ValidationError, on opening or when the block decodes a damaged file.
    """
    max_pixels = dict.fromkeys(CAMERA_FORMATS, limits.MAX_PHOTO_PIXELS) | {"PNG": max_png_pixels}
    try:
        with Image.open(file, formats=formats) as image:
            _validate_size(image, max_pixels.get(str(image.format), limits.MAX_IMAGE_PIXELS))
            yield image
    except Image.DecompressionBombError:
        raise ValidationError("The image has too many pixels. Choose a smaller copy.", code="too_many_pixels") from None
    except (OSError, EOFError, RuntimeError, SyntaxError, ValueError, struct.error):
        message = "The file is damaged, incomplete or in the wrong format. Choose a JPG, PNG, HEIC or WebP image."
        raise ValidationError(message, code="invalid_image") from None


def _validate_size(image: Image.Image, max_pixels: int) -> None:
    if image.width * image.height > max_pixels:
        limit = f"{max_pixels // 1_000_000} million pixels"
    elif max(image.size) > limits.MAX_IMAGE_SIDE:
        limit = f"{limits.MAX_IMAGE_SIDE:,} pixels a side"
    else:
        return
    message = f"The image is {image.width:,} by {image.height:,} pixels. Choose a copy with no more than {limit}."
    raise ValidationError(message, code="too_many_pixels")


def prepare_original(file: IO[bytes], name: str) -> SimpleUploadedFile:
    """Return the file for the image library, with the extension of its real format. Raises ValidationError.

    The content is unchanged unless it is very large, or browsers or Wagtail cannot show it.
    """
    with open_image(file) as image:
        if (pixels := image.width * image.height) > MAX_STORED_PIXELS:
            return make_web_copy(image, name, max_side=int(max(image.size) * math.sqrt(REDUCED_PIXELS / pixels)))
        if image.format not in _WEB_EXTENSIONS or image.mode == "I;16":
            return make_web_copy(image, name, max_side=max(image.size))
        image.load()  # only decoding shows that a file is incomplete
        file.seek(0)
        return _build_file(file.read(), name, image.format)


def make_web_copy(
    image: Image.Image, name: str, *, max_side: int, as_jpeg: bool = False, quality: int = _JPEG_QUALITY
) -> SimpleUploadedFile:
    """Return an upright JPEG or PNG without camera metadata. To save memory, this may alter `image`."""
    is_graphic = image.format in ("PNG", "GIF") or image.has_transparency_data
    image_format = "PNG" if is_graphic and not as_jpeg else "JPEG"
    copy = shrink(image, max_side)
    ImageOps.exif_transpose(copy, in_place=True)
    if as_jpeg and copy.mode == "RGBA":
        background = Image.new("RGBA", copy.size, "white")
        background.info = copy.info
        copy = Image.alpha_composite(background, copy).convert("RGB")
    return _build_file(encode(copy, image_format, quality=quality), name, image_format)


def shrink(image: Image.Image, max_side: int) -> Image.Image:
    """Return the image in RGB or RGBA mode, with no side over `max_side`. To save memory, this may alter `image`."""
    # A JPEG can be decoded at a fraction of its size.
    scale = max_side / max(*image.size, 1)
    image.draft(None, (math.ceil(image.width * scale), math.ceil(image.height * scale)))
    copy = to_rgb(image)
    if image.mode not in ("RGB", "RGBA"):
        copy.info.pop("icc_profile", None)  # it describes the colours before conversion
    copy.thumbnail((max_side, max_side))
    return copy


def encode(image: Image.Image, image_format: str, *, quality: int = _JPEG_QUALITY) -> bytes:
    """Return a file whose only metadata is the colour profile. This clears `image.info`."""
    profile = image.info.get("icc_profile")
    if not isinstance(profile, bytes) or len(profile) > _MAX_PROFILE_BYTES:
        profile = None
    image.info.clear()
    output = BytesIO()
    image.save(output, image_format, quality=quality, icc_profile=profile)
    return output.getvalue()


def to_rgb(image: Image.Image) -> Image.Image:
    """Return the image in RGB or RGBA mode, copying it only if it is in another."""
    if image.mode == "I;16":
        image = image.point(lambda value: value / 256)  # Pillow would clip 16-bit greys to white
    mode = "RGBA" if image.has_transparency_data else "RGB"
    return image if image.mode == mode else image.convert(mode)


def _build_file(content: bytes, name: str, image_format: str) -> SimpleUploadedFile:
    return SimpleUploadedFile(f"{PurePath(name).stem}.{_WEB_EXTENSIONS[image_format]}", content)
