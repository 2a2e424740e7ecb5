"""A served file has no location, and looks the same as the stored one."""

from io import BytesIO

import docx
import pytest
from hypothesis import given
from hypothesis import strategies as st
from PIL import ExifTags, Image, ImageOps
from pypdf import PdfReader, PdfWriter
from pypdf.generic import StreamObject

from signpost.photos.location import remove_location
from tests.factories.files import XMP, has_location, located_photo, pdf

pytestmark = pytest.mark.everyday

ROTATED = 6


def as_displayed(data):
    image = ImageOps.exif_transpose(Image.open(BytesIO(data)))
    return image.size, image.convert("RGB").tobytes()


def plain_photo(file_format):
    output = BytesIO()
    Image.new("RGB", (8, 8), "red").save(output, file_format)
    return output.getvalue()


def word_file(photo):
    document, output = docx.Document(), BytesIO()
    document.add_picture(BytesIO(photo))
    document.save(output)
    return output.getvalue()


def pdf_with(jpeg):
    """Return a PDF that holds the JPEG's own bytes, as word processors and scanners write it."""
    blank, output = BytesIO(), BytesIO()
    Image.open(BytesIO(jpeg)).save(blank, "PDF")
    writer = PdfWriter(clone_from=blank)
    StreamObject.set_data(writer.pages[0].images[0].indirect_reference.get_object(), jpeg)
    writer.write(output)
    return output.getvalue()


@pytest.mark.parametrize("file_format", ["JPEG", "PNG", "WEBP", "AVIF", "HEIF", "TIFF"])
def test_a_photo_loses_its_location_and_stays_upright(file_format):
    photo = located_photo(file_format, orientation=ROTATED)
    assert has_location(photo)

    cleaned = remove_location(photo)

    image = Image.open(BytesIO(cleaned))
    assert not has_location(cleaned)
    assert ExifTags.IFD.GPSInfo not in image.getexif()
    assert "Larkspur" not in str(image.info)
    assert as_displayed(cleaned) == as_displayed(photo)
    assert as_displayed(cleaned)[0] == (40, 60)


def test_a_gif_loses_the_location_in_its_xmp():
    extension = b"\x21\xff\x0bXMP DataXMP" + XMP + b"\x01" + bytes(range(255, -1, -1)) + b"\0"
    photo = plain_photo("GIF")[:-1] + extension + b";"

    cleaned = remove_location(photo)

    assert not has_location(cleaned)
    assert as_displayed(cleaned) == as_displayed(photo)


def test_a_jpeg_loses_its_thumbnail_captions_and_appended_files_but_keeps_its_colour_profile():
    thumbnail = b"JFXX\0\x10" + located_photo()
    segments = b"".join(
        marker + (len(content) + 2).to_bytes(2) + content
        for marker, content in [(b"\xff\xe0", thumbnail), (b"\xff\xed", b"Photoshop 3.0\0Larkspur")]
    )
    photo = located_photo(progressive=True, comment="Larkspur", icc_profile=b"profile")
    photo = photo[:2] + segments + photo[2:] + located_photo()

    cleaned = remove_location(photo)

    assert not has_location(cleaned)
    assert as_displayed(cleaned) == as_displayed(photo)
    assert Image.open(BytesIO(cleaned)).info["icc_profile"] == b"profile"


def test_every_page_of_a_tiff_loses_its_location():
    photo = located_photo("TIFF", save_all=True, append_images=[Image.new("RGB", (8, 8))])

    cleaned = remove_location(photo)

    assert not has_location(cleaned)
    assert Image.open(BytesIO(cleaned)).n_frames == 2


def test_a_photo_in_a_word_file_loses_its_location():
    cleaned = remove_location(word_file(located_photo()))

    assert not has_location(cleaned)
    assert len(docx.Document(BytesIO(cleaned)).inline_shapes) == 1


def test_a_photo_in_a_pdf_loses_its_location():
    leaflet = pdf_with(located_photo())
    assert has_location(leaflet)

    cleaned = remove_location(leaflet)

    assert not has_location(cleaned)
    assert PdfReader(BytesIO(cleaned), strict=True).pages[0].images[0].image.size == (60, 40)


def test_a_file_without_camera_details_keeps_its_hash():
    photos = [plain_photo(each) for each in ("JPEG", "PNG", "GIF", "WEBP", "TIFF")]
    for data in (*photos, word_file(photos[0]), pdf(), XMP, b"", b"PK\x03\x04 damaged"):
        assert remove_location(data) == data


@pytest.mark.parametrize("file_format", ["JPEG", "PNG", "WEBP"])
@given(changes=st.dictionaries(st.integers(12, 200), st.integers(0, 255), max_size=4), length=st.integers(0, 900))
def test_a_damaged_photo_raises_no_error(file_format, changes, length):
    photo = bytearray(located_photo(file_format, orientation=ROTATED))
    for position, value in changes.items():
        photo[position] = value

    assert len(remove_location(bytes(photo[:length]))) <= length + 40
