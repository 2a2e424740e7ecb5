"""The API's description of itself: its root document, its OpenAPI 3.0 document and the JSON Schema of `send`."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from localoffer.listing_fields import FIELDS, ListingField
from localoffer.models import Answer, CheckedBy, Kind, Payer, Season, Term
from localoffer.oruk.parameters import MAX_PER_PAGE, PER_PAGE

Values = dict[str, Any]
VERSION = "HSDS-UK-3.0"
PROFILE = "https://docs.openreferraluk.org/en/v3.0/"
SCHEMAS = "https://raw.githubusercontent.com/openreferral/uk-profile/main/schema/"
LICENCE = "https://www.nationalarchives.gov.uk/doc/open-government-licence/version/3/"

TEXT, NUMBER, INTEGER, BOOLEAN = ({"type": kind} for kind in ("string", "number", "integer", "boolean"))
DAY: Values = {"type": "string", "format": "date"}
UUID = {"type": "string", "format": "uuid"}
PARAMETERS: dict[str, tuple[Values, str]] = {
    "search": (TEXT, "Every word must appear in the name, alternative name, description or organisation name."),
    "page": (INTEGER | {"minimum": 1, "default": 1}, "The page number. A page past the end is empty."),
    "per_page": (INTEGER | {"minimum": 1, "maximum": MAX_PER_PAGE, "default": PER_PAGE}, "Results per page."),
    "format": (TEXT | {"enum": ["json", "ndjson"]}, "ndjson streams all results, one object per line, without paging."),
    "full": (BOOLEAN, "Include nested objects. The default is true for services and false for other lists."),
    "full_service": (BOOLEAN, "Include each organisation's services in full."),
    "minimal": (BOOLEAN, "Return only IDs and modification times, in a single page."),
    "modified_after": (TEXT | {"format": "date-time"}, "Changed at or after this time, including in nested objects."),
    "taxonomy_term_id": (UUID, "Has this exact term."),
    "taxonomy_id": (UUID, "Has any term of this taxonomy."),
    "parent_id": (UUID, "Direct children of this term."),
    "top_only": (BOOLEAN, "Only top-level terms."),
    "organization_id": (UUID, "Is provided by this organisation."),
    "minimum_age": (NUMBER, "Its own minimum age is this or higher."),
    "maximum_age": (NUMBER, "Its own maximum age is this or lower."),
    "start_time": (TEXT, "Starts at this time or later, as 09:30."),
    "end_time": (TEXT, "Ends at this time or earlier, as 17:00."),
    "day": (TEXT | {"enum": ["MO", "TU", "WE", "TH", "FR", "SA", "SU"]}, "Runs on this day of the week."),
    "postcode": (TEXT, "Serves this postcode or, with proximity, is near it."),
    "proximity": (NUMBER, "Maximum distance from the postcode, in metres."),
}
PAGING = ("search", "page", "per_page", "format")
LISTING = (
    *PAGING, "full", "modified_after", "taxonomy_term_id", "taxonomy_id", "organization_id", "minimum_age",
    "maximum_age", "start_time", "end_time", "day", "postcode", "proximity",
)  # fmt: skip
PAGE: Values = {
    "type": "object",
    "required": ["total_items", "total_pages", "page_number", "size", "first_page", "last_page", "empty", "contents"],
    "properties": {
        **dict.fromkeys(("total_items", "total_pages", "page_number", "size"), INTEGER),
        **dict.fromkeys(("first_page", "last_page", "empty"), BOOLEAN),
        "contents": {"type": "array"},
    },
}
MESSAGE: Values = {
    "type": "object",
    "required": ["type", "timestamp", "data"],
    "properties": {
        "type": TEXT,
        "timestamp": TEXT | {"format": "date-time"},
        "data": {"type": "object", "properties": {"id": UUID, "url": TEXT | {"format": "uri"}}},
    },
}
ERROR: Values = {
    "type": "object",
    "required": ["error"],
    "properties": {"error": TEXT, "parameter": TEXT},
}


@dataclass(frozen=True, slots=True)
class Resource:
    """A resource type: its path, its list parameters and the standard's schema file."""

    path: str
    parameters: tuple[str, ...]
    schema: str


RESOURCES = (
    Resource("services", (*LISTING, "minimal"), "compiled/service.json"),
    Resource("service_at_locations", LISTING, "compiled/service_at_location.json"),
    Resource("organizations", (*PAGING, "full", "full_service", "modified_after"), "compiled/organization.json"),
    Resource("taxonomies", PAGING, "taxonomy.json"),
    Resource("taxonomy_terms", (*PAGING, "taxonomy_id", "parent_id", "top_only"), "taxonomy_term.json"),
)


def build_root_document(openapi_url: str, send_schema_url: str) -> Values:
    """Return the root document."""
    return {
        "version": VERSION,
        "profile": PROFILE,
        "openapi_url": openapi_url,
        "send": {"schema_url": send_schema_url},
        "license": LICENCE,
    }


def build_openapi_document(server: str) -> Values:
    paths: Values = {"/": {"get": _operation("API metadata", [], {"type": "object"})}}
    for kind in RESOURCES:
        one = {"$ref": SCHEMAS + kind.schema}
        parameters = [{"$ref": f"#/components/parameters/{name}"} for name in kind.parameters]
        page = {
            "allOf": [
                {"$ref": "#/components/schemas/Page"},
                {"type": "object", "properties": {"contents": {"type": "array", "items": one}}},
            ]
        }
        key = {"name": "id", "in": "path", "required": True, "schema": UUID}
        paths[f"/{kind.path}"] = {"get": _operation(f"A page of {kind.path}", parameters, page, bad=True)}
        paths[f"/{kind.path}/{{id}}"] = {"get": _operation(f"One of {kind.path}", [key], one, missing=True)}
    return {
        "openapi": "3.0.3",
        "info": {
            "title": "Local Offer: Open Referral UK",
            "version": "3.0",
            "license": {"name": "Open Government Licence v3.0", "url": LICENCE},
        },
        # OpenAPI 3.1's `webhooks`, as an extension that 3.0 clients ignore.
        "x-webhooks": {
            f"service.{kind}": {
                "post": {
                    "summary": f"A listing was {kind}: its ID and URL. Signed using Standard Webhooks 1.",
                    "requestBody": {"content": {"application/json": {"schema": MESSAGE}}},
                    "responses": {"2XX": {"description": "Accepted"}, "410": {"description": "Stop sending messages"}},
                }
            }
            for kind in ("added", "changed", "gone")
        },
        "servers": [{"url": server}],
        "paths": paths,
        "components": {
            "parameters": {
                name: {"name": name, "in": "query", "required": False, "schema": schema, "description": help_text}
                for name, (schema, help_text) in PARAMETERS.items()
            },
            "schemas": {"Page": PAGE, "Refusal": ERROR},
        },
    }


def _operation(
    summary: str, parameters: list[Values], schema: Values, *, bad: bool = False, missing: bool = False
) -> Values:
    error_response = {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Refusal"}}}}
    responses: Values = {"200": {"description": summary, "content": {"application/json": {"schema": schema}}}}
    if bad:
        responses["400"] = error_response | {"description": "Invalid parameter"}
    if missing:
        responses["404"] = error_response | {"description": "Not found"}
    return {"summary": summary, "parameters": parameters, "responses": responses}


def send_schema(address: str) -> Values:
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
                    "except": array_of(DAY),
                    "months": array_of({"type": "integer", "minimum": 1, "maximum": 12}),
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


def _service_schema() -> Values:
    properties: Values = {}
    for field in FIELDS:
        match field.api_path:
            case ["send", key]:
                properties[key] = _field_schema(field)
            case ["send", group, key]:
                properties.setdefault(group, _object({}))["properties"][key] = _field_schema(field)
    properties["kind"]["default"] = Kind.SERVICE.value
    properties["answers"] = array_of(_object({"question": TEXT, "answer": TEXT}, required=("question", "answer")))
    properties["checked"] = _object({"on": DAY, "by": _one_of(CheckedBy), "role": TEXT})
    properties["checked"]["description"] = "The latest confirmation by a person. Editing does not set it."
    return _object(properties)


def _field_schema(field: ListingField) -> Values:
    by_type: dict[str, dict[str, Any]] = {
        "boolean": BOOLEAN,
        "integer": {"type": "integer", "minimum": 0},
        "age": {"type": "number", "minimum": 0},
        "date": DAY,
        "choice": _one_of(field.choices),
        "choices": array_of(_one_of(field.choices)),
        "lines": array_of(TEXT),
    }
    return by_type.get(field.type, TEXT) | ({"description": field.api_help} if field.api_help else {})


def _one_of(codes: Iterable[object]) -> Values:
    return TEXT | {"enum": [str(code) for code in codes]}


def _term_of(vocabulary: str) -> Values:
    return TEXT | {"enum": list(Term.objects.of(vocabulary).values_list("code", flat=True))}


def array_of(items: Values) -> Values:
    return {"type": "array", "items": items}


def _list_of(properties: Values) -> Values:
    return array_of({"type": "object", "properties": properties})


def _object(properties: Values, required: tuple[str, ...] = ()) -> Values:
    """Return a closed object schema, which rejects unknown keys and nulls."""
    return {"type": "object", "additionalProperties": False, "properties": properties, "required": list(required)}


def _ref(name: str) -> Values:
    return {"$ref": f"#/$defs/{name}"}
