"""The editor's answers to which of the demo's listings are places to go."""

import json

from localoffer.models import Service
from signpost.resources import package_path

FILE = package_path("cms.demo", "data/services/places-to-go.json")
# Places among the listings in the other files.
NAMES = (
    "Clamberdown soft play: SEND sessions",
    "Copperbeech Park playground and Changing Places toilet",
    "Libraries: story bags and calm corners",
    "The Glow Room: a sensory room to yourselves",
)


def load() -> None:
    names = [*NAMES, *(place["name"] for place in json.loads(FILE.read_text()))]
    Service.objects.filter(name__in=names).update(is_place_to_go=True)
    Service.history.filter(name__in=names).update(is_place_to_go=True)
