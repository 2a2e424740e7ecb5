"""Images for the demo's pages and documents. data/images has copies of the listings' scenes, and invented logos."""

from io import BytesIO
from typing import Any

from django.core.files.images import ImageFile
from wagtail.images.models import Image

from cms.starter.files import FOLDER
from signpost.blocks.media import IMAGE_RENDITIONS
from signpost.resources import package_path

_SCENES = package_path("cms.launch.demo", "data/images")
ILLUSTRATIONS = {
    "park": (_SCENES / "park.png", "A parent and two children in a park. One child uses a wheelchair."),
    "swimming": (_SCENES / "swimming.png", "Three children float in rubber rings in a swimming pool."),
    "school": (FOLDER / "pages/school.png", "Two pupils and a teacher outside a school. One pupil uses a wheelchair."),
    "bus": (FOLDER / "guides/bus.png", "A parent and child wait beside a yellow school bus."),
    "meeting": (_SCENES / "meeting.png", "Three people talk at a table."),
    "music": (_SCENES / "music.png", "Three children with a drum, under colourful musical notes."),
    "portrait": (_SCENES / "portrait.png", "A drawing of a smiling woman with long dark hair."),
    "forum": (_SCENES / "forum.png", "Parent Carer Forum"),
    "youth": (_SCENES / "youth.png", "Youth Voice"),
    "health": (_SCENES / "health.png", "Local Health Partners"),
}


def illustration(name: str) -> Image:
    """Return the illustration `name` (a key of `ILLUSTRATIONS`), adding it to the image library on first use."""
    title = f"{name.capitalize()} illustration"
    if existing := Image.objects.filter(title=title).first():
        return existing
    path, alt = ILLUSTRATIONS[name]
    content = BytesIO(path.read_bytes())
    image = Image.objects.create(title=title, description=alt, file=ImageFile(content, name=f"{name}.png"))
    image.get_file_hash()  # a starter page finds its picture in the library by its hash
    return image


def image_block(name: str, caption: str = "") -> dict[str, Any]:
    """Return the raw data of an image block that shows the illustration `name`."""
    image = illustration(name)
    image.get_renditions(*IMAGE_RENDITIONS)  # so that the first visitor does not wait for them
    return {"type": "image", "value": {"image": image.pk, "alt": image.description, "caption": caption}}
