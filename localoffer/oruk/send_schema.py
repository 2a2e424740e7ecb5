"""The JSON Schema for the `send` extension, generated from the models' choices and terms."""

from collections.abc import Iterable
from typing import Any

from localoffer.listing_fields import FIELDS, ListingField
from localoffer.models import Answer, CheckedBy, Kind, Payer, Season, Term

Schema = dict[str, Any]
TEXT: Schema = {"type": "string"}
DAY: Schema = {"type": "string", "format": "date"}
BOOLEAN: Schema = {"type": "boolean"}


def send_schema(address: str) -> Schema:
    """Return a schema for a service that constrains only its `send` objects. `address` is the schema's URL."""
    parts = {
        "schedules": _list_of({"send": _ref("schedule")}),
        "cost_options": _list_of({"send": _ref("cost_option")}),
    }
    location = {
        "type": "object",
        "properties": {"send": _ref("location"), "accessibility": _list_of({"send": _ref("accessibility")})},
    }
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "$id": address,
        "title": "Local Offer extension to Open Referral UK 3.0 services",
        "type": "object",
        "properties": {
            "send": _ref("service"),
            **parts,
            "service_at_locations": _list_of({"location": location, **parts}),
        },
        "$defs": {
            "service": _service_schema(),
            "schedule": _object(
                {
                    "season": _one_of(Season),
                    "except": _list(DAY),
                    "months": _list({"type": "integer", "minimum": 1, "maximum": 12}),
                    "skips_bank_holidays": BOOLEAN,
                }
            ),
            "cost_option": _object({"for": _one_of(Payer)}),
            "accessibility": _object({"point": _term_of("access"), "answer": _one_of(Answer), "checked_on": DAY}),
            "location": _object(
                {
                    "mask_exact_address": BOOLEAN
                    | {"description": "The address is confidential: only the town and the postcode district are given."}
                }
            ),
        },
    }


def _service_schema() -> Schema:
    properties: Schema = {}
    for field in FIELDS:
        match field.api_path:
            case ["send", key]:
                properties[key] = _field_schema(field)
            case ["send", group, key]:
                properties.setdefault(group, _object({}))["properties"][key] = _field_schema(field)
    properties["kind"]["default"] = Kind.SERVICE.value
    properties["answers"] = _list(_object({"question": TEXT, "answer": TEXT}, required=("question", "answer")))
    properties["checked"] = _object({"on": DAY, "by": _one_of(CheckedBy), "role": TEXT})
    properties["checked"]["description"] = "The latest confirmation by a person. Editing does not set it."
    return _object(properties)


def _field_schema(field: ListingField) -> Schema:
    by_type = {
        "boolean": BOOLEAN,
        "integer": {"type": "integer", "minimum": 0},
        "age": {"type": "number", "minimum": 0},
        "date": DAY,
        "choice": _one_of(field.choices),
        "choices": _list(_one_of(field.choices)),
        "lines": _list(TEXT),
    }
    return by_type.get(field.type, TEXT) | ({"description": field.api_help} if field.api_help else {})


def _one_of(codes: Iterable[object]) -> Schema:
    return TEXT | {"enum": [str(code) for code in codes]}


def _term_of(vocabulary: str) -> Schema:
    return TEXT | {"enum": list(Term.objects.of(vocabulary).values_list("code", flat=True))}


def _list(items: Schema) -> Schema:
    return {"type": "array", "items": items}


def _list_of(properties: Schema) -> Schema:
    return _list({"type": "object", "properties": properties})


def _object(properties: Schema, required: tuple[str, ...] = ()) -> Schema:
    """Return a closed object schema, which rejects unknown keys and nulls."""
    return {"type": "object", "additionalProperties": False, "properties": properties, "required": list(required)}


def _ref(name: str) -> Schema:
    return {"$ref": f"#/$defs/{name}"}
