"""Illustrations for the demo site. Those that no starter page uses are drawn with Pillow when the demo loads."""

from collections.abc import Callable
from io import BytesIO
from pathlib import Path
from typing import Any

from django.core.files.images import ImageFile
from PIL import Image as PillowImage
from PIL.ImageDraw import ImageDraw
from wagtail.images.models import Image

from cms.starter.files import FOLDER
from signpost.blocks.media import IMAGE_RENDITIONS
from signpost.resources import package_path

SIZE = (1600, 900)
NAVY, TEAL, CORAL, GOLD, PLUM = "#23395b", "#1b8a8f", "#e4674f", "#f6c445", "#7b4b94"
SKY, WHITE, GRASS, LEAF, WOOD = "#d6ecf7", "#ffffff", "#8cc084", "#4f9164", "#a9744f"
SKIN = ("#f1c6a3", "#8d5a3b", "#c98e62")


def _person(draw: ImageDraw, x: int, ground: int, height: int, colour: str, skin: int) -> None:
    unit = height / 10
    for leg in (x - 0.6 * unit, x + 0.6 * unit):
        draw.rounded_rectangle((leg - 0.45 * unit, ground - 4.5 * unit, leg + 0.45 * unit, ground), unit / 3, NAVY)
    for side in (-unit, unit):
        hand = (x + 2.2 * side, ground - 4.4 * unit)
        draw.line([(x + 1.05 * side, ground - 6.9 * unit), hand], colour, round(0.75 * unit))
        draw.circle(hand, 0.42 * unit, SKIN[skin])
    draw.rounded_rectangle((x - 1.5 * unit, ground - 7.6 * unit, x + 1.5 * unit, ground - 3.4 * unit), unit, colour)
    _head(draw, x, ground - 8.9 * unit, 1.15 * unit, skin)


def _head(draw: ImageDraw, x: float, y: float, radius: float, skin: int) -> None:
    draw.circle((x, y - radius / 5), radius * 1.08, "#3a2a24")
    draw.circle((x, y + radius / 10), radius * 0.92, SKIN[skin])
    for eye in (x - radius / 3, x + radius / 3):
        draw.circle((eye, y), radius / 10, NAVY)
    draw.arc((x - radius / 2.5, y, x + radius / 2.5, y + radius / 1.6), 25, 155, NAVY, 3)


def _wheelchair_user(draw: ImageDraw, x: int, ground: int, colour: str) -> None:
    draw.line([(x, ground - 105), (x + 95, ground - 105), (x + 115, ground - 30)], NAVY, 30, "curve")
    draw.rounded_rectangle((x - 40, ground - 215, x + 40, ground - 90), 28, colour)
    _head(draw, x, ground - 252, 34, 1)
    draw.circle((x - 5, ground - 68), 68, outline="#44505c", width=12)
    draw.circle((x - 5, ground - 68), 12, "#44505c")
    draw.circle((x + 100, ground - 14), 14, "#44505c")


def _tree(draw: ImageDraw, x: int, ground: int) -> None:
    draw.rectangle((x - 18, ground - 220, x + 18, ground), WOOD)
    for across, up, radius in ((-70, 250, 85), (70, 250, 85), (0, 330, 105)):
        draw.circle((x + across, ground - up), radius, LEAF)


def _outdoors(draw: ImageDraw) -> None:
    draw.circle((1400, 150), 80, GOLD)
    for x, y in ((220, 130), (960, 90)):
        draw.rounded_rectangle((x, y, x + 260, y + 64), 32, WHITE)
        draw.circle((x + 110, y + 6), 52, WHITE)
    draw.ellipse((-400, 500, 900, 1100), "#b3d7a8")
    draw.ellipse((600, 470, 2100, 1150), "#a2cd97")
    draw.rectangle((0, 680, *SIZE), GRASS)


def _park(draw: ImageDraw) -> None:
    _outdoors(draw)
    _tree(draw, 190, 730)
    _tree(draw, 1420, 710)
    draw.line((1020, 640, 1200, 330), NAVY, 3)
    draw.polygon([(1230, 190), (1285, 275), (1200, 335), (1165, 245)], CORAL)
    _person(draw, 500, 810, 410, TEAL, 1)
    _wheelchair_user(draw, 690, 810, GOLD)
    _person(draw, 990, 810, 270, PLUM, 0)


def _swimming(draw: ImageDraw) -> None:
    for index, x in enumerate(range(0, SIZE[0], 100)):
        draw.polygon([(x + 8, 70), (x + 92, 70), (x + 50, 160)], (CORAL, GOLD, TEAL, PLUM)[index % 4])
    draw.line((0, 70, SIZE[0], 70), NAVY, 4)
    draw.rectangle((0, 400, *SIZE), "#6cc0e0")
    for x, y, colour, skin in ((380, 560, CORAL, 1), (800, 500, GOLD, 0), (1220, 590, PLUM, 2)):
        draw.ellipse((x - 190, y + 10, x + 190, y + 130), "#9ad6ec")
        draw.ellipse((x - 145, y - 20, x + 145, y + 100), colour)
        draw.rounded_rectangle((x - 62, y - 70, x + 62, y + 40), 40, NAVY)
        _head(draw, x, y - 125, 62, skin)
    draw.circle((1020, 340), 48, WHITE)
    draw.pieslice((972, 292, 1068, 388), 200, 320, CORAL)
    draw.pieslice((972, 292, 1068, 388), 20, 140, TEAL)
    for x in range(-40, SIZE[0], 160):
        draw.circle((x, 930), 120, "#4aa8d0")


def _meeting(draw: ImageDraw) -> None:
    draw.rectangle((0, 0, *SIZE), "#f8eedd")
    draw.rectangle((0, 740, *SIZE), "#e2cfb0")
    draw.rounded_rectangle((480, 70, 1120, 320), 16, WHITE, NAVY, 6)
    for index in range(10):
        x, y = 530 + index % 5 * 114, 105 + index // 5 * 100
        draw.rectangle((x, y, x + 84, y + 78), (GOLD, GRASS, CORAL)[index % 3])
    for index, colour in enumerate((TEAL, CORAL, PLUM, GOLD, LEAF)):
        _person(draw, 340 + index * 230, 810, 440, colour, index % 3)
    draw.rounded_rectangle((200, 630, 1400, 680), 20, WOOD)
    for x in (230, 1340):
        draw.rectangle((x, 680, x + 30, 840), WOOD)


def _room(draw: ImageDraw, wall: str = "#f8eedd") -> None:
    draw.rectangle((0, 0, *SIZE), wall)
    draw.rectangle((0, 720, *SIZE), "#e2cfb0")


def _sport(draw: ImageDraw) -> None:
    _outdoors(draw)
    for x in range(880, 1400, 65):
        draw.line((x, 380, x, 720), WHITE, 4)
    draw.line([(880, 720), (880, 380), (1400, 380), (1400, 720)], WHITE, 22, "curve")
    _person(draw, 1140, 760, 330, PLUM, 0)
    _person(draw, 330, 830, 400, CORAL, 2)
    _wheelchair_user(draw, 560, 830, CORAL)
    draw.circle((820, 780), 62, WHITE, NAVY, 6)
    draw.regular_polygon((820, 780, 30), 5, fill=NAVY)


def _cycling(draw: ImageDraw) -> None:
    _outdoors(draw)
    _tree(draw, 1380, 720)
    _person(draw, 340, 840, 480, PLUM, 1)
    for x in (640, 690, 1120):
        draw.circle((x, 720), 125, outline=NAVY, width=20)
    draw.line([(1060, 530), (780, 540), (690, 720), (890, 720), (1060, 530)], CORAL, 22, "curve")
    draw.line([(1120, 720), (1035, 440), (960, 430)], CORAL, 22, "curve")
    draw.line((890, 720, 755, 490), CORAL, 22)
    draw.rounded_rectangle((690, 465, 830, 500), 18, NAVY)


def _art(draw: ImageDraw) -> None:
    _room(draw)
    draw.line([(600, 830), (800, 90), (1000, 830)], WOOD, 28)
    draw.rounded_rectangle((510, 170, 1090, 600), 12, WHITE, WOOD, 10)
    for index, colour in enumerate((CORAL, GOLD, LEAF, TEAL)):
        inset = index * 42
        draw.arc((560 + inset, 260 + inset, 1040 - inset, 800 - inset), 180, 360, colour, 42)
        draw.rounded_rectangle((660 + index * 74, 760, 720 + index * 74, 840), 12, colour)
    _person(draw, 340, 840, 520, TEAL, 1)
    _person(draw, 1260, 840, 450, CORAL, 0)


def _museum(draw: ImageDraw) -> None:
    _outdoors(draw)
    draw.rectangle((470, 330, 1130, 760), GOLD)
    draw.polygon([(410, 330), (800, 110), (1190, 330)], CORAL)
    for x in (500, 620, 920, 1040):
        draw.rectangle((x, 330, x + 60, 760), WHITE)
    draw.rectangle((720, 500, 880, 760), NAVY)
    _wheelchair_user(draw, 300, 840, PLUM)
    _person(draw, 1280, 840, 400, TEAL, 1)


def _music(draw: ImageDraw) -> None:
    _room(draw, "#eadff2")
    for index, colour in enumerate((TEAL, CORAL, PLUM, LEAF, CORAL)):
        x, y = 300 + index * 240, 230 + index % 2 * 70
        draw.circle((x, y), 42, colour)
        draw.line([(x + 34, y), (x + 34, y - 150), (x + 95, y - 105)], colour, 16, "curve")
    _person(draw, 420, 840, 440, GOLD, 2)
    _person(draw, 800, 820, 450, TEAL, 0)
    draw.rectangle((680, 680, 920, 840), CORAL)
    draw.ellipse((680, 640, 920, 720), WHITE, NAVY, 6)
    _wheelchair_user(draw, 1170, 840, PLUM)


def _theatre(draw: ImageDraw) -> None:
    _room(draw, NAVY)
    draw.polygon([(800, -200), (1250, 720), (350, 720)], "#fdf0c2")
    for x in (-260, 1260):
        draw.ellipse((x, -600, x + 600, 800), CORAL)
    for x in range(0, 1700, 200):
        draw.circle((x, 0), 110, "#c24f3a")
    _person(draw, 670, 790, 450, PLUM, 1)
    _person(draw, 930, 790, 390, TEAL, 0)


def _farm(draw: ImageDraw) -> None:
    _outdoors(draw)
    _tree(draw, 230, 700)
    for x in (560, 640, 820, 890):
        draw.rounded_rectangle((x, 600, x + 48, 830), 16, WOOD)
    draw.line((550, 500, 480, 690), "#3a2a24", 40)
    draw.rounded_rectangle((530, 470, 950, 670), 95, WOOD)
    draw.line((830, 485, 930, 300), "#3a2a24", 50)
    draw.polygon(
        [(820, 520), (945, 300), (960, 235), (995, 300), (1125, 395), (1090, 455), (995, 420), (940, 600)], WOOD
    )
    draw.circle((1005, 350), 11, NAVY)
    _person(draw, 1250, 830, 400, CORAL, 1)


def _play(draw: ImageDraw) -> None:
    _room(draw, SKY)
    for row in range(4):
        for column in range(4 - row):
            x, y = 500 + row * 75 + column * 150, 690 - row * 140
            draw.rounded_rectangle((x, y, x + 142, y + 132), 18, (CORAL, GOLD, TEAL, PLUM)[(row * 2 + column) % 4])
    _person(draw, 340, 840, 430, LEAF, 0)
    _person(draw, 1260, 840, 480, GOLD, 1)


def _cooking(draw: ImageDraw) -> None:
    _room(draw, "#e3f1df")
    _person(draw, 450, 850, 640, PLUM, 2)
    _person(draw, 1150, 850, 590, GOLD, 0)
    draw.rectangle((220, 630, 1380, 860), TEAL)
    draw.rounded_rectangle((190, 600, 1410, 650), 16, WOOD)
    draw.rounded_rectangle((670, 430, 930, 600), 30, CORAL)
    draw.rounded_rectangle((630, 425, 970, 455), 14, NAVY)
    for x, y in ((770, 360), (830, 280), (780, 190)):
        draw.circle((x, y), 44, WHITE)


def _screen(draw: ImageDraw) -> None:
    _room(draw, "#eadff2")
    draw.rounded_rectangle((380, 80, 1220, 540), 24, SKY, NAVY, 20)
    draw.polygon([(400, 520), (640, 240), (820, 430), (950, 320), (1200, 520)], LEAF)
    draw.circle((1060, 200), 55, GOLD)
    for x, hair in ((520, "#3a2a24"), (800, WOOD), (1080, "#3a2a24")):
        draw.circle((x, 610), 78, hair)
        draw.rounded_rectangle((x - 130, 660, x + 130, 870), 50, CORAL)


ILLUSTRATIONS: dict[str, tuple[Path | Callable[[ImageDraw], None], str]] = {
    "park": (_park, "A parent and two children in a park. One child uses a wheelchair and the other flies a kite."),
    "swimming": (_swimming, "Three children float in rubber rings in a swimming pool."),
    "school": (FOLDER / "pages/school.png", "Two pupils and a teacher outside a school. One pupil uses a wheelchair."),
    "bus": (FOLDER / "guides/bus.png", "A parent and child wait beside a yellow school bus."),
    "meeting": (_meeting, "Five people at a table, in front of a board of sticky notes."),
    "sport": (_sport, "Three children play with a ball near a goal. One uses a wheelchair."),
    "cycling": (_cycling, "A young person stands beside a red tricycle in a park."),
    "art": (_art, "Two children beside an easel with a painting of a rainbow."),
    "museum": (_museum, "Two children outside a museum with a level entrance. One uses a wheelchair."),
    "music": (_music, "Three children with a drum, under colourful musical notes."),
    "theatre": (_theatre, "Two young people in a spotlight on a stage."),
    "farm": (_farm, "A child meets a brown pony in a field."),
    "play": (_play, "Two children beside a tower of big coloured blocks."),
    "cooking": (_cooking, "Two young people at a kitchen counter with a steaming pan."),
    "screen": (_screen, "Three people in red seats watch a big screen."),
}


def illustration(name: str) -> Image:
    """Return the illustration `name` (a key of `ILLUSTRATIONS`), adding it to the image library on first use."""
    title = f"{name.capitalize()} illustration"
    if existing := Image.objects.filter(title=title).first():
        return existing
    scene, alt = ILLUSTRATIONS[name]
    content = BytesIO(scene.read_bytes()) if isinstance(scene, Path) else _draw(scene)
    image = Image.objects.create(title=title, description=alt, file=ImageFile(content, name=f"{name}.png"))
    image.get_file_hash()  # a starter page finds its picture in the library by its hash
    return image


def _draw(draw_scene: Callable[[ImageDraw], None]) -> BytesIO:
    canvas = PillowImage.new("RGB", SIZE, SKY)
    draw_scene(ImageDraw(canvas))
    output = BytesIO()
    # Pillow does not anti-alias shapes, so scale down to smooth their edges.
    canvas.resize((1200, 675), PillowImage.Resampling.LANCZOS).save(output, "PNG")
    return output


def easy_read_picture(name: str, sentence: str) -> Image:
    """Add the picture that was drawn for an easy read sentence to the image library."""
    content = BytesIO(package_path("cms.demo", f"data/easy-read/{name}.png").read_bytes())
    title = f"Easy read: {name.replace('-', ' ')}"
    return Image.objects.create(title=title, description=sentence, file=ImageFile(content, name=f"{name}.png"))


def image_block(name: str, caption: str = "") -> dict[str, Any]:
    """Return the raw data of an image block that shows the illustration `name`."""
    image = illustration(name)
    image.get_renditions(*IMAGE_RENDITIONS)  # so that the first visitor does not wait for them
    return {"type": "image", "value": {"image": image.pk, "alt": image.description, "caption": caption}}
