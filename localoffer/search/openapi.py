"""The OpenAPI 3.1 description of the search API. Its enums use the directory's current codes."""

from django.urls import reverse

from localoffer.oruk.openapi import INTEGER, LICENCE, NUMBER, TEXT, Values, array_of
from search import registry
from search.crisis.levels import Level
from search.documents import CONJUNCTIVE_FACETS, FACETS
from search.models import CrisisTheme
from search.parser import BUILT_IN_NAMES, NEGATION_PREFIX
from search.pipeline.filters import MAX_AGE, WORDS
from search.pipeline.parameters import HELP_NOW, MAX_CHOICES, MAX_MILES, MAX_PAGE, MAX_QUERY_LENGTH
from search.query import PAGE_SIZE, SORTS

DIALECT = "https://json-schema.org/draft/2020-12/schema"
ABOUT = (
    "Invalid parameters never cause an error: they are ignored and explained in `problems`. Keys without a value "
    "are omitted. Clients that display these results must show `urgent` above them, as its `level` says."
)
URL = TEXT | {"format": "uri-reference"}


def build_description(server: str) -> Values:
    """Return the OpenAPI document. `server` is the site's base URL."""
    parameters = _parameters()
    references = [{"$ref": f"#/components/parameters/{name}"} for name in parameters]
    query = {"name": "q", "in": "query", "schema": TEXT, "description": "The text typed so far."}
    slug = {"name": "slug", "in": "path", "required": True, "schema": TEXT | {"pattern": "^[A-Za-z0-9_-]+$"}}
    similar_path = reverse("localoffer:similar-json", args=["slug"]).replace("/slug/", "/{slug}/")
    return {
        "openapi": "3.1.0",
        "jsonSchemaDialect": DIALECT,
        "info": {
            "title": "Local Offer: search",
            "version": "1.0",
            "description": ABOUT,
            "license": {"name": "Open Government Licence v3.0", "url": LICENCE},
        },
        "servers": [{"url": server}],
        "paths": {
            reverse("localoffer:search"): _get("Results as a page", references, "text/html"),
            reverse("localoffer:search-json"): _get("Results as JSON", references, "application/json", "Answer"),
            reverse("localoffer:search-atom"): _get(
                "All full matches, newest first", references, "application/atom+xml"
            ),
            reverse("localoffer:suggestions"): _get(
                "Autocomplete suggestions", [query], "application/json", "Suggestions"
            ),
            similar_path: _get("Similar listings", [slug], "application/json", "Alike", missing=True),
        },
        "components": {"parameters": parameters, "schemas": SCHEMAS},
    }


def _parameters() -> dict[str, Values]:
    """Return the search parameters by name."""
    age_in_years = NUMBER | {"minimum": 0, "maximum": MAX_AGE}
    age_list_or_range = TEXT | {"pattern": "^[0-9.]{1,5}(-[0-9.]{1,5}|(, ?[0-9.]{1,5})+)$"}
    single: dict[str, tuple[Values, str]] = {
        "q": (TEXT, f"The search query. Only the first {MAX_QUERY_LENGTH} characters are searched."),
        "near": (TEXT, "A postcode, postcode district or local place name."),
        "miles": (NUMBER | {"exclusiveMinimum": 0, "maximum": MAX_MILES}, "The maximum distance from `near`."),
        "age": (
            {"anyOf": [age_in_years, age_list_or_range]},
            "An age in years (1.5 is eighteen months), several ages of which one must suit (7,13), or a range (13-18).",
        ),
        "literal": (TEXT | {"enum": ["1"]}, "Search for q literally, without query parsing or spelling correction."),
        "sort": (
            TEXT | {"enum": [*SORTS], "default": SORTS[0]},
            "The sort order. Sorting by near requires the `near` parameter.",
        ),
        "page": (
            INTEGER | {"minimum": 1, "maximum": MAX_PAGE, "default": 1},
            f"{PAGE_SIZE} results a page. An emergency adds support services to page 1.",
        ),
        HELP_NOW[0]: (TEXT | {"enum": [HELP_NOW[1]]}, "Always include `urgent`, whatever the query."),
    }
    lists = {
        name: ({"type": "array", "items": item, "maxItems": MAX_CHOICES}, text)
        for name, (item, text) in _get_repeatable_parameters().items()
    }
    return {
        name: {"name": name, "in": "query", "schema": schema, "description": text}
        for name, (schema, text) in (single | lists).items()
    }


def _get_repeatable_parameters() -> dict[str, tuple[Values, str]]:
    """Return (schema of one value, description) by name, for the parameters that take several values."""
    parameters = {facet: (_codes(facet), _describe_combination(facet)) for facet in FACETS}
    for name, labels in BUILT_IN_NAMES.items():
        description = ". ".join(f"{code}: {label}" for code, label in labels.items())
        parameters[name] = (TEXT | {"enum": [*labels]}, f"{description}.")
    parameters[WORDS] = (
        TEXT | {"pattern": f"^{NEGATION_PREFIX}.+"},
        f"Exclude results that mention a word: {NEGATION_PREFIX}swimming.",
    )
    parameters["without"] = (TEXT, "Disable a filter that was parsed from q: `filter:value`, such as day:saturday.")
    return parameters


def _codes(facet: str) -> Values:
    """Return a schema that accepts each of the facet's codes and its negation."""
    codes = [term.code for term in registry.vocabulary(facet)]
    if not codes:
        return TEXT
    negated = [NEGATION_PREFIX + code for code in codes]
    return TEXT | {"enum": codes + negated}


def _describe_combination(facet: str) -> str:
    how_many = "all" if facet in CONJUNCTIVE_FACETS else "any"
    return f"Results must match {how_many} of these codes; prefix a code with {NEGATION_PREFIX} to exclude it."


def _get(summary: str, parameters: list[Values], media_type: str, schema: str = "", *, missing: bool = False) -> Values:
    media = {"schema": {"$ref": f"#/components/schemas/{schema}"}} if schema else {}
    responses: Values = {"200": {"description": summary, "content": {media_type: media}}}
    if missing:
        responses["404"] = {"description": "No listing has this slug", "content": {"text/html": {}}}
    return {"get": {"summary": summary, "parameters": parameters, "responses": responses}}


def _object(required: dict[str, Values], **optional: Values) -> Values:
    return {"type": "object", "required": [*required], "properties": required | optional}


_CONTACT = _object({"name": TEXT}, phone=TEXT, text=TEXT, url=TEXT, hours=TEXT)
_LEVEL = TEXT | {
    "enum": [Level.EMERGENCY.value, Level.POSSIBLE.value],
    "description": "For an emergency, show everything in `urgent`. If danger is only possible, one number is enough.",
}
_THEME = TEXT | {"enum": CrisisTheme.values, "description": "The kind of danger. Of several, the most immediate."}
_RESULTS = array_of({"$ref": "#/components/schemas/Result"})
SCHEMAS: dict[str, Values] = {
    "Answer": _object(
        {
            "query": TEXT,
            "query_language": TEXT,
            "total": INTEGER | {"description": "The number of full matches. `results` may continue with partial matches."},
            "page": INTEGER,
            "pages": INTEGER,
            "results": _RESULTS,
            "facets": _object(
                {}, **{facet: array_of(_object({"value": TEXT, "name": TEXT, "count": INTEGER})) for facet in FACETS}
            ),
        },
        understood=array_of(_object({"filter": TEXT, "value": TEXT, "text": TEXT, "without": URL})),
        corrected=TEXT | {"description": "The query after spelling correction, if it changed."},
        urgent=_object(
            {"level": _LEVEL, "title": TEXT, "theme": _THEME, "contacts": array_of(_CONTACT)},
            instruction=TEXT | {"description": "What to do, starting with when to call 999. Absent if danger is only possible."},
            links=array_of(_object({"theme": _THEME, "text": TEXT, "url": URL})),
        ),
        helpline=_CONTACT | {"description": "One helpline, for a query about bullying or loneliness without danger."},
        definition=_object({"term": TEXT, "text": TEXT, "url": URL}) | {"description": "The glossary entry that answers the query."},
        problems=array_of(TEXT),
        decisions=_RESULTS,
        relaxations=array_of(_object({"without": TEXT, "total": INTEGER, "url": URL})),
    ),
    "Result": _object(
        {"kind": TEXT, "id": TEXT, "title": TEXT, "url": URL, "reach": TEXT | {"enum": ["place", "city", "national"]}},
        summary=TEXT,
        distance_miles=NUMBER,
        next=TEXT | {"format": "date-time"},
        confirmed_on=TEXT | {"format": "date"},
        lacks=array_of(TEXT),
        caveats=array_of(TEXT) | {"description": "Requested access needs that are met partly, or at only some venues."},
        why=array_of(TEXT),
    ),
    "Alike": _object({"results": _RESULTS}),
    "Suggestions": _object({"query": TEXT, "suggestions": array_of(_object({"text": TEXT, "kind": TEXT}, url=URL))}),
}  # fmt: skip
