"""Convert Outpost's CSV to its JSON format. Each service has one row, and extra rows for repeated values."""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any

from localoffer.imports.exceptions import BrokenRow, HiddenRow
from localoffer.imports.formats.outpost_visibility import TRUE, VISIBILITY_FIELDS
from localoffer.imports.formats.table.entry import Cells
from localoffer.imports.formats.warnings import ignore, warn
from localoffer.listings.questionnaire import OUTPOST_QUESTIONS
from localoffer.when.reader import parse_time
from signpost.tables.dates import DateParser, date_parser

# A table with an ID, a name and any of these is Outpost's, even if other columns have been deleted.
OWN_COLUMNS = {"import_id_reference", "mask_exact_address", "location_visible", "contact_visible", *VISIBILITY_FIELDS}
# Columns that have the same name in the JSON.
COPIED_COLUMNS = ("description", "url", "email", "status", "needs_referral", "free", "temporarily_closed", *sorted(VISIBILITY_FIELDS))  # fmt: skip
RECURRENCE_COLUMNS = ("dtstart", "freq", "interval", "byday", "bymonthday", "until", "count")
DATE_COLUMNS = ("visible_from", "visible_to", "dtstart", "until")
ANSWER_COLUMNS = (
    "outcomes", "recent_send_training", "parental_involvement", "information_sharing", "environment_accessibility",
    "how_to_start", "future_plans",
)  # fmt: skip
CONTACT_COLUMNS = {"contact_name", "contact_title", "contact_email", "contact_phone"}
LOCATION_COLUMNS = {"location_name", "location_address_1", "location_city", "location_postcode"}
# The columns that are read in any row, and those that are read in a service's first row.
PART_COLUMNS = {
    "import_id", "import_id_reference", "contact_visible", "location_visible", "mask_exact_address", "location_latitude",
    "location_longitude", "location_accessibilities", "cost_option", "cost_amount", "cost_type", "scheduled_weekday",
    "schedules_opens_at", "schedules_closes_at", *CONTACT_COLUMNS, *LOCATION_COLUMNS, *RECURRENCE_COLUMNS,
}  # fmt: skip
SERVICE_COLUMNS = {
    "name", "organisation", "min_age", "max_age", "service_taxonomies", "suitabilities", "send_needs_support",
    "is_local_offer", "support_description", *COPIED_COLUMNS, *ANSWER_COLUMNS, *PART_COLUMNS,
}  # fmt: skip
BY_LETTERS = {name.replace("_", ""): name for name in SERVICE_COLUMNS} | {
    f"schedules{name}": name for name in RECURRENCE_COLUMNS
}


def is_export(headings: Iterable[str]) -> bool:
    names = set(map(_column_name, headings))
    return names >= {"import_id", "name"} and not names.isdisjoint(OWN_COLUMNS)


def _column_name(heading: str) -> str:
    """Return Outpost's name for a heading in any case or spacing, such as “Import Id”."""
    return BY_LETTERS.get(re.sub(r"[\W_]", "", heading.casefold()), heading)


def read_services(lines: Iterable[Cells], headings: Iterable[str]) -> Iterator[Any]:
    """Yield each service, or a BrokenRow or HiddenRow."""
    headings = list(map(_column_name, headings))
    service: dict[str, Any] | None = None
    rows, hidden = _read_rows(list(lines), headings)
    yield from map(HiddenRow, hidden)
    parse_date = date_parser(row[name] for row in rows for name in DATE_COLUMNS if name in row)
    for row in rows:
        _convert_dates(row, parse_date)
        read = PART_COLUMNS if "import_id_reference" in row else SERVICE_COLUMNS
        for heading in row:
            if heading not in read:
                ignore(heading)
        if "import_id_reference" not in row:
            if service is not None:
                yield service
            service = _outpost_service(row)
        elif service is not None and row["import_id_reference"] == service["id"]:
            _outpost_parts(service, row)
        else:
            yield BrokenRow(f"belongs to {row['import_id_reference']}, which is not the listing directly above it")
    if service is not None:
        yield service


def _read_rows(lines: list[Cells], headings: list[str]) -> tuple[list[dict[str, str]], set[str]]:
    """Return the filled cells of the rows to import, and the IDs of the services that have a hidden row."""
    rows = [{heading: cell for heading, cell in zip(headings, cells, strict=False) if cell} for cells in lines]
    ids = [row.get("import_id_reference") or row.get("import_id", "") for row in rows]
    hidden = {key for key, cells in zip(ids, lines, strict=True) if cells.is_hidden}
    visible = []
    for key, cells, row in zip(ids, lines, rows, strict=True):
        if key not in hidden:
            links = {headings[at]: link for at, link in cells.links.items() if headings[at].endswith(("url", "email"))}
            visible.append(row | links)
        elif not cells.is_hidden:
            warn("skipped", "another row of its listing is hidden", row=f"row {cells.row}")
    return visible, hidden


def _convert_dates(row: dict[str, str], parse_date: DateParser) -> None:
    """Rewrite the row's dates in ISO format. The mapper reports any that are left."""
    for name in DATE_COLUMNS:
        with suppress(KeyError, ValueError):
            row[name] = parse_date(row[name]).isoformat()


def _outpost_service(row: dict[str, str]) -> dict[str, Any]:
    number = {name: float(row[name]) if re.fullmatch(r"\d+(\.\d+)?", row.get(name, "")) else row.get(name) for name in ("min_age", "max_age")}  # fmt: skip
    service: dict[str, Any] = {
        "id": row.get("import_id", ""),
        "name": row.get("name", ""),
        **{name: row[name] for name in COPIED_COLUMNS if name in row},
        "organisation": {"name": row["organisation"]} if "organisation" in row else None,
        "taxonomies": _parse_names(row.get("service_taxonomies")),
        "suitabilities": _parse_names(row.get("suitabilities")),
        "send_needs": _parse_names(row.get("send_needs_support")),
        "locations": [],
        "contacts": [],
        "regular_schedules": [],
        "cost_options": [],
        **number,
    }
    if row.get("is_local_offer", "").casefold() in TRUE or not row.keys().isdisjoint(
        ("support_description", *ANSWER_COLUMNS)
    ):
        service["local_offer"] = _offer(row)
    _outpost_parts(service, row)
    return service


def _outpost_parts(service: dict[str, Any], row: dict[str, str]) -> None:
    if not CONTACT_COLUMNS.isdisjoint(row):
        visible = {"visible": row.get("contact_visible")}
        named = {name: row.get(f"contact_{name}") for name in ("name", "title", "email", "phone")}
        service["contacts"].append(named | visible)
    if not LOCATION_COLUMNS.isdisjoint(row):
        service["locations"].append(_outpost_place(row))
    if "cost_option" in row or "cost_amount" in row:
        amount = row.get("cost_amount", "").lstrip("£")
        number: Any = float(amount) if re.fullmatch(r"\d+(\.\d+)?", amount) else amount or None
        service["cost_options"].append(
            {"option": row.get("cost_option"), "amount": number, "cost_type": row.get("cost_type")}
        )
    rule = {name: row[name] for name in RECURRENCE_COLUMNS if name in row}
    times = {name: _convert_time(row.get(f"schedules_{name}", "")) for name in ("opens_at", "closes_at")}
    if "scheduled_weekday" in row or rule:
        service["regular_schedules"].append({"weekday": row.get("scheduled_weekday"), **rule, **times})
    elif any(times.values()):
        warn("scheduled_weekday", "is missing, so the times were not used", row=service["id"])


def _convert_time(cell: str) -> str | None:
    if cell.startswith("hh"):  # Outpost's sample file has “hh:mm:ss” for a missing time
        return None
    time = parse_time(cell)
    return f"{time:%H:%M}" if time else cell or None


def _outpost_place(row: dict[str, str]) -> dict[str, Any]:
    place: dict[str, Any] = {
        "name": row.get("location_name"),
        "address_1": row.get("location_address_1"),
        "city": row.get("location_city"),
        "postal_code": row.get("location_postcode"),
        "visible": row.get("location_visible"),
        "mask_exact_address": row.get("mask_exact_address"),
        "accessibilities": _parse_names(row.get("location_accessibilities")),
        # Outpost exports have no location IDs, so the address is the key.
        "id": "/".join(row.get(f"location_{name}", "") for name in ("name", "address_1", "postcode")),
    }
    try:
        point = [float(row["location_longitude"]), float(row["location_latitude"])]
    except (KeyError, ValueError):
        for name in sorted(row.keys() & {"location_latitude", "location_longitude"}):
            ignore(name)
        return place
    return place | {"geometry": {"type": "Point", "coordinates": point}}


def _offer(row: dict[str, str]) -> dict[str, Any]:
    answers = [
        {"question": question, "answer": row[name]}
        for name, question in zip(ANSWER_COLUMNS, OUTPOST_QUESTIONS, strict=True)
        if name in row
    ]
    return {"description": row.get("support_description"), "survey_answers": answers}


def _parse_names(cell: str | None) -> list[dict[str, str]]:
    return [{"name": name.strip()} for name in (cell or "").split(";") if name.strip()]
