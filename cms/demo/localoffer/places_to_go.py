"""The editor's answers to which of the demo's listings are places to go."""

from localoffer.models import Service

NAMES = (
    "Clamberdown soft play: SEND sessions",
    "Cogwheel Transport Museum",
    "Copperbeech Park playground and Changing Places toilet",
    "Hazelmoor Country Park",
    "Jumblewood Play Barn",
    "Libraries: story bags and calm corners",
    "Minnowbrook Leisure Pool",
    "The Glow Room: a sensory room to yourselves",
)


def load() -> None:
    Service.objects.filter(name__in=NAMES).update(is_place_to_go=True)
    Service.history.filter(name__in=NAMES).update(is_place_to_go=True)
