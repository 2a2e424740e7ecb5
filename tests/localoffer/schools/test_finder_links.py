"""Links to the schools finder, starting from a site with no schools."""

import pytest

from tests.factories.schools import make_school
from tests.localoffer.schools.test_finder import FINDER
from tests.localoffer.support.council import page

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("url", ["/", "/local-offer/"])
def test_finder_is_linked_once_there_are_schools(client, url):
    assert not page(client, url).select(f'a[href="{FINDER}"]')
    assert not page(client, FINDER).select("#school-filters")

    make_school()

    assert page(client, url).select(f'a[href="{FINDER}"]')
