"""Verify a council's decision ledger.

This file uses only the standard library, so anyone can copy it and run it. It also runs as `python -m governance.verify`.

    verify.py EXPORT [--checkpoint HEAD]    check a whole exported ledger and, in an inspection pack, every file
    verify.py --record DECISION             check one downloaded decision against the checkpoint that it includes
              [--text PAGE]                 and write the decided text to an HTML file
    verify.py --extends OLD NEW EXPORT      check that a checkpoint extends an earlier one (EXPORT may be an emailed proof)

A checkpoint is a short digest of the whole ledger at one time. Someone who rewrites a ledger can make it self-consistent,
but cannot make it match a checkpoint held elsewhere, such as in minutes or an email. HEAD is that checkpoint's file, its
line in the minutes, or the hash of the last entry. `--key` names a key that must have signed the checkpoints.

The comparison is byte for byte. Each line of an export must be canonical JSON (RFC 8785). Each entry must include its own
hash and that of the previous entry, and the last line must include the hash of all lines before it. Checkpoints use the
transparency log formats C2SP tlog-checkpoint and signed-note, over an RFC 6962 Merkle tree.

Exit status: 0 if intact, 1 if verification failed, 2 if the input cannot be read or checked.
"""

import argparse
import base64
import binascii
import hashlib
import html
import json
import re
import sys
import zipfile
import zlib
from decimal import Decimal
from pathlib import Path
from typing import Any
from urllib.parse import unquote_plus

HASHED_FIELDS = ("version", "seq", "at", "actor", "action", "subject", "payload_digest", "previous")
GENESIS_HASH = "0" * 64
EXIT_OK = 0
EXIT_INVALID = 1
EXIT_UNREADABLE = 2

PACK_ACTION = "inspectionpack.made"
PACK_LEDGER = "ledger.jsonl"
PACK_FILE_LIST = "SHA256SUMS.txt"
# The ground for the payloads that an inspection pack leaves out.
NOT_EXPORTED = "Not part of this export"
# A file manager adds these when someone opens a folder.
FILE_MANAGER_FILES = (".DS_Store", "Thumbs.db", "desktop.ini")

SHA256 = re.compile(r"[0-9a-f]{64}")
INSTANT = re.compile(r"[0-9]{4}-[01][0-9]-[0-3][0-9]T[0-2][0-9]:[0-5][0-9]:[0-5][0-9]\.[0-9]{6}Z")
# Shared, because `json.dumps()` with options builds an encoder for each string.
ENCODER = json.JSONEncoder(ensure_ascii=False)


class InvalidDataError(Exception):
    """Some data is malformed. The message continues a sentence that names the data."""


class UnreadableError(Exception):
    """The input cannot be read or checked."""


def main(arguments: list[str] | None = None) -> int:
    parser = argparse.ArgumentParser(
        prog="verify", description="Verify an exported decision ledger, or a single decision."
    )
    parser.add_argument(
        "file", nargs="?", metavar="EXPORT", help="a file from `signpost ledger export`, or in an inspection pack"
    )
    parser.add_argument(
        "--checkpoint",
        metavar="HEAD",
        help="a checkpoint kept elsewhere: its file, its link or line in a paper, or a head of the chain",
    )
    parser.add_argument("--record", metavar="DECISION", help="one decision, downloaded as /decisions/<number>.json")
    parser.add_argument("--text", metavar="PAGE", help="write the decided text to this HTML file")
    parser.add_argument(
        "--extends", nargs=2, metavar=("OLD", "NEW"), help="check that NEW extends OLD, using the EXPORT"
    )
    parser.add_argument(
        "--key",
        action="append",
        default=[],
        metavar="NAME+HASH+KEY",
        help="a key that must have signed each checkpoint",
    )
    options = parser.parse_args(arguments)
    if (options.record is None) == (options.file is None) or (options.extends and options.checkpoint):
        parser.error("give an EXPORT, or a DECISION with --record")
    if options.text and options.record is None:
        parser.error("--text goes with --record")
    try:
        findings, verdict = run_checks(options)
    except UnreadableError as error:
        findings = None
        verdict = str(error)
    for line in (*(findings or ()), verdict):
        print_line(line)
    if findings is None:
        return EXIT_UNREADABLE
    return EXIT_INVALID if findings else EXIT_OK


def run_checks(options: argparse.Namespace) -> tuple[list[str], str]:
    """Run the check that the options select, and return its findings and verdict."""
    keys = [Key(text) for text in options.key]
    if options.record is not None:
        trusted = load_trusted_checkpoint(options.checkpoint)
        if isinstance(trusted, str):
            raise UnreadableError(
                "A head hash shows whether an exported ledger is intact, not whether one decision is in it. Give "
                "the checkpoint: a file, or its line in the minutes."
            )
        data = read_file(options.record)
        findings, verdict = check_record(data, trusted, keys)
        written = f" {write_text(parse_record(data), options.text)}" if options.text and not findings else ""
        return findings, verdict + written
    if options.extends:
        old, new = (Checkpoint(read_file(path)) for path in options.extends)
        return check_extension(old, new, read_file(options.file), keys)
    trusted = load_trusted_checkpoint(options.checkpoint)
    data = read_file(options.file)
    report = check(data, trusted)
    if report.findings and is_decision_record(data):
        raise UnreadableError(f"This is one decision, not an exported ledger. Check it with: --record {options.file}")
    if isinstance(trusted, Checkpoint):
        report.findings.extend(check_signatures(trusted, keys))
    if report.findings:
        return report.findings, report.verdict()
    return _check_pack(Path(options.file), data, report, options.checkpoint)


def print_line(line: str) -> None:
    """Print a line, escaping control characters and any that the terminal cannot encode."""
    encoding = sys.stdout.encoding or "ascii"
    line = "".join(character if character.isprintable() else repr(character)[1:-1] for character in line)
    sys.stdout.write(line.encode(encoding, "backslashreplace").decode(encoding) + "\n")


def read_file(path: str) -> bytes:
    try:
        with open(path, "rb") as file:
            return file.read()
    except OSError as error:
        raise UnreadableError(f"{path} cannot be read: {error.strerror}.") from error


def load_trusted_checkpoint(text: str | None) -> "Checkpoint | str | None":
    """Interpret `--checkpoint` as a head hash, a link or line from a paper, or otherwise a file name."""
    if text is None or SHA256.fullmatch(text):
        return text
    link = Checkpoint.LINK.fullmatch(text.strip())
    if link:
        root = base64.b64encode(bytes.fromhex(link["root"])).decode()
        return Checkpoint(f"{unquote_plus(link['origin'])}\n{link['size']}\n{root}\n".encode())
    printed = Checkpoint.PRINTED.fullmatch(text.strip())
    if printed is None:
        return Checkpoint(read_file(text))
    return Checkpoint("".join(re.sub(r"\s", "", part) + "\n" for part in printed.groups()).encode())


# Verifying an exported ledger


class Report:
    def __init__(self) -> None:
        self.findings: list[str] = []
        self.entries = 0
        self.head: str | None = GENESIS_HASH  # None after an entry that cannot be read
        self.hashes: list[str] = []

    def verdict(self) -> str:
        count = "1 entry" if self.entries == 1 else f"{self.entries} entries"
        if self.findings:
            return f"The ledger is BROKEN: {len(self.findings)} problems found in {count}."
        return f"The ledger is whole: {count}, head {self.head}"


def check(data: bytes, checkpoint: "Checkpoint | str | None" = None) -> Report:
    """Check an export, optionally against a trusted checkpoint or head hash."""
    if isinstance(checkpoint, str) and not SHA256.fullmatch(checkpoint):
        raise UnreadableError("The checkpoint is not the head of a chain: that is 64 of the characters 0-9 and a-f.")
    if not data or data.isspace():
        raise UnreadableError("The file is empty.")
    if b"{" not in data:
        raise UnreadableError("This is not an exported ledger.")
    report = Report()
    lines = data.split(b"\n")
    rest = lines.pop()
    if rest:
        report.findings.append("The file does not end with a newline: something was cut off or added.")
        lines.append(rest)
    for number, line in enumerate(lines[:-1], start=1):
        check_entry(report, number, line)
    check_last_line(report, lines[-1], len(lines), data)
    if isinstance(checkpoint, Checkpoint):
        report.findings.extend(check_checkpoint_root(checkpoint, report.hashes, "The checkpoint that you hold"))
    elif checkpoint == GENESIS_HASH and report.hashes:
        report.findings.append("The checkpoint that you hold is unknown: 64 zeros is not the hash of any entry.")
    elif checkpoint is not None and checkpoint not in [GENESIS_HASH, *report.hashes]:
        report.findings.append(f"The checkpoint that you hold is not in this ledger. {REWRITTEN}")
    return report


REWRITTEN = "Either it is another ledger’s, or this one was rewritten after the checkpoint was made."


def check_entry(report: Report, number: int, line: bytes) -> None:
    """Parse and check one entry and its link to the previous one."""
    try:
        entry = parse_canonical(line)
    except InvalidDataError as error:
        report.findings.append(f"Line {number}, which should be entry {report.entries + 1}, {error}")
        report.entries += 1
        report.head = None
        return
    expected = report.entries + 1
    name = describe(entry, expected)
    problem = validate_entry_format(entry)
    if problem:
        report.findings.append(f"{name} {problem}")
        report.entries += 1
        report.head = None
        return
    seq = entry["seq"]
    if seq != expected:
        report.findings.append(describe_sequence_error(seq, expected, number))
    report.findings.extend(f"{name} {message}" for message in check_entry_hashes(entry))
    if report.head is not None and entry["previous"] != report.head:
        report.findings.append(f"{name} does not link to the previous entry: one was changed, removed or moved.")
    report.entries = max(report.entries, seq)
    report.head = entry["hash"]
    report.hashes.append(entry["hash"])


def check_entry_hashes(entry: dict[str, Any]) -> list[str]:
    """Return the entry's hash errors, worded to follow its name."""
    errors = []
    if sha256(canonical({key: entry[key] for key in HASHED_FIELDS})) != entry["hash"]:
        errors.append("was changed: its hash does not match its contents.")
    if "payload" in entry and sha256(canonical(entry["payload"])) != entry["payload_digest"]:
        errors.append("was changed: what it recorded is not what was entered at the time.")
    return errors


def describe_sequence_error(seq: int, expected: int, number: int) -> str:
    if seq == expected + 1:
        return f"Entry {expected} is missing: line {number} is entry {seq}."
    if seq > expected:
        return f"Entries {expected} to {seq - 1} are missing: line {number} is entry {seq}."
    return f"Entry {seq} is on line {number} again or in the wrong place: entry {expected} was expected."


def check_last_line(report: Report, line: bytes, number: int, data: bytes) -> None:
    """Check the trailer, which holds the entry count, the head and the hash of all preceding bytes."""
    name = f"The last line ({number})"
    try:
        last = parse_canonical(line)
    except InvalidDataError as error:
        report.findings.append(f"{name} {error}")
        return
    if not isinstance(last, dict) or set(last) != {"checkpoint", "file_sha256", "hash"}:
        report.findings.append(f"{name} is not the checkpoint that ends an export: the end of the file was cut off.")
        return
    inner = last["checkpoint"]
    if not isinstance(inner, dict) or set(inner) != {"at", "count", "head"} or not is_valid_trailer(last, inner):
        report.findings.append(f"{name} is not a valid checkpoint.")
        return
    if sha256(canonical({"checkpoint": inner, "file_sha256": last["file_sha256"]})) != last["hash"]:
        report.findings.append(f"{name} was changed: its hash does not match its contents.")
    before = memoryview(data)[: data.rindex(line)]
    if sha256(before) != last["file_sha256"]:
        report.findings.append(f"{name} does not match the lines before it: at least one of them was changed.")
    if inner["count"] != report.entries:
        report.findings.append(f"{name} covers {inner['count']} entries, and there are {report.entries}.")
    if report.head is not None and inner["head"] != report.head:
        report.findings.append(f"{name} names another entry as the last one.")


def describe(entry: Any, expected: int) -> str:
    """Return a label for the entry: its number and, if readable, its action and subject."""
    if isinstance(entry, dict) and is_printable_ascii(entry.get("action")) and is_printable_ascii(entry.get("subject")):
        number = entry["seq"] if type(entry.get("seq")) is int else expected
        return f"Entry {number} ({entry['action']} of {entry['subject']})"
    return f"Entry {expected}"


def validate_entry_format(entry: Any) -> str:
    """Return an error about the entry's keys or types, or an empty string."""
    if not isinstance(entry, dict):
        return "is not an entry of a ledger."
    if "checkpoint" in entry:
        return "is a checkpoint, which only the last line is: something was added after it."
    keys = {*HASHED_FIELDS, "hash"}
    if set(entry) not in ({*keys, "payload"}, {*keys, "withheld"}):
        return "does not have the fields of an entry."
    numbers = all(type(entry[key]) is int and entry[key] > 0 for key in ("version", "seq"))
    texts = all(type(entry[key]) is str and entry[key] for key in ("actor", "action", "subject"))
    hashes = all(is_sha256(entry[key]) for key in ("payload_digest", "previous", "hash"))
    if not (numbers and texts and hashes and type(entry["at"]) is str and INSTANT.fullmatch(entry["at"])):
        return "has a field of the wrong type."
    if entry["version"] != 1:
        return "is of a version that this program does not know. Get the newest one."
    if "payload" in entry and not (isinstance(entry["payload"], dict) and is_salt(entry["payload"].get("salt"))):
        return "has a field of the wrong type."
    if "withheld" in entry and not (type(entry["withheld"]) is str and entry["withheld"]):
        return "does not say on what ground its contents are withheld."
    return ""


def is_valid_trailer(last: dict[str, Any], inner: dict[str, Any]) -> bool:
    return (
        type(inner["count"]) is int
        and type(inner["at"]) is str
        and INSTANT.fullmatch(inner["at"]) is not None
        and all(is_sha256(text) for text in (inner["head"], last["file_sha256"], last["hash"]))
    )


def is_sha256(value: Any) -> bool:
    return type(value) is str and SHA256.fullmatch(value) is not None


def is_printable_ascii(value: Any) -> bool:
    return type(value) is str and value.isascii() and value.isprintable()


def is_salt(value: Any) -> bool:
    return type(value) is str and len(value) >= 16


def sha256(data: "bytes | memoryview") -> str:
    return hashlib.sha256(data).hexdigest()


# Verifying an inspection pack


def _check_pack(export: Path, data: bytes, report: Report, checkpoint: str | None) -> tuple[list[str], str]:
    """Check the files around an intact export, if it belongs to an inspection pack."""
    folder = export.parent
    has_list = (folder / PACK_FILE_LIST).is_file()
    index = _read_if_present(folder / "index.html")
    entry = json.loads(data.rsplit(b"\n", 3)[-3]) if report.entries else {}
    records_pack = entry.get("action") == PACK_ACTION
    is_partial = f'"withheld":"{NOT_EXPORTED}"'.encode() in data
    # A full export can also end with a pack's entry, or sit beside an unrelated list of hashes.
    has_pack_files = b"Inspection pack" in index or (has_list and (folder / "co-production.html").is_file())
    is_in_pack = has_pack_files and (is_partial or export.name == PACK_LEDGER)
    if not is_in_pack and not (is_partial and records_pack):
        return [], report.verdict()

    # The ledger of a pack from before there were file lists records no pack at all.
    needs_list = has_list or PACK_FILE_LIST.encode() in index or f'{{"action":"{PACK_ACTION}"'.encode() in data
    if not needs_list:
        return [], (
            f"{report.verdict()}. The pack’s pages and attachments were NOT CHECKED: like packs from before "
            "Signpost 4, it has no file list. Ask the council for a new pack if you need to rely on them."
        )

    fingerprint = entry.get("payload", {}).get("file_list_sha256") if records_pack else None
    if findings := _check_pack_files(export, fingerprint, checkpoint):
        return findings, "The pack is BROKEN: do not rely on its pages."
    return [], (
        f"{report.verdict()}. Every file in the pack matches the list recorded in entry {entry['seq']}. "
        f"Ask the council to confirm the pack’s fingerprint from its audit trail: {fingerprint}"
    )


def _check_pack_files(export: Path, fingerprint: str | None, checkpoint: str | None) -> list[str]:
    folder = export.parent
    if fingerprint is None:
        return ["The ledger does not end with the hash of this pack’s file list: it was changed or replaced."]
    file_list = _read_if_present(folder / PACK_FILE_LIST)
    if not file_list:
        return [f"{PACK_FILE_LIST} is missing, although the ledger records it. Unzip the whole pack into one folder."]
    if sha256(file_list) != fingerprint:
        return [f"{PACK_FILE_LIST} was changed: it is not the file list that the ledger records."]

    expected = {PACK_FILE_LIST: fingerprint}
    for line in file_list.decode(errors="replace").splitlines():
        digest, _, name = line.partition("  ")
        expected[name] = digest
    paths = (path for path in folder.rglob("*") if path.is_symlink() or not path.is_dir())
    found = {path.relative_to(folder).as_posix(): path for path in paths}
    arguments = {Path(path).absolute() for path in (export, checkpoint) if path}

    findings = [f"{name} is missing." for name in expected if name not in found]
    for name, path in sorted(found.items()):
        if name in expected:
            if sha256(_read_if_present(path)) != expected[name]:
                findings.append(f"{name} was changed after the pack was made.")
        elif not (path.absolute() in arguments or path.name in FILE_MANAGER_FILES or _is_zip_of(path, expected)):
            findings.append(f"{name} was added. If it is your own file, unzip the pack into an empty folder.")
    return findings


def _is_zip_of(path: Path, expected: dict[str, str]) -> bool:
    """Return whether this is the pack's own ZIP file, which was unzipped where it was saved."""
    if path.suffix.lower() != ".zip":
        return False
    try:
        with zipfile.ZipFile(path) as archive:
            if sorted(archive.namelist()) != sorted([*expected, PACK_LEDGER]):
                return False
            return all(sha256(archive.read(name)) == digest for name, digest in expected.items())
    except (OSError, RuntimeError, zipfile.BadZipFile, zlib.error):
        return False


def _read_if_present(path: Path) -> bytes:
    return read_file(str(path)) if path.is_file() else b""


# Verifying a single decision


def check_record(data: bytes, trusted: "Checkpoint | None", keys: "list[Key]") -> tuple[list[str], str]:
    """Check that a downloaded decision matches its ledger entry, and that its checkpoint includes that entry."""
    record = parse_record(data)
    entry = record.get("entry")
    if entry is None:
        raise UnreadableError("This decision carries no entry of a ledger, so there is nothing to check it by.")
    if problem := validate_entry_format(entry):
        raise UnreadableError(f"The ledger’s entry of this decision {problem}")
    name = describe(entry, entry["seq"])
    findings = [f"{name} {message}" for message in check_entry_hashes(entry)]
    findings += compare_with_entry(record, entry) + check_text(record)
    proof = record.get("proof")
    checkpoint = None
    if proof is not None:
        checkpoint = Checkpoint(get_proof_field(proof, "checkpoint").encode())
        findings += check_inclusion(entry, proof, checkpoint)
        findings += check_signatures(checkpoint, keys)
        findings += compare_checkpoints(checkpoint, trusted) if trusted else []
    if findings:
        return (
            findings,
            f"This record of decision {record.get('id')} is BROKEN: {len(findings)} problems found.",
        )
    if checkpoint is None:
        raise UnreadableError(
            f"{name} is self-consistent, but no checkpoint covers it yet, so nothing proves that it is in the ledger."
        )
    where = f"entry {entry['seq']} of {checkpoint.size} in the ledger {checkpoint.origin}"
    if "withheld" in entry:
        raise UnreadableError(
            f"This decision is {where}, and what it says is withheld ({entry['withheld']}), "
            "so nobody can compare the one with the other."
        )
    trust = "" if trusted or keys else (
        " The author of this file could have made its checkpoint too: compare that with one kept elsewhere (--checkpoint),"
        " or check who signed it (--key)."
    )  # fmt: skip
    return (
        [],
        f"The record is whole: decision {record['id']} says what was entered on {entry['at'][:10]} as {where}."
        f" {describe_text_check(record)}{trust}",
    )


def describe_text_check(record: dict[str, Any]) -> str:
    if "exact_text" in record:
        return "The text in it is the one that was decided."
    if record.get("text") == "withheld":
        return "The document’s text is withheld from this file, so there is none to compare."
    return "It carries no text, so there is none to compare."


def parse_record(data: bytes) -> dict[str, Any]:
    try:
        record = json.loads(
            data.decode("utf-8"), object_pairs_hook=reject_duplicate_keys, parse_constant=reject_constant
        )
    except (ValueError, RecursionError):
        raise UnreadableError("This is not the record of a decision: it is not JSON.") from None
    if not isinstance(record, dict):
        raise UnreadableError("This is not the record of a decision.")
    return record


def is_decision_record(data: bytes) -> bool:
    try:
        return {"id", "record"} <= parse_record(data).keys()
    except UnreadableError:
        return False


def compare_with_entry(record: dict[str, Any], entry: dict[str, Any]) -> list[str]:
    """Return the differences between a record and its entry. `since` and `notice` describe later events and are
    skipped.
    """
    errors = []
    if record.get("record") != entry["hash"]:
        errors.append("It names a different entry from the one it carries.")
    if entry["subject"] != f"decision:{record.get('id')}" or not entry["action"].startswith("decision."):
        errors.append(f"Entry {entry['seq']} is about {entry['subject']}, not about this decision.")
    if "withheld" in entry:
        return errors
    for field, expected in get_expected_fields(entry["payload"]).items():
        if field not in record and expected is not None:
            errors.append(f"It leaves out what was entered under “{field.replace('_', ' ')}”.")
        elif not is_same_json(record.get(field), expected):
            errors.append(f"Its text under “{field.replace('_', ' ')}” differs from what was entered.")
    row = entry["payload"]["row"]
    optional = (
        "reasons",
        "alternatives",
        "minute_number",
        "source",
        "shortfalls",
        "shortfall_reason",
        "unchanged_reason",
    )
    for field in optional:  # compared only if present
        if field in record and field in row and not is_same_json(record[field], row[field]):
            errors.append(f"Its text under “{field.replace('_', ' ')}” differs from what was entered.")
    return errors


def check_text(record: dict[str, Any]) -> list[str]:
    """Check that the record's text, if it has any, matches the decided fingerprint."""
    if "exact_text" not in record:
        return []
    text = record["exact_text"]
    try:
        fingerprint = sha256(canonical(text | {"html": sha256(text["html"].encode())}))
    except (AttributeError, KeyError, TypeError, ValueError):
        raise UnreadableError("The text of this decision cannot be read.") from None
    if fingerprint != record.get("fingerprint"):
        return ["The text in it is not the one that was decided: its fingerprint does not match."]
    return []


def write_text(record: dict[str, Any], path: str) -> str:
    """Write the record's text, if it has any, as an HTML page. Return a status message."""
    if "exact_text" not in record:
        return f"There was no text to write to {path}."
    title = html.escape(str(record["exact_text"].get("content", {}).get("title", record.get("title"))))
    page = f"<!doctype html><meta charset=utf-8><title>{title}</title><h1>{title}</h1>{record['exact_text']['html']}"
    try:
        with open(path, "w", encoding="utf-8") as file:
            file.write(page)
    except OSError as error:
        return f"The text could not be written to {path}: {error.strerror}."
    return f"The text was written to {path}."


def get_expected_fields(payload: dict[str, Any]) -> dict[str, Any]:
    """Return the values that the record must have, from the entry's row and its `reads`.

    `reads` holds the values behind the row's foreign keys. Older entries do not have it.
    """
    row = payload.get("row")
    related = payload.get("reads", {})
    if not isinstance(row, dict) or not isinstance(related, dict):
        raise UnreadableError("The ledger’s entry of this decision holds no decision.")
    try:
        return {
            "id": row["id"],
            "title": row["title"],
            "meeting_date": row["decided_on"] or row["date_stated"] or "not stated",
            "outcome": row["outcome"],
            "wording": row["wording"] or "not stated",
            "basis": row["basis"],
            "quorum": row["quorum"],
            **related,
        }
    except KeyError as missing:
        raise UnreadableError(f"The ledger’s entry of this decision does not hold its {missing.args[0]}.") from None


def is_same_json(one: Any, other: Any) -> bool:
    try:
        return canonical(one) == canonical(other)
    except ValueError:
        return False


def check_inclusion(entry: dict[str, Any], proof: Any, checkpoint: "Checkpoint") -> list[str]:
    """Check the inclusion proof from the entry to the checkpoint (RFC 9162, 2.1.3.2)."""
    index = proof.get("index")
    if type(index) is not int or index != entry["seq"] - 1:
        return [f"The proof is not for entry {entry['seq']}."]
    if not 0 <= index < checkpoint.size:
        return [f"The checkpoint covers {checkpoint.size} entries, and this is entry {entry['seq']}."]
    hashes = proof.get("hashes")
    try:
        path = [decode_base64(text, 32) for text in hashes] if isinstance(hashes, list) else None
    except InvalidDataError:
        path = None
    if path is None:
        raise UnreadableError("The proof of this decision cannot be read.")
    if root_from_path(leaf_hash(bytes.fromhex(entry["hash"])), index, checkpoint.size, path) != checkpoint.root:
        return ["The proof does not lead from the entry to the checkpoint: that ledger does not include this entry."]
    return []


def compare_checkpoints(carried: "Checkpoint", trusted: "Checkpoint") -> list[str]:
    if carried.origin == trusted.origin and carried.size != trusted.size:
        raise UnreadableError(
            f"The checkpoint that you hold covers {trusted.size} entries, and this record’s covers {carried.size}. "
            f"Download the record again with ?checkpoint={trusted.size} at the end of its URL."
        )
    if carried.body != trusted.body:
        return [f"The checkpoint that you hold is not the one that this record carries. {REWRITTEN}"]
    return []


def get_proof_field(proof: Any, key: str) -> str:
    if not isinstance(proof, dict) or not isinstance(proof.get(key), str):
        raise UnreadableError("The proof of this decision cannot be read.")
    return proof[key]


# Verifying that one checkpoint extends another


def check_extension(old: "Checkpoint", new: "Checkpoint", data: bytes, keys: "list[Key]") -> tuple[list[str], str]:
    """Check that `new` extends `old`, using an export or an emailed consistency proof (C2SP tlog-witness format)."""
    findings = check_signatures(old, keys) + check_signatures(new, keys)
    if old.origin != new.origin:
        findings.append(f"They are of two ledgers: {old.origin} and {new.origin}.")
    if old.size > new.size:
        findings.append(f"The older one covers {old.size} entries, the newer one of only {new.size}.")
    elif data.startswith(b"old "):
        findings += check_consistency_proof(old, new, data)
    else:
        report = check(data)
        findings += report.findings
        findings += check_checkpoint_root(old, report.hashes, "The older checkpoint")
        findings += check_checkpoint_root(new, report.hashes, "The newer checkpoint")
    if findings:
        return findings, "It is BROKEN: nothing shows that the newer checkpoint contains the older one."
    return (
        [],
        f"The newer checkpoint contains the older one: the first {old.size} of its {new.size} entries are unchanged.",
    )


def check_consistency_proof(old: "Checkpoint", new: "Checkpoint", proof: bytes) -> list[str]:
    try:
        first, *lines = proof.decode().partition("\n\n")[0].splitlines()
        size = int(first.removeprefix("old "))
        path = [decode_base64(line, 32) for line in lines]
    except (ValueError, InvalidDataError):
        raise UnreadableError("The proof between the two checkpoints cannot be read.") from None
    if size != old.size:
        return [f"The proof begins at {size} entries, and the older checkpoint covers {old.size}."]
    if not is_consistent(old.size, old.root, new.size, new.root, path):
        return [f"The proof does not join the two checkpoints. {REWRITTEN}"]
    return []


def check_checkpoint_root(checkpoint: "Checkpoint", hashes: list[str], name: str) -> list[str]:
    """Check that the checkpoint's root matches the first of these entry hashes."""
    if checkpoint.size > len(hashes):
        return [f"{name} covers {checkpoint.size} entries, and there are {len(hashes)}: some were cut off. {REWRITTEN}"]
    if merkle_root([bytes.fromhex(digest) for digest in hashes[: checkpoint.size]]) != checkpoint.root:
        return [f"{name} does not match this ledger. {REWRITTEN}"]
    return []


def leaf_hash(data: bytes) -> bytes:
    """RFC 6962, 2.1."""
    return hashlib.sha256(b"\x00" + data).digest()


def node_hash(left: bytes, right: bytes) -> bytes:
    return hashlib.sha256(b"\x01" + left + right).digest()


def merkle_root(leaves: list[bytes]) -> bytes:
    """Return the Merkle tree hash of the leaves. An unpaired node is promoted to the next level unchanged."""
    if not leaves:
        return hashlib.sha256(b"").digest()
    level = [leaf_hash(data) for data in leaves]
    while len(level) > 1:
        unpaired = level[-1:] if len(level) % 2 else []
        level = [node_hash(left, right) for left, right in zip(level[::2], level[1::2], strict=False)] + unpaired
    return level[0]


def root_from_path(node: bytes, index: int, size: int, path: list[bytes]) -> bytes | None:
    """Return the root that a leaf's audit path leads to, or None if the path has the wrong length."""
    last = size - 1
    for sibling in path:
        if last == 0:
            return None
        if index % 2 or index == last:
            node = node_hash(sibling, node)
            while index and not index % 2:
                index = index // 2
                last = last // 2
        else:
            node = node_hash(node, sibling)
        index = index // 2
        last = last // 2
    return node if last == 0 else None


def is_consistent(old: int, old_root: bytes, new: int, new_root: bytes, path: list[bytes]) -> bool:
    """Return whether the path proves that the new tree extends the old one (RFC 9162, 2.1.4.2)."""
    if old in (0, new):
        return not path and (old_root == new_root if old else old_root == merkle_root([]))
    index = old - 1
    last = new - 1
    while index % 2:
        index = index // 2
        last = last // 2
    path = path if index else [old_root, *path]
    if not path:
        return False
    before = after = path[0]
    for sibling in path[1:]:
        if last == 0:
            return False
        if index % 2 or index == last:
            before = node_hash(sibling, before)
            after = node_hash(sibling, after)
            while index and not index % 2:
                index = index // 2
                last = last // 2
        else:
            after = node_hash(after, sibling)
        index = index // 2
        last = last // 2
    return last == 0 and before == old_root and after == new_root


# Checkpoints and their signatures


class Checkpoint:
    """A C2SP tlog-checkpoint. `body` is the signed text. Signatures are optional."""

    FORM = re.compile(r"([^\n]+)\n(0|[1-9][0-9]{0,17})\n([^\n]+)\n(?:[^\n]+\n)*")
    SIGNATURE = re.compile(r"— ([^\s+]+) ([A-Za-z0-9+/=]+)")
    # The link in minutes, packs and cover reports. It is only parsed, never fetched.
    LINK = re.compile(r"https?://\S+/(?P<size>[0-9]+)/(?P<root>[0-9a-f]{64})/\?ledger=(?P<origin>[^&\s]+)\S*")
    # The one line, "origin size root", in minutes printed without a link. A PDF may wrap it, even in the hash.
    PRINTED = re.compile(r"(\S+)\s+(0|[1-9][0-9]{0,17})\s+((?:[A-Za-z0-9+/]\s*){43}=)")

    def __init__(self, data: bytes) -> None:
        try:
            text = data.decode("utf-8")
            body, blank, signatures = text.rpartition("\n\n")
            self.body, lines = (body + "\n", signatures.splitlines()) if blank else (text, [])
            form = self.FORM.fullmatch(self.body)
            signed = [self.SIGNATURE.fullmatch(line) for line in lines]
            if form is None or not all(signed):
                raise ValueError
            self.origin = form[1]
            self.size = int(form[2])
            self.root = decode_base64(form[3], 32)
            self.signatures = [(signature[1], decode_base64(signature[2])) for signature in signed if signature]
        except (ValueError, InvalidDataError):
            raise UnreadableError(
                "The checkpoint cannot be read: it must have the ledger’s name, an entry count and a hash, "
                "then a blank line and any signatures. A 64-character head hash is also accepted."
            ) from None


class Key:
    """A C2SP signed-note verifier key, `NAME+HASH+KEY`.

    It is an Ed25519 key for either a note's text or a witness's timestamped cosignature (C2SP tlog-cosignature).
    """

    NOTE = 1
    COSIGNATURE = 4

    def __init__(self, text: str) -> None:
        try:
            self.name, number, key = text.strip().split("+", 2)
            material = decode_base64(key, 33)
            self.number = bytes.fromhex(number)
            self.kind = material[0]
            self.public = material[1:]
            hashed = hashlib.sha256(self.name.encode() + b"\n" + material).digest()[:4]
            if hashed != self.number or self.kind not in (self.NOTE, self.COSIGNATURE):
                raise ValueError
        except (ValueError, InvalidDataError):
            raise UnreadableError(
                f"{text} is not a key: that is NAME+HASH+KEY, as `signpost ledger key` prints it."
            ) from None

    def signed(self, checkpoint: Checkpoint) -> bool | None:
        """Return whether the checkpoint has a valid signature by this key, or None if it has none under this key's
        name.
        """
        signatures = [sig[4:] for name, sig in checkpoint.signatures if name == self.name and sig[:4] == self.number]
        return (
            any(self.is_valid(signature, checkpoint.body.encode()) for signature in signatures) if signatures else None
        )

    def is_valid(self, signature: bytes, body: bytes) -> bool:
        if self.kind == self.COSIGNATURE:
            time = int.from_bytes(signature[:8], "big")
            signature = signature[8:]
            body = b"cosignature/v1\ntime %d\n%s" % (time, body)
        return ed25519_verify(self.public, body, signature)


def check_signatures(checkpoint: Checkpoint, keys: list[Key]) -> list[str]:
    """Return an error for each required key that has not validly signed the checkpoint."""
    sentences = {
        None: "The checkpoint over {} entries does not have the signature of {}.",
        False: "The signature of {1} on the checkpoint over {0} entries is invalid: one of them was changed.",
    }
    results = [(key, key.signed(checkpoint)) for key in keys]
    return [sentences[is_valid].format(checkpoint.size, key.name) for key, is_valid in results if not is_valid]


def decode_base64(text: Any, length: int | None = None) -> bytes:
    """Decode canonical base64, optionally requiring a length in bytes."""
    try:
        data = base64.b64decode(text, validate=True)
    except (binascii.Error, TypeError, ValueError):
        raise InvalidDataError("is not base64.") from None
    if base64.b64encode(data).decode() != text or length not in (None, len(data)):
        raise InvalidDataError("is not base64.")
    return data


# Ed25519 (RFC 8032, 5.1), verification alone. Points are (x, y, z, t) with x/z, y/z on the curve and t = xy/z.

P = 2**255 - 19
ORDER = 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, -1, P) % P
BASE_Y = 4 * pow(5, -1, P) % P

Point = tuple[int, int, int, int]


def ed25519_verify(public: bytes, message: bytes, signature: bytes) -> bool:
    key = decode_point(public)
    commitment = decode_point(signature[:32])
    scalar = int.from_bytes(signature[32:], "little")
    if key is None or commitment is None or len(signature) != 64 or scalar >= ORDER:
        return False
    challenge = int.from_bytes(hashlib.sha512(signature[:32] + public + message).digest(), "little") % ORDER
    base = decode_point(BASE_Y.to_bytes(32, "little"))
    left = point_multiply(scalar, base)
    right = point_add(commitment, point_multiply(challenge, key))
    return (left[0] * right[2] - right[0] * left[2]) % P == 0 and (left[1] * right[2] - right[1] * left[2]) % P == 0


def decode_point(data: bytes) -> "Point | None":
    """Decode a point from y and the sign of x (RFC 8032, 5.1.3). Return None if it is invalid."""
    number = int.from_bytes(data, "little")
    y = number % 2**255
    sign = number >> 255
    if len(data) != 32 or y >= P:
        return None
    square = (y * y - 1) * pow(D * y * y + 1, -1, P) % P
    x = pow(square, (P + 3) // 8, P)
    if (x * x - square) % P:
        x = x * pow(2, (P - 1) // 4, P) % P
    if (x * x - square) % P or (x == 0 and sign):
        return None
    x = P - x if x % 2 != sign else x
    return x, y, 1, x * y % P


def point_add(one: Point, other: Point) -> Point:
    a = (one[1] - one[0]) * (other[1] - other[0])
    b = (one[1] + one[0]) * (other[1] + other[0])
    c = 2 * one[3] * other[3] * D
    d = 2 * one[2] * other[2]
    e = b - a
    f = d - c
    g = d + c
    h = b + a
    return e * f % P, g * h % P, f * g % P, e * h % P


def point_multiply(scalar: int, point: "Point | None") -> Point:
    total: Point = (0, 1, 1, 0)
    while scalar and point:
        if scalar % 2:
            total = point_add(total, point)
        point = point_add(point, point)
        scalar = scalar // 2
    return total


# Canonical JSON


def parse_canonical(line: bytes) -> Any:
    """Parse a line of JSON. Raise InvalidDataError unless it is in canonical form."""
    try:
        value = json.loads(
            line.decode("utf-8"), object_pairs_hook=reject_duplicate_keys, parse_constant=reject_constant
        )
        written = canonical(value)
    except (ValueError, RecursionError):  # UnicodeDecodeError and JSONDecodeError are ValueErrors
        raise InvalidDataError("is damaged and cannot be parsed.") from None
    if written != line:
        raise InvalidDataError("is not canonical JSON: at least one of its characters was changed or added.")
    return value


def reject_duplicate_keys(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    result = dict(pairs)
    if len(result) != len(pairs):
        raise ValueError("duplicate key")
    return result


def reject_constant(name: str) -> Any:
    raise ValueError(f"{name} is not JSON")


def canonical(value: Any) -> bytes:
    """Serialize as RFC 8785 JSON: keys in UTF-16 order, no whitespace, and ECMAScript number formatting."""
    return serialize(value).encode("utf-8")


def utf16_sort_key(key: str) -> bytes:
    return key.encode("utf-16-be")


def serialize(value: Any) -> str:
    if value is None or isinstance(value, bool):
        return {None: "null", True: "true", False: "false"}[value]
    if isinstance(value, str):
        return ENCODER.encode(value)
    if isinstance(value, int):
        if abs(value) <= 2**53:
            return str(value)
        if value.bit_length() > 1023:
            raise ValueError("too large for JSON")
        return serialize_number(float(value))
    if isinstance(value, float):
        return serialize_number(value)
    if isinstance(value, list):
        return "[" + ",".join(map(serialize, value)) + "]"
    ordered = sorted(value, key=utf16_sort_key)
    return "{" + ",".join(f"{serialize(key)}:{serialize(value[key])}" for key in ordered) + "}"


def serialize_number(value: float) -> str:
    if value - value != 0:
        raise ValueError("not a number")
    if value == 0:
        return "0"
    sign, places, exponent = Decimal(repr(value)).as_tuple()
    digits = "".join(map(str, places))
    point = len(digits) + int(exponent)
    digits = digits.rstrip("0")
    if len(digits) <= point <= 21:
        text = digits.ljust(point, "0")
    elif 0 < point <= 21:
        text = f"{digits[:point]}.{digits[point:]}"
    elif -6 < point <= 0:
        text = f"0.{'0' * -point}{digits}"
    else:
        text = f"{digits[0]}{'.' if digits[1:] else ''}{digits[1:]}e{point - 1:+d}"
    return "-" * sign + text


if __name__ == "__main__":
    sys.exit(main())
