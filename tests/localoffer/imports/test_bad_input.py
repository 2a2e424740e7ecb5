"""Malformed input: every row is either imported whole or reported, and the counts are always printed."""

import json
from pathlib import Path
from typing import Any

import pytest
from django.core.management import call_command
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from localoffer.imports.actions.run import import_services
from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.formats.sanitize import sanitize_json
from localoffer.imports.term_mapping import Terms
from localoffer.models import Organization, Service
from tests.localoffer.imports.support import import_csv
from tests.localoffer.support.feeds import a_service, at_a_place, run, write_feed
from tests.properties import examples

pytestmark = pytest.mark.django_db

JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=20) | st.dates().map(str),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=8), inner, max_size=3),
    max_leaves=8,
)
FULL_ROW = a_service(
    description="Music",
    organization={"id": "d9d5e0f5-d3ce-4f73-9a2f-4dd0ecc6c610", "name": "The club", "organization_identifiers": [{"identifier": "7"}]},
    schedules=[{"byday": "SA", "opens_at": "10:00", "interval": 1, "send": {"season": "term_time", "except": ["2026-11-28"]}}],
    cost_options=[{"option": "Child", "amount": 5, "send": {"for": "child"}}],
    contacts=[{"name": "Sam", "phones": [{"number": "01632 960000"}]}],
    phones=[{"number": "01632 960001", "type": "voice"}],
    languages=[{"code": "bsl", "name": "British Sign Language"}],
    service_areas=[{"name": "Coventry"}],
    attributes=[{"taxonomy_term": {"name": "Autism", "taxonomy": "SEND needs"}}],
    service_at_locations=at_a_place(
        latitude=52.4, longitude=-1.5, addresses=[{"address_1": "1 High Street", "postal_code": "CV1 1AA"}],
        accessibility=[{"description": "A ramp", "send": {"point": "step_free", "answer": "yes", "checked_on": "2026-01-01"}}],
    ),
    send={"kind": "activity", "waiting": {"open": True, "weeks": 3}, "checked": {"on": "2026-01-01", "by": "council", "role": "Officer"},
          "answers": [{"question": "Who?", "answer": "All"}], "also_called": ["Sunbeams"]},
)  # fmt: skip


def json_paths(value: Any, path: tuple[Any, ...] = ()) -> list[tuple[Any, ...]]:
    """Return the key path of every node in a JSON value."""
    inner = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    return [path, *(child_path for key, child in inner for child_path in json_paths(child, (*path, key)))]


def with_value(value: Any, path: tuple[Any, ...], new: Any) -> Any:
    if not path:
        return new
    copy = dict(value) if isinstance(value, dict) else list(value)
    copy[path[0]] = with_value(copy[path[0]], path[1:], new)
    return copy


@settings(max_examples=examples(150), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(place=st.sampled_from(json_paths(FULL_ROW)), new=JSON)
def test_any_value_in_any_field_is_imported_or_rejected(db: None, place: tuple[Any, ...], new: Any) -> None:
    output: list[str] = []
    counts = Service.objects.count(), Organization.objects.count()

    outcome = import_services(
        [with_value(FULL_ROW, place, new)], source="feed", terms=Terms(), say=output.append, dry_run=True
    )

    assert outcome.added + outcome.refused == 1
    assert len(output) == outcome.refused
    assert (Service.objects.count(), Organization.objects.count()) == counts


@settings(max_examples=examples(60), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(rows=st.lists(JSON | st.just(FULL_ROW), max_size=4))
def test_every_row_is_counted(db: None, rows: list[Any]) -> None:
    outcome = import_services(rows, source="feed", terms=Terms(), dry_run=True)

    assert outcome.added + outcome.refused == len(rows)


@settings(max_examples=examples(30), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(cut=st.integers(min_value=0, max_value=2000), junk=st.binary(max_size=4))
def test_truncated_file_imports_nothing(db: None, tmp_path: Path, cut: int, junk: bytes) -> None:
    whole = json.dumps([FULL_ROW]).encode()
    broken = whole[: min(cut, len(whole) - 1)] + junk
    file = tmp_path / "feed.json"
    file.write_bytes(broken)

    output, code = run("import_services", file)

    if code != 2:  # the junk happened to complete the JSON
        assert output[-1].endswith("refused")
    else:
        assert output[-1].startswith(str(file))
        assert not Service.objects.exists()


@pytest.mark.parametrize(
    ("content", "why"),
    [
        (b"", "empty"),
        (b"   ", "empty"),
        (b"name,description\nClub,Music\n", "not JSON"),
        (b'"services"', "single value"),
        (b"7", "single value"),
        ('[{"name": "Café"}]'.encode("latin-1"), "not JSON"),
        ('[{"name": "Café"}]'.encode("utf-16"), "UTF-16"),
        (b'[{"minimum_age": NaN}]', "not JSON"),
        (b'{"id": 1}\n{"id": 2}\n', ".ndjson"),
        pytest.param(b"[" * 200_000, "nested more than 1,000 levels", id="deep"),
    ],
)
def test_unreadable_file_is_reported(tmp_path: Path, content: bytes, why: str) -> None:
    file = tmp_path / "feed.json"
    file.write_bytes(content)

    output, code = run("import_services", file)

    assert code == 2
    assert why in output[-1]


def test_missing_file_is_reported() -> None:
    output, code = run("import_services", "/nowhere/feed.json")

    assert code == 2
    assert "/nowhere/feed.json" in output[-1]


def test_byte_order_mark_is_skipped(tmp_path: Path) -> None:
    for name, content in (("feed.json", json.dumps([a_service("One")])), ("feed.ndjson", json.dumps(a_service("Two")))):
        (tmp_path / name).write_bytes(b"\xef\xbb\xbf" + content.encode())

        assert run("import_services", tmp_path / name)[0][-1].startswith("1 added")


@pytest.mark.parametrize("ending", ["\r", "\r\n"])
def test_every_ndjson_record_is_read_whatever_the_line_ending(tmp_path, ending):
    file = tmp_path / "feed.ndjson"
    file.write_bytes(ending.join(json.dumps(a_service(name), ensure_ascii=False) for name in ("One", "Åsa")).encode())

    run("import_services", file)

    assert set(Service.objects.values_list("name", flat=True)) == {"One", "Åsa"}


def test_two_records_on_one_ndjson_line_are_rejected(tmp_path):
    file = tmp_path / "feed.ndjson"
    file.write_text(f"{json.dumps(a_service('One'))} {json.dumps(a_service('Two'))}")

    output, code = run("import_services", file)

    assert (code, output[0].split(":")[0]) == (1, "refused row 1")


def test_invalid_ndjson_lines_are_reported_by_row(tmp_path: Path) -> None:
    file = tmp_path / "feed.ndjson"
    file.write_text(
        "\n".join([json.dumps(a_service("One")), '{"id": ', "", json.dumps(a_service("Two")), '{"age": NaN}'])
    )

    output, code = run("import_services", file)

    assert code == 1
    assert [line.split(":")[0] for line in output[:-1]] == ["refused row 2", "refused row 4"]
    assert output[-1] == "2 added, 0 changed, 0 unchanged, 0 gone, 2 refused"


def nested(depth: int) -> Any:
    value: Any = "deep"
    for _ in range(depth):
        value = [value]
    return value


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("notes", nested(500)),
        ("notes", ["x" * 1_000_000] * 3),
        ("notes", 10**40),
        ("notes", float("inf")),
        ("notes", float("nan")),
    ],
)
def test_oversized_value_is_rejected_by_field(field: str, value: Any) -> None:
    with pytest.raises(InvalidRowError) as raised:
        sanitize_json({"name": "Club", field: value})

    assert raised.value.field == field


def test_control_characters_and_lone_surrogates_never_reach_the_database(tmp_path: Path) -> None:
    file = write_feed(
        tmp_path / "feed.json", [a_service("Club", description="Mu\x00sic \ud800", extra={"a\x00": "b\x00"})]
    )

    assert run("import_services", file)[1] == 0
    assert "\x00" not in Service.objects.get().description


@pytest.mark.parametrize("shape", ["envelope", "list", "one", "lines"])
def test_every_envelope_is_read(tmp_path: Path, shape: str) -> None:
    row = a_service(contacts=[])
    contents = {"envelope": {"total_items": 1, "contents": [row]}, "list": [row], "one": row, "lines": [row]}[shape]

    output, _ = run(
        "import_services", write_feed(tmp_path / ("feed.ndjson" if shape == "lines" else "feed.json"), contents)
    )

    assert output == ["1 added, 0 changed, 0 unchanged, 0 gone, 0 refused"]


def test_overlong_line_is_one_invalid_row(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("signpost.inputs.limits.MAX_JSON_RECORD_BYTES", 1000)
    file = write_feed(
        tmp_path / "feed.ndjson", [a_service("One"), a_service("Long", description="x" * 5000), a_service("Two")]
    )

    output, code = run("import_services", file)

    assert output == [
        "refused row 2: row: is longer than 1,000 bytes",
        "2 added, 0 changed, 0 unchanged, 0 gone, 1 refused",
    ]
    assert code == 1


def test_counts_are_printed_on_failure(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit):
        call_command("import_services", "/nowhere/feed.json")

    assert capsys.readouterr().out == "0 added, 0 changed, 0 unchanged, 0 gone, 0 refused\n"


@pytest.mark.django_db
def test_a_name_with_no_letter_or_digit_is_not_a_listing():
    plan = import_csv("Name,Description\n321,A club\nمرحبا,A group\n```\n")

    assert (plan.added, plan.refused) == (2, 1)
    assert plan.rows.get(kind="refused").reason == "name: has no letter or digit"
