"""The shared blocks: conversion from HTML, anchors, validation and rendering."""

import pytest
from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from wagtail.blocks import StructBlockValidationError

from signpost.blocks import ContentField, blocks_from_html, contents
from signpost.blocks.media import ImageBlock, VideoBlock, parse_video_url, validate_video_url
from tests.errors import raises_code

pytestmark = pytest.mark.everyday

stream = ContentField().to_python


def render(block_type, value):
    return BeautifulSoup(str(stream([{"type": block_type, "value": value}])), "html.parser")


def test_html_is_split_at_its_headings():
    assert blocks_from_html("<p>a</p>\n<h2>Q &amp; <b>A</b></h2>\n<h3>b</h3><p>c</p><h2></h2>") == [
        {"type": "paragraph", "value": "<p>a</p>"},
        {"type": "heading", "value": "Q & A"},
        {"type": "paragraph", "value": "<h3>b</h3><p>c</p>"},
    ]


def test_a_link_in_a_heading_is_kept():
    assert blocks_from_html('<h2><a href="/a/">A</a></h2>')[0]["value"] == '<h3><a href="/a/">A</a></h3>'


@pytest.mark.parametrize("text", ["2026", "[1]", "Plain text"])
def test_assigned_text_is_never_mistaken_for_json(text):
    assert str(stream(text)) == text


def test_headings_get_unique_anchors_that_match_the_contents_list():
    body = stream('<h3 data-block-key="k">Help</h3><h2>Help</h2><h2>Help</h2><h2>?</h2>')

    headings = BeautifulSoup(str(body), "html.parser").select("h2, h3")

    assert [heading["id"] for heading in headings] == ["help-3", "help", "help-2", "section"]
    assert [entry.anchor for entry in contents(body)] == ["help", "help-2", "section"]


def test_a_short_page_has_no_contents_list():
    assert contents(stream("<h2>One</h2><h2>Two</h2>")) == []


MARKUP = "<script>x</script>"


@pytest.mark.parametrize(
    ("block_type", "value"),
    [
        ("heading", MARKUP),
        ("steps", [{"title": MARKUP, "text": ""}]),
        ("accordion", [{"title": MARKUP, "text": ""}]),
        ("quote", {"text": "", "attribution": MARKUP}),
        ("video", {"url": "https://vimeo.com/1", "title": MARKUP}),
        ("table", {"columns": [{"type": "text", "heading": MARKUP}], "rows": [{"values": [MARKUP]}]}),
    ],
)
def test_plain_text_stays_text(block_type, value):
    html = render(block_type, value)

    assert MARKUP in html.get_text()
    assert not html.script


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("block_type", "value"),
    [
        ("image", {"image": 999999, "alt": "Deleted"}),
        ("attachment", 999999),
        ("video", {"url": "", "title": ""}),
        ("listings_by_topic", {"topic": None}),
        ("shared_contact", "deleted-1"),
        ("indicator_chart", {"indicator": None}),
        ("plan_priority", {"priority": ""}),
    ],
)
def test_an_unfinished_block_or_a_deleted_file_shows_nothing(block_type, value):
    assert str(render(block_type, value)).strip() == ""


def test_an_image_needs_alt_text():
    block = ImageBlock()

    with pytest.raises(StructBlockValidationError) as raised:
        block.clean(block.to_python({"image": None, "alt": ""}))

    assert set(raised.value.block_errors) == {"image", "alt"}


@pytest.mark.parametrize(
    ("url", "player"),
    [
        ("https://www.youtube.com/watch?v=abcdefghi-_&t=3", "https://www.youtube-nocookie.com/embed/abcdefghi-_?"),
        ("https://youtu.be/abcdefghijk?si=x", "https://www.youtube-nocookie.com/embed/abcdefghijk?"),
        ("https://m.youtube.com/shorts/abcdefghijk", "https://www.youtube-nocookie.com/embed/abcdefghijk?"),
        ("https://vimeo.com/123/ab12", "https://player.vimeo.com/video/123?autoplay=1&dnt=1&h=ab12"),
    ],
)
def test_video_links_map_to_a_player(url, player):
    assert parse_video_url(url).embed_url.startswith(player)


@pytest.mark.parametrize(
    ("url", "ending"),
    [
        ("https://youtu.be/abcdefghijk?t=754", "&start=754"),
        ("https://www.youtube.com/watch?v=abcdefghijk&t=1h2m34s", "&start=3754"),
        ("https://www.youtube.com/embed/abcdefghijk?start=754", "&start=754"),
        ("https://youtu.be/abcdefghijk?t=soon", "&rel=0"),
        ("https://vimeo.com/123#t=12m34s", "#t=754s"),
    ],
)
def test_a_player_starts_where_its_link_does(url, ending):
    assert parse_video_url(url).embed_url.endswith(ending)


@pytest.mark.parametrize(
    "url",
    [
        "https://www.youtube.com/embed/videoseries?list=PLinvented0001",
        "https://youtube.com.example.org/watch?v=abcdefghijk",
        "https://youtube.com/@channel",
        "https://[",
        "",
    ],
)
def test_other_links_are_not_videos(url):
    with raises_code(ValidationError, "unsupported_video"):
        validate_video_url(url)


def test_the_video_block_validates_its_link():
    block = VideoBlock()

    with pytest.raises(StructBlockValidationError):
        block.clean(block.to_python({"url": "https://example.org/film", "title": "Film"}))
