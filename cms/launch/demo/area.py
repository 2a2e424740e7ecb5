"""Coventry, the demo's area."""

from cms.models import SiteSettings
from search.areas import actions
from search.areas.place_names import read_place_names
from search.models import CouncilArea
from signpost.resources import package_path

NAME = "Coventry"
CODE = "E08000026"
PLACE_NAMES = package_path("cms.launch.demo", "data") / "places.csv"


def build_area() -> CouncilArea:
    """Return Coventry with every CV postcode, because the demo has listings across Warwickshire."""
    return CouncilArea(codes=[CODE], postcode_letters=["CV"], districts=[f"CV{number}" for number in range(1, 8)])


def save_name() -> None:
    site = SiteSettings.for_default_site()
    site.area_name = NAME
    site.save()


def load() -> None:
    save_name()
    actions.replace_area(build_area())
    actions.replace_place_names(read_place_names(PLACE_NAMES))
