"""The shared readers stop at a limit without reading the rest of their input."""

import io
import json

import pytest

from signpost.inputs import bounded_json, bounded_readers, limits
from signpost.inputs.limits import MB, LimitError
from tests.errors import raises_code

pytestmark = pytest.mark.everyday


@pytest.fixture
def small_records(monkeypatch):
    monkeypatch.setattr(limits, "MAX_JSON_RECORD_BYTES", MB)


def test_a_stream_is_read_up_to_its_limit_and_no_further():
    assert bounded_readers.read_stream(io.BytesIO(b"x" * 10), 10) == b"x" * 10
    stream = io.BytesIO(b"x" * 100)

    with pytest.raises(LimitError, match="larger than 10 bytes"):
        bounded_readers.read_stream(stream, 10)

    assert stream.tell() == 11


@pytest.mark.parametrize(
    ("start", "filler", "code"),
    [
        (b"", b"[", "too_deep"),
        (b'[{"name": "', b"a", "record_too_large"),
        (b'{"contents": [{"tags": [', b'"many small values",', "record_too_large"),
        (b'[{"age": ', b"1", "number_too_long"),
    ],
)
def test_json_reading_stops_at_a_limit(small_records, start, filler, code):
    file = io.BytesIO(start + filler * (4 * MB // len(filler)))

    with raises_code(LimitError, code):
        bounded_json.find_records(file, ["contents"])

    assert file.tell() < 2 * MB


def test_long_keys_cannot_multiply_with_depth():
    with raises_code(LimitError, "keys_too_long"):
        bounded_json.parse_record(b'{"' + b"k" * 100_000 + b'":' + b"[" * 900 + b"]" * 900 + b"}")


def test_a_long_number_is_found_across_two_reads():
    data = b"[" + b" " * (bounded_json.BUFFER_BYTES - 3_000) + b"1" * 6_000 + b"]"

    with raises_code(LimitError, "number_too_long"):
        bounded_json.find_records(io.BytesIO(data))


@pytest.mark.parametrize("prefix", ["item", "contents.item"])
def test_the_record_limit_applies_to_each_record_not_the_file(small_records, prefix):
    records = [{"name": "a" * (MB - 100)}] * 4
    data = json.dumps(records if prefix == "item" else {"contents": records}).encode()

    assert bounded_json.find_records(io.BytesIO(data), ["contents"]) == prefix


@pytest.mark.parametrize("filler", ["a", "a\n", ",", "\0"])
def test_csv_reading_stops_at_an_oversized_row(filler):
    text = io.StringIO('name\n"' + filler * 3_000_000 + "\nunread", newline="")

    with pytest.raises(LimitError, match="characters in row 2"):
        list(bounded_readers.read_csv(text, ","))

    assert text.read().endswith("unread")


def test_only_filled_columns_count_towards_the_column_limit():
    assert next(bounded_readers.read_csv(["name" + "," * 16_000], ","))[1][0] == "name"
    with pytest.raises(LimitError, match="500 columns in row 1"):
        list(bounded_readers.read_csv(["a," * 501], ","))


@pytest.mark.parametrize(
    ("line", "code"),
    [
        (b"Content-Type: message/rfc822\n\n", "too_deep"),
        (b"--x\n\npart\n", "too_many_parts"),
        (b" ;;;;;;;;;;;;;;;;;;;;\n", "header_too_long"),
    ],
)
def test_an_email_with_too_much_structure_is_rejected(line, code):
    start = b"" if code == "too_deep" else b"Content-Type: multipart/report; boundary=x\n"

    with raises_code(LimitError, code):
        bounded_readers.parse_email(start + line * 2_000)
