"""Image, document and video blocks."""

import re
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qs, urlsplit

from django.core.exceptions import ValidationError
from wagtail import blocks
from wagtail.images.shortcuts import get_rendition_or_not_found

from signpost.blocks.choosers import ReadableDocumentBlock, ReadableImageBlock

# A phone, the text column, and the text column on a high-density screen.
IMAGE_RENDITIONS = [f"width-{width}|format-webp" for width in (480, 800, 1600)]
EASY_READ_RENDITION = "max-480x480|format-webp"
MAX_EASY_READ_LENGTH = 200
MAX_WEBP_SIDE = 16_383

YOUTUBE_HOSTS = {"youtube.com", "m.youtube.com", "youtube-nocookie.com", "youtu.be"}
VIMEO_HOSTS = {"vimeo.com", "player.vimeo.com"}
# A playlist and a channel's broadcast. Each word is as long as a video's ID.
_NOT_VIDEO_IDS = {"videoseries", "live_stream"}
_START_TIME = re.compile(r"(?:([0-9]{1,2})h)?(?:([0-9]{1,4})m)?(?:([0-9]{1,6})s?)?")


def _get_rendition(image: Any, spec: str) -> Any:
    """Return one rendition that fits WebP. Asked for several, Wagtail decodes a copy for each at the same time."""
    is_too_long = max(image.width, image.height) > MAX_WEBP_SIDE  # either side: the camera may have been turned
    return get_rendition_or_not_found(image, f"{spec}|height-{MAX_WEBP_SIDE}" if is_too_long else spec)


class ImageBlock(blocks.StructBlock):
    image = ReadableImageBlock()
    alt = blocks.CharBlock(label="Alt text", help_text="Describe the image for people who cannot see it.")
    caption = blocks.CharBlock(required=False)

    def get_context(self, value: Any, parent_context: Any = None) -> dict[str, Any]:
        """Add one rendition for each distinct width: a small image is never enlarged."""
        context: dict[str, Any] = super().get_context(value, parent_context)
        renditions = [_get_rendition(value["image"], spec) for spec in IMAGE_RENDITIONS] if value["image"] else []
        by_width = {rendition.width: rendition for rendition in renditions}
        return context | {"renditions": [by_width[width] for width in sorted(by_width)]}

    class Meta:
        icon = "image"
        template = "blocks/image.html"
        description = "A photo or illustration, with alt text."


class EasyReadRowBlock(blocks.StructBlock):
    image = ReadableImageBlock(label="Picture", help_text="Choose a picture that shows what the sentence says.")
    text = blocks.CharBlock(label="Sentence", max_length=MAX_EASY_READ_LENGTH, help_text="One idea, in everyday words.")

    class Meta:
        label = "Picture and sentence"


class EasyReadBlock(blocks.ListBlock):
    def get_context(self, value: Any, parent_context: Any = None) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context(value, parent_context)
        rows = [
            (row["image"] and get_rendition_or_not_found(row["image"], EASY_READ_RENDITION), row["text"] or "")
            for row in value
        ]
        return context | {"rows": rows}

    class Meta:
        icon = "image"
        template = "blocks/easy_read.html"
        description = "Short sentences, each with a picture beside it."


class DocumentBlock(ReadableDocumentBlock):
    def get_context(self, value: Any, parent_context: Any = None) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context(value, parent_context)
        return context | {"size": value.get_file_size() if value else None}

    class Meta:
        label = "Document"
        icon = "doc-full"
        template = "blocks/document.html"
        description = "A file to download, such as a PDF."


@dataclass(frozen=True, slots=True)
class Video:
    provider: str
    embed_url: str


def parse_video_url(url: str) -> Video | None:
    """Return the player for a YouTube or Vimeo link, or None for any other URL. Makes no request."""
    try:
        parts = urlsplit(url)
    except ValueError:
        return None
    if parts.scheme not in ("http", "https"):
        return None
    host = (parts.hostname or "").removeprefix("www.")
    query = parse_qs(parts.query)
    start = _read_start(parse_qs(parts.fragment) | query)
    if host in YOUTUBE_HOSTS:
        path = f"/embed/{query.get('v', [''])[0]}" if parts.path == "/watch" else parts.path
        prefix = "/(?:embed/)?" if host == "youtu.be" else "/(?:embed|shorts|live)/"
        match = re.fullmatch(rf"{prefix}([\w-]{{11}})/?", path, re.ASCII)
        if match and match[1] not in _NOT_VIDEO_IDS:
            suffix = f"&start={start}" if start else ""
            return Video("YouTube", f"https://www.youtube-nocookie.com/embed/{match[1]}?autoplay=1&rel=0{suffix}")
    if host in VIMEO_HOSTS and (match := re.fullmatch(r"(?:/video)?/([0-9]+)(?:/([0-9a-f]+))?/?", parts.path)):
        key = match[2] or query.get("h", [""])[0]  # an unlisted video plays only with its key
        suffix = f"&h={key}" if re.fullmatch("[0-9a-f]+", key) else ""
        if start:
            suffix += f"#t={start}s"
        return Video("Vimeo", f"https://player.vimeo.com/video/{match[1]}?autoplay=1&dnt=1{suffix}")
    return None


def _read_start(parameters: dict[str, list[str]]) -> int:
    """Return the seconds in a start time such as 754 or 12m34s, or 0 if there is none."""
    values = parameters.get("t") or parameters.get("start") or [""]
    match = _START_TIME.fullmatch(values[0])
    if match is None:
        return 0
    hours, minutes, seconds = map(int, match.groups("0"))
    return hours * 3600 + minutes * 60 + seconds


def validate_video_url(url: str) -> None:
    if parse_video_url(url) is None:
        raise ValidationError("Enter a link to one video on YouTube or Vimeo.", code="unsupported_video")


class VideoBlock(blocks.StructBlock):
    """A link to a video. `cms/static/cms/site.js` replaces it with the player when it is pressed."""

    url = blocks.URLBlock(
        label="Link",
        validators=[validate_video_url],
        search_index=False,
        help_text="A YouTube or Vimeo link. Check that the video has captions.",
    )
    title = blocks.CharBlock()

    def get_context(self, value: Any, parent_context: Any = None) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context(value, parent_context)
        return context | {"video": parse_video_url(value["url"] or "")}

    class Meta:
        icon = "media"
        template = "blocks/video.html"
        description = "A YouTube or Vimeo video. It loads only when the reader presses play."
