"""If two snapshots differ in anything that a reader can see or follow, the comparison says so."""

import json
from copy import deepcopy
from io import BytesIO
from random import Random

import nh3
import pytest
from django.conf import settings
from django.core.files.images import ImageFile
from django.template.loader import render_to_string
from PIL import Image as PillowImage
from wagtail.images.models import Image

from cms.models import StrategyPage
from governance.core.files import snapshot_html
from governance.documents import text_diff
from governance.documents.pages import READABLE_ATTRIBUTES, READABLE_TAGS
from governance.models import Pin
from signpost.blocks import ContentStreamBlock
from tests.governance.support import approval_rounds
from tests.properties import examples

pytestmark = pytest.mark.django_db

GOVERNED_BLOCKS = StrategyPage.body.field.stream_block.child_blocks
# An editor's note is never shown to a reader.
KINDS = sorted({*GOVERNED_BLOCKS, *ContentStreamBlock().child_blocks, "plan"} - {"editor_note"})
NEW_WORD = "zebra"
RICH = (
    '<p>Ask <b>your</b> school or your <a href="https://example.org/a">local team</a> for 102 words.</p>'
    "<ol><li>Call</li><li>Write</li></ol>"
)
RICH_EDITS = [
    ("words", NEW_WORD),
    ("org/a", f"org/{NEW_WORD}"),
    ("b>", "i>"),
    ("b>", "code>"),
    ("ol>", "ul>"),
    ("h3>", "h4>"),
    ("102", "10<sup>2</sup>"),
    ("Call", "<s>Call</s>"),
    (" for ", "<br>for "),
    (" for ", "</p><p>for "),
    (" team</a>", "</a> team"),
    ("<b>your</b> school or your", "your school or <b>your</b>"),
    ("</p><ol>", "</p><hr><ol>"),
    ("</li><li>", "</li></ol><ol><li>"),
    ("</li><li>Write</li>", "<ol><li>Write</li></ol></li>"),
]
# The fields that do not take free text.
CHOICES = {
    "style": ["information", "warning"],
    "url": ["https://www.youtube.com/watch?v=aaaaaaaaaaa", "https://www.youtube.com/watch?v=bbbbbbbbbbb"],
    "chart": [snapshot_html.data_url("image/png", data) for data in (b"one", b"two")],
}
# These are shown only through other fields.
FIXED = ("type", "status")


@pytest.fixture
def choices():
    images = []
    for colour in ("red", "blue"):
        file = BytesIO()
        PillowImage.new("RGB", (4, 3), colour).save(file, "PNG")
        images.append(Image.objects.create(title="Kites", file=ImageFile(file, f"{colour}.png")).pk)
    files = [approval_rounds.document(data=data).pk for data in (b"one", b"two")]
    return CHOICES | {"image": images, "portrait": images, "attachment": files}


def make_samples(choices):
    """Return a value for each kind of block. A live block's is the data that it shows."""
    image = choices["image"][0]
    link = {"title": "Waiting times", "url": choices["url"][0]}
    titled = [{"title": "Ask", "text": RICH}, {"title": "Wait", "text": RICH}]
    status = {"status": "green", "status_label": "On track"}
    action = {"number": "1", "due_text": "in May", "owner_title": "Director", "milestones": [{"title": "Start"}]}
    columns = [{"type": "text", "heading": heading} for heading in ("Action", "Council", "NHS")]
    samples = {
        "heading": "Our aims",
        "paragraph": f"<h3>Help</h3>{RICH}",
        "image": {"image": image, "alt": "Kites", "caption": "Summer club"},
        "table": {
            "caption": "Who pays",
            "columns": [*columns, {"type": "rich", "heading": "Notes"}],
            "rows": [{"values": ["Therapy", "Yes", "", RICH]}, {"values": ["Travel", "", "Yes", RICH]}],
        },
        "callout": {"style": "warning", "text": RICH},
        "steps": titled,
        "accordion": titled,
        "quote": {"text": RICH, "attribution": "A parent"},
        "attachment": choices["attachment"][0],
        "video": link,
        "easy_read": [{"image": image, "text": "We listen"}, {"image": image, "text": "We help"}],
        "priorities": [{"title": "Early", "text": "Help sooner"}, {"title": "Local", "text": "Help nearer"}],
        "key_figures": [{"figure": "3,100", "text": "children wait"}, {"figure": "1 in 5", "text": "need help"}],
        "foreword": {"text": RICH, "name": "The chair", "role": "Parent carer", "portrait": image},
        "shared_contact": {"name": "SEND team", "details": {"phone": "01632 960001", "url": link["url"]}},
        "listings_by_topic": {**link, "listings": [{**link, "summary": "A club"}]},
        "indicator_chart": {
            **link,
            "chart": choices["chart"][0],
            "description": "Rising",
            "columns": ["Year", "Weeks"],
            "rows": [["2025", "20"], ["2026", "12"]],
        },
        "plan_priority": {**link, **status, "year": "2026", "description": "Sooner", "actions": [link | status]},
        "plan": {
            "ambitions": ["Be heard"],
            "priorities": [
                {"number": "1", "title": "Early", "actions": [action | {"title": "Hire"}, action | {"title": "Train"}]}
            ],
        },
    }
    return json.loads(json.dumps(samples))  # so that no two places share a value


def take_snapshot(blocks):
    return Pin(title="Strategy", html="".join(render(*next(iter(block.items()))) for block in blocks))


def render(kind, value):
    if kind == "plan":
        return render_to_string("governance/snapshots/plan.html", value)
    if kind in settings.LIVE_BLOCKS:
        html, _ = snapshot_html.extract_images(render_to_string(f"blocks/{kind}.html", value))
        return nh3.clean(html, tags=READABLE_TAGS, attributes=READABLE_ATTRIBUTES)
    body = [{"type": kind, "value": value}]
    if kind in GOVERNED_BLOCKS:
        return StrategyPage(body=json.dumps(body)).readable_html()
    return str(ContentStreamBlock().to_python(body))


def find_places(parent):
    """Yield the container and key of everything that can be edited."""
    for key in range(len(parent)) if isinstance(parent, list) else parent:
        value = parent[key]
        if isinstance(value, dict | list):
            yield from find_places(value)
        if not isinstance(value, dict) and key not in (*FIXED, "columns"):
            yield parent, key


def edit(block, choices, random):
    parent, key = random.choice(list(find_places(block)))
    value = parent[key]
    if key in choices:
        parent[key] = random.choice([each for each in choices[key] if each != value])
    elif key == "values":
        value[:3] = random.sample([*value[:3], "[merge left]", "[merge up]"], 3)
    elif isinstance(value, list):
        parent[key] = [deepcopy(each) for each in random.choices(value, k=random.randint(1, 3))]
    elif value.startswith("<"):
        parent[key] = value.replace(*random.choice(RICH_EDITS))
    else:
        parent[key] = random.choice([NEW_WORD, f"{value} {NEW_WORD}", value.upper(), f"{value}?"])


@pytest.mark.parametrize("kind", KINDS)
def test_every_edit_to_a_block_is_reported(kind, choices):
    samples = make_samples(choices)
    reported = 0
    for seed in range(examples(300)):
        random = Random(f"{kind} {seed}")
        blocks = [{each: deepcopy(samples[each])} for each in (random.choice(KINDS), kind, random.choice(KINDS))]
        before = take_snapshot(blocks)
        for _ in range(random.randint(1, 2)):
            edit(blocks[1], choices, random)
        after = take_snapshot(blocks)

        forwards = text_diff.between(before, after).changed
        backwards = text_diff.between(after, before).changed

        assert bool(forwards) == bool(backwards) == (before.html != after.html), (seed, blocks[1])
        if NEW_WORD in after.html:
            assert any(NEW_WORD in each.after for each in forwards), seed
            assert any(NEW_WORD in each.before for each in backwards), seed
        reported += bool(forwards)
    assert reported
