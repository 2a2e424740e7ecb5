"""Streaming JSON readers that enforce the depth and record size limits before any value is built."""

from collections.abc import Collection, Iterator
from io import BytesIO
from typing import IO, Any

import ijson

from . import limits
from .limits import LimitError, format_size

# The parser rescans an unfinished string after every read, so long strings need a larger buffer than the default.
BUFFER_BYTES = 256 * 1024
# ArithmeticError is raised for a number whose exponent is too large for Decimal.
PARSE_ERRORS = (ijson.JSONError, ValueError, ArithmeticError)
_DIGITS_TO_ZERO = bytes.maketrans(b"123456789", b"000000000")


def _check_digits(data: bytes) -> None:
    """Reject a long run of digits. ijson's C parser crashes the process on an integer too long for `int()`."""
    if b"0" * (limits.MAX_JSON_DIGITS + 1) in data.translate(_DIGITS_TO_ZERO):
        raise LimitError(f"has a number with more than {limits.MAX_JSON_DIGITS:,} digits", code="number_too_long")


class _RecordMeter:
    """A file wrapper that checks what the parser is about to read. `size` counts the bytes of the current record."""

    def __init__(self, file: IO[bytes]) -> None:
        self.file = file
        self.size = 0
        self.tail = b""

    def read(self, size: int) -> bytes:
        # The parser asks for more only once it has reported everything in the previous buffer.
        if self.size > limits.MAX_JSON_RECORD_BYTES:
            raise LimitError(
                f"has a record or value larger than {format_size(limits.MAX_JSON_RECORD_BYTES)}",
                code="record_too_large",
            )
        data = self.file.read(size)
        self.size += len(data)
        # A number can span two reads.
        window = self.tail + data
        _check_digits(window)
        self.tail = window[-limits.MAX_JSON_DIGITS :]
        return data


def find_records(file: IO[bytes], envelopes: Collection[str] = ()) -> str | None:
    """Check a whole document against the limits and return the ijson prefix of its records.

    The prefix is "item" for an array, "<key>.item" for an object with an array under one of the `envelopes` keys, and
    "" for any other object, which is a single record. Returns None for a scalar. Raises LimitError or PARSE_ERRORS.
    """
    meter = _RecordMeter(file)
    max_depth = limits.MAX_JSON_DEPTH
    depth = 0
    record_depth = 0
    key = ""
    prefix = None
    # When ijson builds values it holds a copy of the path at every level, so long keys multiply with depth.
    path_lengths = [0]
    for event, value in ijson.basic_parse(meter, buf_size=BUFFER_BYTES):
        if event == "map_key":
            key = value
        elif event in ("start_map", "start_array"):
            if depth == 0:
                prefix, record_depth = ("item", 1) if event == "start_array" else ("", 0)
            elif depth == 1 and prefix == "" and event == "start_array" and key in envelopes:
                prefix = f"{key}.item"
                record_depth = 2
            depth += 1
            if depth > max_depth:
                raise LimitError(f"is nested more than {max_depth:,} levels deep", code="too_deep")
            path_lengths.append(path_lengths[-1] + len(key))
            key = ""
            if path_lengths[-1] > limits.MAX_JSON_PATH_CHARACTERS:
                raise LimitError(
                    f"has nested keys longer than {limits.MAX_JSON_PATH_CHARACTERS:,} characters in total",
                    code="keys_too_long",
                )
        else:
            key = ""
            if event in ("end_map", "end_array"):
                depth -= 1
                path_lengths.pop()
            if depth <= record_depth:
                meter.size = 0
    return prefix


def read_records(file: IO[bytes], prefix: str) -> Iterator[Any]:
    """Yield the records of a document that `find_records` has checked."""
    yield from ijson.items(file, prefix, buf_size=BUFFER_BYTES)


def parse_record(data: bytes) -> Any:
    """Parse one value whose size the caller has checked. Raises LimitError or PARSE_ERRORS."""
    _check_digits(data)
    # Counting brackets is far quicker than parsing twice, and shows that nearly every record is cheap to build.
    brackets = data.count(b"[") + data.count(b"{")
    if brackets > limits.MAX_JSON_DEPTH or brackets * len(data) > limits.MAX_JSON_RECORD_BYTES:
        find_records(BytesIO(data))
    # Unpacking reads to the end, so anything after the value is an error instead of being dropped.
    [value] = ijson.items(BytesIO(data), "", buf_size=len(data) + 1)
    return value
