"""Make the copy of a stored file that may be served.

A JPEG or PNG file keeps only the parts that affect how it looks, because cameras also put locations in maker notes,
captions, thumbnails and appended videos.
"""

import re
import struct
import zlib
from io import BytesIO
from pathlib import Path
from typing import BinaryIO
from zipfile import BadZipFile, ZipFile

from signpost.inputs import limits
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
_ZIP_SIGNATURE = b"PK\x03\x04"
# PDF, GIF, WebP, TIFF (and so most raw formats), AVIF and HEIC, JPEG 2000, Photoshop.
_OTHER_SIGNATURES = re.compile(rb"%PDF-|GIF8|RIFF....WEBP|II\*\0|MM\0\*|....ftyp|....jP  |8BPS", re.DOTALL)
_PHOTO_NAME = re.compile(r"\.(avif|gif|hei[cf]|jfif|jpe?g|png|tiff?|webp)$", re.IGNORECASE)


def remove_location(data: bytes) -> bytes:
    """Return a file's content without the location of any photo that it is or contains.

    A JPEG or PNG loses all its camera metadata. Any other file is unchanged, and keeps its hash, unless it has a
    location.
    """
    return _clean_archive(data) if data.startswith(_ZIP_SIGNATURE) else _clean_file(data)


def open_without_location(path: Path) -> BinaryIO:
    """Open a cleaned copy of the file, or the file itself if there is nothing to remove."""
    stored = path.read_bytes()
    cleaned = remove_location(stored)
    return path.open("rb") if cleaned == stored else BytesIO(cleaned)


def _clean_file(data: bytes) -> bytes:
    if data.startswith(JPEG_SIGNATURE):
        return _strip_jpeg(data)
    if data.startswith(PNG_SIGNATURE):
        return _strip_png(data)
    return metadata.blank_location(data) if _OTHER_SIGNATURES.match(data) else data


def _clean_archive(data: bytes) -> bytes:
    """Clean the photos in a ZIP archive, such as a Word file. One that cannot be unpacked is returned as it is."""
    try:
        with ZipFile(BytesIO(data)) as archive:
            members = archive.infolist()
            if sum(member.file_size for member in members) > limits.MAX_UNPACKED_BYTES:
                return data
            photos = ((member, archive.read(member)) for member in members if _PHOTO_NAME.search(member.filename))
            located = {member for member, photo in photos if metadata.blank_location(photo) != photo}
            if not located:
                return data
            output = BytesIO()
            with ZipFile(output, "w") as copy:
                for member in members:
                    content = archive.read(member)
                    copy.writestr(member, _clean_file(content) if member in located else content)
            return output.getvalue()
    except (BadZipFile, EOFError, OSError, RuntimeError, ValueError, zlib.error):
        return data


def _strip_jpeg(data: bytes) -> bytes:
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


def _strip_png(data: bytes) -> bytes:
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
