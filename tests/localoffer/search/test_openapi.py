"""The search as its own description has it (OpenAPI 3.1): whatever is asked, allowed there or not, is answered as described."""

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
LIKE = "/local-offer/services/{slug}/like.json"
ADDRESSES = ("/local-offer/search/", JSON, "/local-offer/search.atom", SUGGESTIONS, LIKE)
AS_DESCRIBED = [
    checks.not_a_server_error,
    checks.status_code_conformance,
    checks.content_type_conformance,
    checks.response_schema_conformance,
]
# What it asks follows from the description alone, not from words found in our code.
CONFIG = {"analysis": {"constants": {"enabled": False}}}


@pytest.fixture
def described(monkeypatch):
    """The description as the site serves it, and the site behind it."""
    # Schemathesis replaces the printer of failing examples for good; the tests after this one need theirs.
    monkeypatch.setattr(hypothesis.core, "RepresentationPrinter", hypothesis.core.RepresentationPrinter)
    # As Django's own test client does: the end of a request would close the database that the test's transaction is in.
    for signal in (request_started, request_finished):
        signal.disconnect(close_old_connections)
    yield schemathesis.openapi.from_wsgi(OPENAPI, WSGIHandler(), config=schemathesis.Config.from_dict(CONFIG))
    for signal in (request_started, request_finished):
        signal.connect(close_old_connections)


@pytest.mark.slow
@pytest.mark.parametrize("address", ADDRESSES)
@pytest.mark.parametrize("mode", GenerationMode)
@settings(max_examples=examples(12), suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(data=st.data())
def test_whatever_is_asked_is_answered_as_described(described, address, mode, data):
    case = data.draw(described[address]["GET"].as_strategy(generation_mode=mode))

    case.call_and_validate(checks=AS_DESCRIBED)


def test_what_is_described_is_all_that_is_answered(client, described):
    """A few questions whose answers hold, together, every key there is, and no other."""
    said = {
        "url": "/chess/",
        "summary": "Chess for all.",
        "codes": {facet: frozenset({registry.vocabulary(facet)[0].code}) for facet in FACETS},
        "places": (DocumentPlace(Point(52.42, -1.5), "CV6"),),
        "occurrences": (datetime(2026, 11, 30, 10, tzinfo=UTC),),
        "confirmed_on": date(2026, 11, 1),
    }
    club = SearchDocument("chess", "activity", title="Chess club", **said)
    engine().put("test", [club, SearchDocument("decision:1", "decision", title="Chess strategy", **said)])
    asked = (
        {"q": "chess"},
        {"q": "chess sunday near CV6 1AA"},
        {"q": "swiming", "age": "400"},
        {"q": "I want to kill myself"},
    )

    answers = [described[JSON]["GET"].Case(query=each).call_and_validate(checks=AS_DESCRIBED).json() for each in asked]

    described.validate()
    schemas = described.raw_schema["components"]["schemas"]
    assert {name for answer in answers for name in _names(answer)} == {*_described(schemas["Answer"], schemas)}


def test_listings_like_another_and_suggestions_are_answered_as_described(described):
    slug = Service.objects.get(name="Saturday swimming").slug

    alike = described[LIKE]["GET"].Case(path_parameters={"slug": slug}).call_and_validate(checks=AS_DESCRIBED)
    meant = described[SUGGESTIONS]["GET"].Case(query={"q": "swim"}).call_and_validate(checks=AS_DESCRIBED)

    assert alike.json()["results"]
    assert meant.json()["suggestions"]


def test_every_parameter_that_is_read_is_described(client):
    class Read(QueryDict):
        names: set[str] = set()

        def get(self, name, default=None):
            self.names.add(name)
            return super().get(name, default)

        def getlist(self, name, default=None):
            self.names.add(name)
            return super().getlist(name, default)

    read_parameters(Read("q=swimming"))

    assert Read.names == {*client.get(OPENAPI).json()["components"]["parameters"]}


@request_cache_scope()
def test_every_value_that_is_described_is_understood(client):
    for name, parameter in client.get(OPENAPI).json()["components"]["parameters"].items():
        for value in _values(parameter["schema"]):
            asked = QueryDict(mutable=True)
            asked.setlist("near", ["CV6 1AA"])
            asked.setlist(name, [str(value)])
            assert read_parameters(asked).problems == (), (name, value)


def _values(schema: dict[str, Any]) -> list[Any]:
    """Those that a schema names: its choices and its bounds."""
    schema = schema.get("items", schema)
    return [*schema.get("enum", ()), *(schema[bound] for bound in ("minimum", "maximum") if bound in schema)]


def _names(answer: Any, at: str = "") -> Iterator[str]:
    """Every key of an answer, with those above it."""
    if isinstance(answer, list):
        for each in answer:
            yield from _names(each, at)
    elif isinstance(answer, dict):
        for name, inner in answer.items():
            yield f"{at}/{name}"
            yield from _names(inner, f"{at}/{name}")


def _described(schema: dict[str, Any], schemas: dict[str, Any], at: str = "") -> Iterator[str]:
    """The same of a schema."""
    schema = schemas[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema
    if "items" in schema:
        yield from _described(schema["items"], schemas, at)
    for name, inner in schema.get("properties", {}).items():
        yield f"{at}/{name}"
        yield from _described(inner, schemas, f"{at}/{name}")
