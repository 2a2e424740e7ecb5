"""Invalid search input gives a normal page with an explanation, never an error."""

from urllib.parse import urlencode

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from search import registry
from search.documents import FACETS
from search.pipeline import filters
from search.pipeline.parameters import MAX_CHOICES
from tests.properties import examples

pytestmark = pytest.mark.usefixtures("council")
PAGE, JSON = "/local-offer/search/", "/local-offer/search.json"
URLS = (PAGE, JSON, "/local-offer/search.atom", "/local-offer/search/suggestions.json", "/local-offer/whats-on/")
PARAMETERS = ("q", "near", "miles", "sort", "page", "without", "literal", *filters.PARAMETERS)
HOSTILE = (
    '"',
    "'; DROP TABLE localoffer_service; --",
    "a OR b AND NOT (c NEAR d) * ^ {title}: x",
    "👨‍👩‍👧 🏊 ♿",
    "swim " * 2000,
    "x" * 10_000,
    "null\x00byte",
    "\u202e\ufeff\u0301",
    "../../etc/passwd",
    "{{ 7 * 7 }} {% if %}",
    "<script>alert(1)</script>",
    "%00 %ff %zz",
    "-1 --- ((((",
    "year 99 y0 999yo",
    "31 february 0 of 13",
    "£999999999999999999999999",
    "not not not sundays",
    "CV6 9ZZ",
    "400",
    "1000000000",
    "not-not-",
    "\ud800",
    "١٢ ½ ² 1e9 inf nan",
)


@pytest.mark.parametrize("url", URLS)
def test_hostile_input_returns_200(client, url):
    for value in HOSTILE:
        for parameters in ({"q": value}, dict.fromkeys(PARAMETERS, value)):
            query = urlencode(parameters, errors="surrogatepass")
            assert client.get(f"{url}?{query}").status_code == 200, parameters


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"q": "club age 400"}, "We could not use the age “400”"),
        ({"age": "400"}, "Enter an age such as"),
        ({"q": "swimming near CV6 9ZZ"}, "We do not know the postcode “CV6 9ZZ”"),
        ({"q": "swimming B1 1AA"}, "B1 is outside Coventry"),
        ({"q": "swimming near ZZ99 9ZZ"}, "We do not know the postcode “ZZ99 9ZZ”"),
        ({"q": "club near me"}, "Tell us a postcode or a part of Coventry"),
        ({"near": "Atlantis"}, "We do not know the place “Atlantis”"),
        ({"carer": "dragon"}, "We could not use carer “dragon”, so we left it out."),
        ({"plan": "b"}, "We could not use plan “b”, so we left it out."),
        ({"words": "swimming"}, "We could not use words “swimming”, so we left it out."),
        ({"day": "not-someday"}, "We do not know the day “not-someday”, so we left it out."),
        ({"age": "18-13"}, "Enter an age such as"),
        ({"page": "1000000000"}, "There is no page “1000000000”"),
    ],
)
def test_invalid_parameters_are_explained(client, parameters, message):
    assert message in client.get(PAGE, parameters).content.decode()
    assert any(message in problem for problem in client.get(JSON, parameters).json()["problems"])


@pytest.mark.parametrize("page", ["0", "-3", "1000000000", "9" * 400, "two", ""])
def test_invalid_page_number_returns_a_valid_page(client, page):
    data = client.get(JSON, {"page": page}).json()

    assert 1 <= data["page"] <= data["pages"]
    assert data["results"]


@pytest.mark.parametrize(
    ("url", "queries"), [(PAGE, 120), (JSON, 120), ("/local-offer/search.atom", 40), ("/local-offer/whats-on/", 50)]
)
def test_query_count_is_bounded_with_every_filter(client, django_assert_max_num_queries, url, queries):
    codes = [(facet, term.code) for facet in FACETS for term in registry.vocabulary(facet)]
    negated = [(facet, f"not-{code}") for facet, code in codes]
    unwanted = [("words", f"not-{number}") for number in range(MAX_CHOICES)]
    client.get(url)  # caches the menus and settings, which earlier tests may not have done

    with django_assert_max_num_queries(queries):
        response = client.get(f"{url}?{urlencode([*codes, *negated, *unwanted])}")

    assert response.status_code == 200


@settings(max_examples=examples(60), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.lists(st.tuples(st.sampled_from(PARAMETERS), st.text(max_size=60)), max_size=5))
def test_json_handles_any_parameters(client, pairs):
    response = client.get(JSON, dict(pairs))

    assert response.status_code == 200
    assert {"query", "total", "page", "pages", "results", "facets"} <= response.json().keys()


@pytest.mark.parametrize("url", URLS)
@settings(max_examples=examples(10), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(
    pairs=st.lists(
        st.tuples(st.sampled_from((*PARAMETERS, "from", "to", "when", "told")), st.text(max_size=80)),
        max_size=5,
    )
)
def test_search_urls_handle_any_parameters(client, url, pairs):
    assert client.get(f"{url}?{urlencode(pairs)}").status_code == 200


@settings(max_examples=examples(12), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(
    parameters=st.dictionaries(
        st.sampled_from(["page", "per_page", "q", "postcode", "proximity", "modified_after", "minimal", "full"]),
        st.text(max_size=30),
        max_size=4,
    )
)
def test_oruk_api_handles_any_parameters(client, parameters):
    assert client.get("/api/oruk/v3/services", parameters).status_code < 500


@given(seal=st.text(max_size=200))
@settings(max_examples=examples(10), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
def test_could_not_find_form_handles_any_token(client, seal):
    response = client.post("/local-offer/search/could-not-find/", {"seal": seal}, HTTP_ORIGIN="http://testserver")

    assert response.status_code == 302
