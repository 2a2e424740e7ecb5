"""Edit EXIF and XMP blocks, wherever they are in a file.

Both have signatures of their own, so they can be found without parsing the format that holds them. They are
overwritten in place, which keeps that format's offsets valid.
"""

import re
import struct
from collections.abc import Iterator
from typing import NamedTuple

# EXIF uses the structure of a TIFF file: a header, then directories of 12-byte entries.
_BYTE_ORDERS = {b"II*\0": "<", b"MM\0*": ">"}
_ENTRY_BYTES = 12
_SHORT = 3
_TYPE_BYTES = {3: 2, 4: 4, 5: 8, 8: 2, 9: 4, 10: 8, 11: 4, 12: 8}
_POINTER_TYPES = (4, 13)
_ORIENTATION_TAG = 0x0112
_GPS_TAG = 0x8825
_LAST_GPS_FIELD = 0x001F

_XMP_ELEMENTS = (b"rdf:RDF", b"x:xmpmeta")
_XMP_LOCATION = re.compile(rb"\w:(?:GPS|Gps|Latitude|Longitude|Location|City)")


class _Entry(NamedTuple):
    position: int
    tag: int
    type: int
    length: int
    value: int


def blank_location(data: bytes) -> bytes:
    """Return `data` without its EXIF GPS directories, and with any XMP packet that has a location emptied."""
    copy = bytearray(data)
    for signature, order in _BYTE_ORDERS.items():
        # Last first, because a TIFF file can hold further blocks whose offsets are relative to their own headers.
        base = len(data)
        while (base := data.rfind(signature, 0, base)) >= 0:
            _blank_gps(copy, base, order)
    for element in _XMP_ELEMENTS:
        _blank_xmp(copy, element)
    return bytes(copy)


def keep_orientation(exif: bytes) -> bytes:
    """Return an EXIF block that has only the orientation of `exif`, or nothing if the photo is stored upright."""
    if order := _BYTE_ORDERS.get(exif[:4]):
        _, entries = next(_read_directories(exif, 0, order), (0, []))
        for entry in entries:
            (orientation,) = struct.unpack_from(f"{order}H", exif, entry.position + 8)
            if entry.tag == _ORIENTATION_TAG and orientation > 1:
                return b"MM\0*" + struct.pack(">IHHHIH2xI", 8, 1, _ORIENTATION_TAG, _SHORT, 1, orientation, 0)
    return b""


def _blank_gps(data: bytearray, base: int, order: str) -> None:
    for start, entries in _read_directories(data, base, order):
        pointers = (
            entry for entry in entries if (entry.tag, entry.length) == (_GPS_TAG, 1) and entry.type in _POINTER_TYPES
        )
        if pointer := next(pointers, None):
            gps = _read_entries(data, base + pointer.value, order)
            if gps and gps[0].tag <= _LAST_GPS_FIELD:  # or else the pointer is damaged, and may point at pixels
                for entry in gps:
                    # A value of up to 4 bytes is stored in the entry itself.
                    if (size := entry.length * _TYPE_BYTES.get(entry.type, 1)) > 4:
                        _zero(data, base + entry.value, size)
                _zero(data, base + pointer.value, 2 + len(gps) * _ENTRY_BYTES)
            end = start + 2 + len(entries) * _ENTRY_BYTES + 4
            data[pointer.position : end] = data[pointer.position + _ENTRY_BYTES : end] + bytes(_ENTRY_BYTES)
            struct.pack_into(f"{order}H", data, start, len(entries) - 1)


def _read_directories(data: bytes | bytearray, base: int, order: str) -> Iterator[tuple[int, list[_Entry]]]:
    """Yield the position and entries of each page's directory, stopping at any that is damaged."""
    seen = {0}
    link = base + 4
    while link + 4 <= len(data):
        (offset,) = struct.unpack_from(f"{order}I", data, link)
        if offset in seen:
            return
        seen.add(offset)
        yield base + offset, _read_entries(data, base + offset, order)
        # Counted again, because the caller may have removed an entry.
        link = base + offset + 2 + len(_read_entries(data, base + offset, order)) * _ENTRY_BYTES


def _read_entries(data: bytes | bytearray, start: int, order: str) -> list[_Entry]:
    try:
        (count,) = struct.unpack_from(f"{order}H", data, start)
        positions = range(start + 2, start + 2 + count * _ENTRY_BYTES, _ENTRY_BYTES)
        return [_Entry(position, *struct.unpack_from(f"{order}HHII", data, position)) for position in positions]
    except struct.error:
        return []


def _zero(data: bytearray, start: int, size: int) -> None:
    if start + size <= len(data):
        data[start : start + size] = bytes(size)


def _blank_xmp(data: bytearray, element: bytes) -> None:
    end = 0
    while (opening := data.find(b"<" + element, end)) >= 0 and (end := data.find(b"</" + element, opening)) >= 0:
        if _XMP_LOCATION.search(data, opening, end):
            start = data.find(b">", opening, end) + 1 or end
            data[start:end] = b" " * (end - start)
