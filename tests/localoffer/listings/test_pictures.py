"""The picture that each listing gets."""

from pathlib import PurePath

import pytest
import yaml
from django.contrib.staticfiles import finders
from wagtail.images.models import Image

from localoffer.imports.actions.run import import_services
from localoffer.listings.pictures import Picture, choose_picture
from localoffer.models import Service
from localoffer.models.services.scenes import Scene
from signpost.resources import package_path
from tests.localoffer.support.council import page, topics
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("directory")


@pytest.mark.parametrize(
    ("name", "fields", "expected"),
    [
        ("Castle Park", {"is_place_to_go": True}, "park"),
        ("Tumbles", {"is_place_to_go": True, "description": "A soft play beside the pool."}, "soft-play"),
        ("Three Bridges Shopping Centre", {"is_place_to_go": True}, "signpost"),
        ("Cycling at Coombe Park", {"kind": "activity"}, "cycling"),
        ("Park Road Dancers", {"kind": "activity"}, "dance"),
        ("Otters", {"kind": "activity", "description": "Learn to swim."}, "pool"),
        ("Friday Club", {"kind": "activity"}, "signpost"),
        ("Open day", {"kind": "event"}, "signpost"),
        ("Friday Youth Club", {"kind": "activity"}, "youth-club"),
        ("Warm water sessions", {"kind": "activity", "description": "Our pool is as warm as you like."}, "signpost"),
        ("Waymarkers", {"kind": "activity", "description": "We meet weekly. Try cooking, art or judo."}, "signpost"),
        ("Listening trail", {"kind": "event", "description": "A museum visit for blind children."}, "museum"),
        ("Swimming lessons", {}, "pool"),
        ("Music therapy", {}, "signpost"),
        ("Dads together", {"kind": "support_group"}, "parents-group"),
        ("Judo", {"kind": "activity", "drawing": "sport"}, "sport"),
        ("Judo", {"kind": "activity", "drawing": "none"}, ""),
        ("Art club", {"kind": "activity", "description": "For bereaved children."}, ""),
        ("Coffee morning", {"kind": "support_group", "description": "For survivors of domestic abuse."}, ""),
        ("Crisis line", {"kind": "helpline"}, ""),
        ("Haven play group", {"kind": "activity", "is_about_danger": True}, ""),
    ],
)
def test_the_drawing(name, fields, expected):
    listing = Service.objects.create(name=name, **fields)
    assert PurePath(choose_picture(listing).drawing).stem == expected


def test_a_service_has_its_topics_illustration_on_its_card_and_page(client):
    import_services([a_service("Benefits desk", attributes=topics("Money and benefits"))], source="feed")

    card = page(client, "/local-offer/search/", q="benefits desk").select_one(".card__photo")
    large = page(client, Service.objects.get().get_absolute_url()).select_one(".listing__photo")
    for image in (card, large):
        assert image["src"].endswith("/illustrations/money.svg")
        assert image["alt"] == ""


def test_an_activity_of_no_known_sort_has_the_picture_for_things_to_do():
    club = a_service("Otters", send={"kind": "activity"}, attributes=topics("Health and therapies", "Things to do"))
    import_services([club], source="feed")

    assert choose_picture(Service.objects.get()).drawing.endswith("/kite.svg")


def test_a_photo_wins():
    photo = Image.objects.create(title="Pool", file="pool.png", width=1, height=1)
    listing = Service.objects.create(name="Lido", drawing=Scene.POOL, photo=photo)
    assert choose_picture(listing) == Picture(photo="/local-offer/services/lido/thumbnail/")


def test_every_sort_has_a_scene_and_a_file():
    sorts = yaml.safe_load(package_path("localoffer", "data/sorts.yaml").read_text()).keys() - {"other"}
    assert sorts == set(Scene.values) - {Scene.NONE}
    assert [sort for sort in sorts if not finders.find(f"localoffer/scenes/{sort}.svg")] == []
