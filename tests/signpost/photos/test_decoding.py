from importlib import import_module
from io import BytesIO

import pytest
from django.core.exceptions import ValidationError
from PIL import Image, ImageCms

from signpost.photos.decoding import prepare_original
from tests.errors import raises_code
from tests.factories.files import blank_image, has_location, located_photo

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize("name", ["IMG_1.HEIC", "IMG_1.heif", "IMG_1.jpg"])
def test_heic_becomes_an_upright_jpeg_with_its_colours_and_no_location(name):
    profile = ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes()

    file = prepare_original(BytesIO(located_photo("HEIF", orientation=6, icc_profile=profile)), name)

    assert not has_location(file.read())
    image = Image.open(file)
    assert (file.name, image.format, image.size, dict(image.getexif())) == ("IMG_1.jpg", "JPEG", (40, 60), {})
    assert image.getpixel((20, 5)) == pytest.approx((255, 0, 0), abs=10)
    assert image.info["icc_profile"] == profile


@pytest.mark.parametrize("extension", ["png", "gif", "webp", "avif"])
def test_a_web_image_is_unchanged_apart_from_a_wrong_extension(extension):
    content = located_photo(extension)

    file = prepare_original(BytesIO(content), "garden.jpg")

    assert (file.name, file.read()) == (f"garden.{extension}", content)


def test_a_48_megapixel_photo_is_reduced():
    assert Image.open(prepare_original(BytesIO(blank_image(8000, 6000, "JPEG")), "a.jpg")).size == (4000, 3000)


def test_a_16_bit_scan_keeps_its_greys():
    scan = BytesIO()
    Image.new("I;16", (4, 4), 0x8000).save(scan, "PNG")

    assert Image.open(prepare_original(scan, "scan.png")).getpixel((0, 0)) == (128, 128, 128)


@pytest.mark.parametrize("file_format", ["JPEG", "PNG", "GIF", "WEBP", "AVIF", "HEIF"])
def test_a_truncated_file_is_refused(file_format):
    import_module("signpost.exports.to_pdf")  # as in a worker that has made a PDF
    whole = BytesIO()
    Image.radial_gradient("L").save(whole, file_format)

    with raises_code(ValidationError, "invalid_image"):
        prepare_original(BytesIO(whole.getvalue()[:-100]), "a.jpg")


@pytest.mark.filterwarnings("ignore::PIL.Image.DecompressionBombWarning")
@pytest.mark.parametrize("image", [(11_000, 11_000), (14_000, 14_000), (1, 70_000), (6000, 5000, "GIF")])
def test_too_many_pixels_are_refused_from_the_header_alone(image):
    with raises_code(ValidationError, "too_many_pixels"):
        prepare_original(BytesIO(blank_image(*image)[:-40]), "a.png")
