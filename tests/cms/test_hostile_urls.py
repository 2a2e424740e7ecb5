"""No input to a public URL causes a server error or an oversized response."""

import json
from urllib.parse import quote_from_bytes

import pytest
from django.test import Client
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from localoffer.feedback.forms import CommentForm
from tests.cms.support.query_parameters import PARAMETERS_BY_URL
from tests.properties import examples

# Ten times the size of a normal page.
MAX_BYTES = 1_000_000

NASTY = st.sampled_from(
    [
        "0", "-1", "1e999", "NaN", "Infinity", "9" * 400, "1000000000", "٣", "½", "0x10", "1_000", "true", "null", "[]",
        "0000-00-00", "9999-12-31", "0001-01-01", "2026-02-30", "2026-11-30T25:61:61Z", "2026-11-30T00:00:00+99:99",
        "24:00", "CV6 9ZZ", "CV1", "00000000-0000-0000-0000-000000000000", "best", "soonest", "ndjson", "day:saturday",
        "' OR 1=1 --", "\x00", "%", "\\", "{{7*7}}", "../../etc/passwd", "<script>", "\u202e", "👨‍👩‍👧", "x" * 10_000,
    ]
)  # fmt: skip
VALUES = st.one_of(
    NASTY.map(lambda text: text.encode("utf-8", "surrogatepass")),
    st.text(max_size=40).map(lambda text: text.encode("utf-8", "surrogatepass")),
    st.binary(max_size=20),  # not necessarily valid UTF-8
)
PROPERTY_SETTINGS = settings(max_examples=examples(15), suppress_health_check=[HealthCheck.function_scoped_fixture])


@st.composite
def query_strings(draw: st.DrawFn, names: tuple[str, ...]) -> str:
    """Generate a query string with repeated and occasionally unknown parameters."""
    pairs = draw(st.lists(st.tuples(st.sampled_from((*names, "", "nobody[knows]")), VALUES), max_size=6))
    return "&".join(f"{name}={quote_from_bytes(value)}" for name, value in pairs)


def body_of(response) -> bytes:
    return b"".join(response.streaming_content) if response.streaming else response.content


@pytest.fixture
def visitor(db, home, tmp_path, settings) -> Client:
    settings.DATA_DIR = tmp_path
    return Client(raise_request_exception=False)


@pytest.mark.parametrize("url", PARAMETERS_BY_URL)
@PROPERTY_SETTINGS
@given(data=st.data())
def test_any_query_string_is_handled(visitor, url, data):
    response = visitor.get(f"{url}?{data.draw(query_strings(PARAMETERS_BY_URL[url]))}")

    assert response.status_code in {200, 301, 302, 304, 400, 404}
    body = body_of(response)
    assert len(body) < MAX_BYTES
    if response.headers["Content-Type"].startswith("application/json"):
        json.loads(body)


@pytest.mark.parametrize(
    "url", ["/local-offer/services/{}/", "/local-offer/services/{}/similar.json", "/local-offer/comments/{}/",
                "/decisions/{}/", "/decisions/{}.json", "/strategies/{}/", "/meetings/{}/", "/bodies/{}/",
                "/api/oruk/v3/services/{}"]
)  # fmt: skip
@PROPERTY_SETTINGS
@given(value=VALUES)
def test_any_path_argument_is_handled(visitor, url, value):
    response = visitor.get(url.format(quote_from_bytes(value, safe="") or "x"))

    assert response.status_code in {200, 301, 302, 400, 404}
    assert len(body_of(response)) < MAX_BYTES


@pytest.mark.parametrize(
    ("url", "names"),
    [
        ("/local-offer/comments/send/", ("service", "guide", *CommentForm.base_fields)),
        ("/local-offer/my-list/add/", ("ids", "then")),
        ("/local-offer/my-list/remove/", ("ids", "then")),
        ("/local-offer/search/could-not-find/", ("seal",)),
    ],
)
@PROPERTY_SETTINGS
@given(data=st.data())
def test_any_form_data_is_handled(visitor, url, names, data):
    response = visitor.post(
        url,
        data.draw(query_strings(names)),
        content_type="application/x-www-form-urlencoded",
        HTTP_ORIGIN="http://testserver",
    )

    assert response.status_code in {200, 302, 400, 403, 404, 422, 429}
    assert len(body_of(response)) < MAX_BYTES
