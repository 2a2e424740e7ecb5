"""Reduce a JPEG or PNG file to the parts that affect how it looks.

Everything else goes, because cameras also put locations in maker notes, captions, thumbnails and appended videos.
"""

import re
import struct
import zlib

from signpost.photos import metadata

JPEG_SIGNATURE = b"\xff\xd8\xff"
PNG_SIGNATURE = b"\x89PNG\r\n\x1a\n"

# A marker other than the restart markers, which are part of the compressed pixels (ITU-T T.81, table B.1).
_JPEG_MARKER = re.compile(rb"\xff[\xc0-\xcf\xd9-\xfe]")
_APP0 = 0xE0
_APP1 = 0xE1
_END_OF_IMAGE = 0xD9
_EXIF_PREFIX = b"Exif\0\0"
# The application segments that describe colours.
_JPEG_COLOUR_SEGMENTS = (b"JFIF\0", b"ICC_PROFILE\0", b"Adobe\0")
_PNG_CHUNKS = frozenset(
    b"IHDR PLTE IDAT IEND tRNS cHRM gAMA iCCP sBIT sRGB cICP mDCV cLLI bKGD pHYs acTL fcTL fdAT".split()
)


def strip_jpeg(data: bytes) -> bytes:
    parts = []
    position = 0
    while match := _JPEG_MARKER.search(data, position):
        marker = match[0][1]
        start = match.start()
        parts.append(data[position:start])
        if marker == _END_OF_IMAGE:
            return b"".join([*parts, match[0]])
        position = start + 2 + int.from_bytes(data[start + 2 : start + 4])
        content = data[start + 4 : position]
        if marker < _APP0 or content.startswith(_JPEG_COLOUR_SEGMENTS):
            parts.append(data[start:position])
        elif marker == _APP1 and (exif := metadata.keep_orientation(content.removeprefix(_EXIF_PREFIX))):
            parts.append(match[0] + struct.pack(">H", 2 + len(_EXIF_PREFIX + exif)) + _EXIF_PREFIX + exif)
    return b"".join([*parts, data[position:]])


def strip_png(data: bytes) -> bytes:
    parts = [PNG_SIGNATURE]
    position = len(PNG_SIGNATURE)
    kind = b""
    while position < len(data) and kind != b"IEND":
        start = position
        kind = data[position + 4 : position + 8]
        position += 12 + int.from_bytes(data[start : start + 4])
        if kind in _PNG_CHUNKS:
            parts.append(data[start:position])
        elif kind == b"eXIf" and (exif := metadata.keep_orientation(data[start + 8 : position - 4])):
            parts.append(struct.pack(">I", len(exif)) + kind + exif + struct.pack(">I", zlib.crc32(kind + exif)))
    return b"".join(parts)
