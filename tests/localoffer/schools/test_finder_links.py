"""Links to the schools finder, starting from a site with no schools."""

import pytest

from tests.factories.schools import make_school
from tests.localoffer.schools.support import FINDER_URL
from tests.localoffer.support.council import page

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("url", ["/", "/local-offer/"])
def test_finder_is_linked_once_there_are_schools(client, url):
    assert not page(client, url).select(f'a[href="{FINDER_URL}"]')
    assert not page(client, FINDER_URL).select("#school-filters")

    make_school()

    assert page(client, url).select(f'a[href="{FINDER_URL}"]')
