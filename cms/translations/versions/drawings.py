"""The drawings that Signpost supplies for Easy Read sentences."""

from io import BytesIO

from django.core.files.images import ImageFile
from wagtail.images.models import Image

from signpost.resources import package_path

_FOLDER = package_path("cms", "data/drawings")


def add_drawings() -> dict[str, Image]:
    """Add any that the image library lacks, and return them all by their files' names."""
    drawings = {}
    for path in sorted(_FOLDER.glob("*.png"), reverse=True):  # the chooser shows the newest first
        title = f"Drawing: {path.stem.replace('-', ' ')}"
        image = Image.objects.filter(title=title).first()
        if image is None:
            file = ImageFile(BytesIO(path.read_bytes()), name=path.name)
            image = Image.objects.create(title=title, file=file)
        drawings[path.stem] = image
    return drawings
