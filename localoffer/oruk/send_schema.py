"""The JSON Schema for the `send` extension, generated from the models' choices and terms."""

from typing import Any

from localoffer.models import (
    Answer,
    Carer,
    CheckedBy,
    Delivery,
    Diagnosis,
    Kind,
    Payer,
    Plan,
    Reach,
    Referral,
    Season,
    ShortBreakKind,
    Term,
    Tier,
)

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
            "service": _object(
                {
                    "kind": _one_of(Kind) | {"description": "How results are grouped.", "default": "service"},
                    "also_called": _list(TEXT) | {"description": "Other names families use."},
                    "tier": _one_of(Tier)
                    | {"description": "Eligibility: universal, targeted, or after an assessment."},
                    "short_break": BOOLEAN | {"description": "Counts as a short break (2011 Regulations)."},
                    "short_break_kinds": _list(_one_of(ShortBreakKind))
                    | {"description": "Types of short break. If absent, they are inferred from the schedules."},
                    "diagnosis": _one_of(Diagnosis),
                    "plan": _one_of(Plan) | {"description": "Whether an EHC plan is needed."},
                    "who_decides": TEXT | {"description": "Who decides whether a child is eligible."},
                    "maximum_age_with_plan": {"type": "number", "minimum": 0},
                    "referral": _list(_one_of(Referral)) | {"description": "Who can make a referral."},
                    "waiting": _object(
                        {
                            "open": BOOLEAN,
                            "weeks": {"type": "integer", "minimum": 0},
                            "as_of": DAY,
                            "meanwhile": TEXT | {"description": "What to do while waiting."},
                        }
                    ),
                    "admission": _object(
                        {
                            "places": TEXT | {"description": "How many places a school or setting has, and for whom."},
                            "process": TEXT | {"description": "How to apply for one, and by when."},
                        }
                    ),
                    "carer": _one_of(Carer),
                    "delivery": _list(_one_of(Delivery)),
                    "reach": _one_of(Reach) | {"description": "city: anyone in the area, wherever it is delivered."},
                    "statutory": _list(TEXT) | {"description": "Codes of the coverage checklist it counts towards."},
                    "answers": _list(_object({"question": TEXT, "answer": TEXT}, required=("question", "answer"))),
                    "checked": _object({"on": DAY, "by": _one_of(CheckedBy), "role": TEXT})
                    | {"description": "The latest confirmation by a person. Editing does not set it."},
                }
            ),
            "schedule": _object({"season": _one_of(Season), "except": _list(DAY)}),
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


def _one_of(choices: Any) -> Schema:
    return {"type": "string", "enum": [str(code) for code in choices.values]}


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
