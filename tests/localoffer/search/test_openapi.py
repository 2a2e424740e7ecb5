"""Search responses conform to the OpenAPI 3.1 description, for valid and invalid requests."""

from collections.abc import Iterator
from datetime import UTC, date, datetime
from typing import Any

import hypothesis.core
import pytest
import schemathesis
from django.core.handlers.wsgi import WSGIHandler
from django.core.signals import request_finished, request_started
from django.db import close_old_connections
from django.http import QueryDict
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from schemathesis import GenerationMode, checks

from localoffer.models import Service
from search import registry
from search.backends import engine
from search.documents import FACETS, DocumentPlace, Point, SearchDocument
from search.lib.request_cache import request_cache_scope
from search.pipeline.parameters import read_parameters
from tests.properties import examples

pytestmark = pytest.mark.usefixtures("council")

OPENAPI = "/local-offer/search/openapi.json"
JSON, SUGGESTIONS = "/local-offer/search.json", "/local-offer/search/suggestions.json"
LIKE = "/local-offer/services/{slug}/similar.json"
URLS = ("/local-offer/search/", JSON, "/local-offer/search.atom", SUGGESTIONS, LIKE)
CONFORMANCE_CHECKS = [
    checks.not_a_server_error,
    checks.status_code_conformance,
    checks.content_type_conformance,
    checks.response_schema_conformance,
]
# Generate cases from the description only, not from constants in the source code.
CONFIG = {"analysis": {"constants": {"enabled": False}}}


@pytest.fixture
def api_schema(monkeypatch):
    """The served OpenAPI description, bound to the site."""
    # Schemathesis permanently replaces Hypothesis's example printer. Restore it for later tests.
    monkeypatch.setattr(hypothesis.core, "RepresentationPrinter", hypothesis.core.RepresentationPrinter)
    # As in Django's test client: the end of a request would otherwise close the test transaction's connection.
    for signal in (request_started, request_finished):
        signal.disconnect(close_old_connections)
    handler = WSGIHandler()

    def uncompressed(environ, start_response):
        """Schemathesis's WSGI client asks for gzip but cannot read it."""
        return handler(environ | {"HTTP_ACCEPT_ENCODING": "identity"}, start_response)

    yield schemathesis.openapi.from_wsgi(OPENAPI, uncompressed, config=schemathesis.Config.from_dict(CONFIG))
    for signal in (request_started, request_finished):
        signal.connect(close_old_connections)


@pytest.mark.parametrize("url", URLS)
@pytest.mark.parametrize("mode", GenerationMode)
@settings(max_examples=examples(12), suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(data=st.data())
def test_responses_conform_to_the_description(api_schema, url, mode, data):
    case = data.draw(api_schema[url]["GET"].as_strategy(generation_mode=mode))

    case.call_and_validate(checks=CONFORMANCE_CHECKS)


def test_response_keys_match_the_description(client, api_schema):
    """Together, these queries return every described key and no other."""
    fields = {
        "url": "/chess/",
        "summary": "Chess for all.",
        "codes": {facet: frozenset({registry.vocabulary(facet)[0].code}) for facet in FACETS},
        "places": (DocumentPlace(Point(52.42, -1.5), "CV6"),),
        "card": {"partly:hoist": "Hoist (partly)"},
        "occurrences": (datetime(2026, 11, 30, 10, tzinfo=UTC),),
        "confirmed_on": date(2026, 11, 1),
    }
    club = SearchDocument("chess", "activity", title="Chess club", **fields)
    engine().put("test", [club, SearchDocument("decision:1", "decision", title="Chess strategy", **fields)])
    engine().put("test", [SearchDocument("definition:1", "definition", title="Chess", **fields)])
    queries = (
        {"q": "chess"},
        {"q": "chess with a hoist"},
        {"q": "chess sunday near CV6 1AA"},
        {"q": "swiming", "age": "400"},
        {"q": "I want to kill myself"},
        {"help": "now"},
        {"q": "im being bullied"},
    )

    responses = [
        api_schema[JSON]["GET"].Case(query=query).call_and_validate(checks=CONFORMANCE_CHECKS).json()
        for query in queries
    ]

    api_schema.validate()
    schemas = api_schema.raw_schema["components"]["schemas"]
    assert {name for response in responses for name in _response_keys(response)} == {
        *_schema_keys(schemas["Answer"], schemas)
    }


def test_similar_listings_and_suggestions_conform(api_schema):
    slug = Service.objects.get(name="Saturday swimming").slug

    similar = api_schema[LIKE]["GET"].Case(path_parameters={"slug": slug}).call_and_validate(checks=CONFORMANCE_CHECKS)
    suggestions = api_schema[SUGGESTIONS]["GET"].Case(query={"q": "swim"}).call_and_validate(checks=CONFORMANCE_CHECKS)

    assert similar.json()["results"]
    assert suggestions.json()["suggestions"]


def test_every_parameter_that_is_read_is_described(client):
    class RecordingQueryDict(QueryDict):
        names: set[str] = set()

        def __contains__(self, name):
            self.names.add(name)
            return super().__contains__(name)

        def get(self, name, default=None):
            self.names.add(name)
            return super().get(name, default)

        def getlist(self, name, default=None):
            self.names.add(name)
            return super().getlist(name, default)

    read_parameters(RecordingQueryDict("q=swimming"))

    assert RecordingQueryDict.names == {*client.get(OPENAPI).json()["components"]["parameters"]}


@request_cache_scope()
def test_every_described_value_is_accepted(client):
    for name, parameter in client.get(OPENAPI).json()["components"]["parameters"].items():
        for value in _values(parameter["schema"]):
            query = QueryDict(mutable=True)
            query.setlist("near", ["CV6 1AA"])
            query.setlist(name, [str(value)])
            assert read_parameters(query).problems == (), (name, value)


def _values(schema: dict[str, Any]) -> list[Any]:
    """Return a schema's enum values and bounds."""
    schema = schema.get("items", schema)
    return [*schema.get("enum", ()), *(schema[bound] for bound in ("minimum", "maximum") if bound in schema)]


def _response_keys(data: Any, path: str = "") -> Iterator[str]:
    """Yield the path of every key in a response."""
    if isinstance(data, list):
        for item in data:
            yield from _response_keys(item, path)
    elif isinstance(data, dict):
        for name, inner in data.items():
            yield f"{path}/{name}"
            yield from _response_keys(inner, f"{path}/{name}")


def _schema_keys(schema: dict[str, Any], schemas: dict[str, Any], path: str = "") -> Iterator[str]:
    """Yield the path of every key in a schema."""
    schema = schemas[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema
    if "items" in schema:
        yield from _schema_keys(schema["items"], schemas, path)
    for name, inner in schema.get("properties", {}).items():
        yield f"{path}/{name}"
        yield from _schema_keys(inner, schemas, f"{path}/{name}")
