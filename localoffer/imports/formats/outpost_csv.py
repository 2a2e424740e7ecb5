"""Convert Outpost's CSV to its JSON format. Each service has one row, and extra rows for repeated values."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from localoffer.imports.exceptions import BrokenRow
from localoffer.listings.questionnaire import OUTPOST_QUESTIONS

REQUIRED_COLUMNS = {"import_id", "import_id_reference", "name"}
TRUE = {"true", "yes", "y", "1", "t"}


def is_export(headings: Iterable[str]) -> bool:
    return set(map(_column_name, headings)) >= REQUIRED_COLUMNS


def _column_name(heading: str) -> str:
    """Return Outpost's name for a heading in any case or spacing, such as “Import Id”."""
    return "_".join(re.findall(r"[^\W_]+", heading.casefold()))


def read_services(lines: Iterable[Sequence[str]], headings: Iterable[str]) -> Iterator[Any]:
    """Yield each service, or a BrokenRow."""
    headings = list(map(_column_name, headings))
    service: dict[str, Any] | None = None
    for cells in lines:
        row = {heading: cell for heading, cell in zip(headings, cells, strict=False) if cell}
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


def _outpost_service(row: dict[str, str]) -> dict[str, Any]:
    number = {name: float(row[name]) if re.fullmatch(r"\d+(\.\d+)?", row.get(name, "")) else row.get(name) for name in ("min_age", "max_age")}  # fmt: skip
    service: dict[str, Any] = {
        "id": row.get("import_id", ""),
        "name": row.get("name", ""),
        "description": row.get("description"),
        "url": row.get("url"),
        "visible": _parse_bool(row.get("visible")),
        "needs_referral": _parse_bool(row.get("needs_referral")),
        "free": _parse_bool(row.get("free")),
        "temporarily_closed": _parse_bool(row.get("temporarily_closed")),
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
    if _parse_bool(row.get("is_local_offer")) or "support_description" in row:
        service["local_offer"] = _offer(row)
    _outpost_parts(service, row)
    return service


def _outpost_parts(service: dict[str, Any], row: dict[str, str]) -> None:
    if any(name in row for name in ("contact_name", "contact_email", "contact_phone")):
        visible = {"visible": _parse_bool(row.get("contact_visible"))}
        named = {name: row.get(f"contact_{name}") for name in ("name", "title", "email", "phone")}
        service["contacts"].append(named | visible)
    if any(name in row for name in ("location_name", "location_address_1", "location_postcode")):
        service["locations"].append(_outpost_place(row))
    if "cost_option" in row or "cost_amount" in row:
        amount = row.get("cost_amount", "").lstrip("£")
        number: Any = float(amount) if re.fullmatch(r"\d+(\.\d+)?", amount) else amount or None
        service["cost_options"].append(
            {"option": row.get("cost_option"), "amount": number, "cost_type": row.get("cost_type")}
        )
    if "scheduled_weekday" in row:
        times = {f"{name}_at": row.get(f"schedules_{name}_at") for name in ("opens", "closes")}
        # Outpost's sample file has “hh:mm:ss” for a missing time.
        times = {name: None if (time or "").startswith("hh") else time for name, time in times.items()}
        service["regular_schedules"].append({"weekday": row["scheduled_weekday"], **times})


def _outpost_place(row: dict[str, str]) -> dict[str, Any]:
    place: dict[str, Any] = {
        "name": row.get("location_name"),
        "address_1": row.get("location_address_1"),
        "city": row.get("location_city"),
        "postal_code": row.get("location_postcode"),
        "visible": _parse_bool(row.get("location_visible")),
        "mask_exact_address": _parse_bool(row.get("mask_exact_address")),
        "accessibilities": _parse_names(row.get("location_accessibilities")),
        # Outpost exports have no location IDs, so the address is the key.
        "id": "/".join(row.get(f"location_{name}", "") for name in ("name", "address_1", "postcode")),
    }
    try:
        point = [float(row["location_longitude"]), float(row["location_latitude"])]
    except (KeyError, ValueError):
        return place
    return place | {"geometry": {"type": "Point", "coordinates": point}}


def _offer(row: dict[str, str]) -> dict[str, Any]:
    columns = (
        "outcomes",
        "recent_send_training",
        "parental_involvement",
        "information_sharing",
        "environment_accessibility",
        "how_to_start",
        "future_plans",
    )
    answers = [
        {"question": question, "answer": row[name]}
        for name, question in zip(columns, OUTPOST_QUESTIONS, strict=True)
        if name in row
    ]
    return {"description": row.get("support_description"), "survey_answers": answers}


def _parse_bool(cell: str | None) -> bool | None:
    return None if cell is None else cell.casefold() in TRUE


def _parse_names(cell: str | None) -> list[dict[str, str]]:
    return [{"name": name.strip()} for name in (cell or "").split(";") if name.strip()]
