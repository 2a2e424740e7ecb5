"""The logo and the brand colour."""

import pytest
from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from wagtail.images.models import Image
from wagtail.images.tests.utils import get_test_image_file

from cms.models import SiteSettings
from cms.models.settings import validate_brand_colour
from tests.errors import raises_code

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("colour", "code"), [("#777777", "low_contrast"), ("#ffdd00", "low_contrast"), ("red", "invalid_colour")]
)
def test_a_colour_must_be_readable_behind_white_text(colour, code):
    with raises_code(ValidationError, code):
        validate_brand_colour(colour)


def test_the_lightest_grey_that_meets_wcag_is_accepted():
    assert validate_brand_colour("#767676") is None


@pytest.mark.django_db
@pytest.mark.parametrize("path", ["/", "/account/login/"])
def test_pages_show_the_logo_and_link_to_the_colour(client, path):
    logo = Image.objects.create(title="Logo", file=get_test_image_file())
    SiteSettings.objects.update(logo=logo, brand_colour="#7a1f3d", council_name="Example Council")

    page = BeautifulSoup(client.get(path).text, "html.parser")

    assert page.select_one("header img")["alt"] == "Example Council"
    stylesheet = client.get(page.select("link[rel=stylesheet]")[1]["href"])
    assert stylesheet["Content-Type"] == "text/css"
    assert "--govuk-brand-colour:#7a1f3d;" in stylesheet.text
