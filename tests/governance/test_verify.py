"""The standalone verifier detects any change to an exported ledger and explains it plainly. Needs no database."""

import hashlib
import itertools
import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from governance import verify
from governance.core.ledger.canonical_json import canonical, digest
from governance.core.ledger.serializers import GENESIS_HASH, HASHED_FIELDS
from tests.governance.core.ledger.support import checkpoint_line, entry_line

ACTIONS = ["meeting.held", "decision.recorded", "decision.confirmed", "edition.adopted"]


def export(count=4, withheld=()):
    """Build a small ledger export by hand, independently of the code that writes real ones."""
    lines, previous = [], GENESIS_HASH
    for seq in range(1, count + 1):
        payload = {"row": {"id": seq, "wording": "That it be approved – “at last”."}, "salt": f"{seq:032x}"}
        entry = {
            "version": 1,
            "seq": seq,
            "at": f"2026-11-24T10:{seq // 60:02}:{seq % 60:02}.000000Z",
            "actor": "person:3",
            "action": ACTIONS[seq % len(ACTIONS)],
            "subject": f"decision:{seq}",
            "payload_digest": digest(payload),
            "previous": previous,
        }
        previous = digest(entry)
        beside = {"withheld": "names of children"} if seq in withheld else {"payload": payload}
        lines.append(entry_line(entry | {"hash": previous} | beside))
    return b"".join(lines) + checkpoint_line(lines, count, previous)


EXPORT = export()
# For byte-by-byte tests: the first entry and one chained to it.
SHORT = export(2)


def findings(data, checkpoint=None):
    """Return the verifier's findings, or its error if the file is unreadable."""
    try:
        return verify.check(data, checkpoint).findings
    except verify.UnreadableError as why:
        return [str(why)]


@pytest.mark.parametrize("data", [EXPORT, export(0), export(1), export(4, withheld={2})], ids=str)
def test_intact_ledger_has_no_findings(data):
    assert findings(data) == []


def test_every_flipped_byte_is_caught():
    for place in range(len(SHORT)):
        for bit in (0x01, 0x20, 0x80):
            flipped = bytearray(SHORT)
            flipped[place] ^= bit
            assert findings(bytes(flipped)), f"byte {place}, bit {bit:#x}"


def test_every_dropped_byte_is_caught():
    assert all(findings(SHORT[:place] + SHORT[place + 1 :]) for place in range(len(SHORT)))


def test_every_doubled_byte_is_caught():
    assert all(findings(SHORT[:place] + SHORT[place : place + 1] + SHORT[place:]) for place in range(len(SHORT)))


def test_every_shortened_file_is_caught():
    assert all(findings(SHORT[:length]) for length in range(len(SHORT)))


@given(st.integers(0, len(EXPORT)), st.binary(min_size=1, max_size=40))
def test_any_insertion_is_caught(place, inserted):
    assert findings(EXPORT[:place] + inserted + EXPORT[place:])


@given(st.data())
def test_lines_dropped_swapped_or_repeated_are_caught(data):
    lines = EXPORT.splitlines(keepends=True)
    order = data.draw(st.lists(st.integers(0, len(lines) - 1), max_size=8))
    if order != list(range(len(lines))):
        assert findings(b"".join(lines[each] for each in order))


@pytest.mark.parametrize(
    "damage",
    [
        lambda data: b"\xef\xbb\xbf" + data,
        lambda data: data.replace(b"\n", b"\r\n"),
        lambda data: data.replace(b"\n", b"\n\n", 1),
        lambda data: data + b"\n",
        lambda data: data + b" ",
        lambda data: data[:-1],
        lambda data: data.replace(b'{"action"', b'{ "action"', 1),
        lambda data: data.replace(b'"seq":1,', b'"seq":1,"seq":1,', 1),
        lambda data: data.replace(b'"seq":1,', b'"seq":1.0,', 1),
        lambda data: data.replace(b'"version":1', b'"version":true', 1),
        lambda data: data.replace("–".encode(), b"\\u2013", 1),
        lambda data: data.replace(b"person:3", b"person:4", 1),
        lambda data: data + data,
    ],
)
def test_equivalent_but_non_canonical_text_is_caught(damage):
    assert findings(damage(EXPORT))


def entry_around(payload, **more):
    entry = {
        "version": 1,
        "seq": 1,
        "at": "2026-11-24T10:00:00.000000Z",
        "actor": "person:3",
        "action": "decision.recorded",
        "subject": "decision:1",
        "payload_digest": hashlib.sha256(payload).hexdigest(),
        "previous": GENESIS_HASH,
    } | more
    line = canonical(entry | {"hash": digest(entry), "payload": 0})
    return line.replace(b'"payload":0', b'"payload":' + payload)


def check_line(line):
    report = verify.Report()
    verify.check_entry(report, 1, line)
    return report.findings


@pytest.mark.parametrize(
    ("was", "becomes"),
    [
        (b'"a":1,"b":2', b'"b":2,"a":1'),
        (b'"a":1,"b":2', b'"a":1,"a":1,"b":2'),
        (b'"a":1', b'"a":01'),
        (b'"a":1', b'"a":1.0'),
        (b'"a":1', b'"a":9007199254740993'),
        (b'"a":1', b'"a": 1'),
        (b"word", b"\\u0077ord"),
        (b"word", b"wo/rd".replace(b"/", b"\\/")),
        (b"word", b"wor\xed\xa0\x80d"),
        (b'"salt":"' + b"0" * 32, b'"salt":"0'),
    ],
)
def test_non_canonical_payload_with_matching_digest_is_caught(was, becomes):
    row = {"a": 1, "b": 2, "c": "word"}
    payload = canonical({"row": row, "salt": "0" * 32})

    line = entry_around(payload.replace(was, becomes, 1))

    assert check_line(line)
    assert check_line(entry_around(payload)) == []


LONG = export(200)


@given(st.integers(0, len(LONG) - 1), st.integers(1, 255))
def test_long_export_check_catches_flipped_bytes(place, bits):
    flipped = bytearray(LONG)
    flipped[place] ^= bits

    assert findings(bytes(flipped))


@given(st.data())
def test_long_export_check_catches_dropped_or_swapped_lines(data):
    lines = LONG.splitlines(keepends=True)
    one, other = data.draw(st.lists(st.integers(0, len(lines) - 1), min_size=2, max_size=2, unique=True))
    swapped = list(lines)
    swapped[one], swapped[other] = lines[other], lines[one]

    assert findings(b"".join(swapped))
    assert findings(b"".join(lines[:one] + lines[one + 1 :]))


@pytest.mark.parametrize(
    ("key", "value", "sentence"),
    [
        ("previous", "f" * 64, "does not link to the previous entry"),
        ("seq", 999, "Entries 150 to 998 are missing"),
        ("seq", 3, "Entry 3 is on line 150 again"),
    ],
)
def test_out_of_sequence_entry_is_caught_after_rehashing(key, value, sentence):
    entries = [json.loads(line) for line in LONG.splitlines()[:-1]]
    entries[149][key] = value
    for before, entry in itertools.pairwise(entries[148:]):
        if entry is not entries[149] or key != "previous":
            entry["previous"] = before["hash"]
        entry["hash"] = digest({each: entry[each] for each in HASHED_FIELDS})
    lines = [entry_line(entry) for entry in entries]

    messages = findings(b"".join(lines) + checkpoint_line(lines, 200, entries[-1]["hash"]))

    assert any(sentence in each for each in messages)


def test_long_export_check_catches_invalid_utf8():
    lines = LONG.splitlines(keepends=True)
    payload = json.loads(lines[149])["payload"]
    broken = canonical(payload).replace(b"approved", b"appr\xffved")
    entry = {key: value for key, value in json.loads(lines[149]).items() if key in HASHED_FIELDS}
    entry["payload_digest"] = hashlib.sha256(broken).hexdigest()
    lines[149] = (
        canonical(entry | {"hash": digest(entry), "payload": payload}).replace(canonical(payload), broken) + b"\n"
    )

    messages = findings(b"".join(lines))

    assert messages[0] == "Line 150, which should be entry 150, is damaged and cannot be parsed."


def rewritten(change):
    """Return the export with `change` applied to its second entry and every hash recomputed."""
    entries = [json.loads(line) for line in EXPORT.splitlines()[:-1]]
    change(entries[1])
    previous, lines = GENESIS_HASH, []
    for entry in entries:
        entry["previous"] = previous
        entry["payload_digest"] = digest(entry["payload"])
        entry["hash"] = previous = digest({key: entry[key] for key in HASHED_FIELDS})
        lines.append(entry_line(entry))
    return b"".join(lines) + checkpoint_line(lines, len(lines), previous)


def heads(data):
    return [json.loads(line)["hash"] for line in data.splitlines()[:-1]]


def test_fully_rewritten_chain_is_caught_by_external_checkpoint():
    held = heads(EXPORT)[2]
    forged = rewritten(lambda entry: entry["payload"]["row"].update(wording="That it be rejected."))

    assert findings(forged) == []
    assert "rewritten" in findings(forged, checkpoint=held)[0]
    assert findings(EXPORT, checkpoint=held) == []


def test_zero_checkpoint_only_matches_empty_ledger():
    assert findings(EXPORT, checkpoint="0" * 64) == [
        "The checkpoint that you hold is unknown: 64 zeros is not the hash of any entry."
    ]
    assert findings(export(0), checkpoint="0" * 64) == []


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("seq", True),
        ("seq", 0),
        ("seq", "2"),
        ("version", 2),
        ("actor", 3),
        ("actor", ""),
        ("at", "yesterday"),
        ("at", None),
        ("subject", ["decision:2"]),
        ("payload", {"row": {}}),
        ("extra", 1),
    ],
)
def test_wrong_field_types_are_caught_after_rehashing(key, value):
    assert findings(rewritten(lambda entry: entry.update({key: value})))


@pytest.mark.parametrize(
    ("damage", "sentence"),
    [
        (lambda lines: lines[:1] + lines[2:], "Entry 2 is missing: line 2 is entry 3."),
        (lambda lines: lines[:1] + lines[3:], "Entries 2 to 3 are missing: line 2 is entry 4."),
        (lambda lines: [*lines[:2], *lines[1:]], "Entry 2 is on line 3 again or in the wrong place"),
        (
            lambda lines: [lines[0], lines[1].replace(b"approved", b"rejected"), *lines[2:]],
            "Entry 2 (decision.confirmed of decision:2) was changed: what it recorded",
        ),
        (
            lambda lines: [lines[0], lines[1].replace(b"person:3", b"person:4"), *lines[2:]],
            "Entry 2 (decision.confirmed of decision:2) was changed: its hash does not match",
        ),
        (lambda lines: lines[:-1], "the end of the file was cut off"),
    ],
)
def test_findings_name_the_entry_and_cause(damage, sentence):
    messages = findings(b"".join(damage(EXPORT.splitlines(keepends=True))))

    assert any(sentence in each for each in messages), messages


def test_deep_nesting_is_reported_without_crashing():
    assert findings(b"[" * 100_000 + b"{\n" + EXPORT)


@pytest.fixture
def copied(tmp_path):
    """A directory containing only a copy of the verifier."""
    shutil.copy(verify.__file__, tmp_path / "verify.py")
    return tmp_path


def run(folder, *arguments):
    done = subprocess.run(
        [sys.executable, "-I", "verify.py", *arguments], cwd=folder, capture_output=True, text=True, check=False
    )
    assert done.stderr == ""
    return done.returncode, done.stdout


def test_standalone_copy_exit_statuses(copied):
    (copied / "whole").write_bytes(EXPORT)
    (copied / "broken").write_bytes(EXPORT.replace(b"approved", b"rejected", 1))
    (copied / "empty").write_bytes(b"")
    (copied / "picture").write_bytes(b"\x89PNG\r\n")

    assert run(copied, "whole")[0] == 0
    assert run(copied, "whole", "--checkpoint", heads(EXPORT)[0])[0] == 0
    assert run(copied, "whole", "--checkpoint", "0" * 63 + "1")[0] == 1
    assert run(copied, "broken")[0] == 1
    assert [run(copied, name)[0] for name in ("empty", "picture", "missing", ".")] == [2, 2, 2, 2]
    assert run(copied, "whole", "--checkpoint", "not a head")[0] == 2


def test_it_runs_as_a_module_without_django(tmp_path):
    (tmp_path / "whole").write_bytes(EXPORT)

    done = subprocess.run(
        [sys.executable, "-m", "governance.verify", str(tmp_path / "whole")],
        cwd=Path(verify.__file__).parent.parent,
        capture_output=True,
        text=True,
        check=False,
        env={"PYTHONDONTWRITEBYTECODE": "1", "PYTHONPROFILEIMPORTTIME": "1"},
    )

    assert done.returncode == 0
    assert "django" not in done.stderr
    assert done.stdout == f"The ledger is whole: 4 entries, head {heads(EXPORT)[-1]}\n"
