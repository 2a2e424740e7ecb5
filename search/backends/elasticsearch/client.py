"""A client that sends the same requests to Elasticsearch and OpenSearch, and checks their responses."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import Any
from urllib.parse import urlsplit

from elastic_transport import HttpHeaders, Transport, TransportApiResponse, TransportError
from elastic_transport.client_utils import url_to_node_config
from elasticsearch import ApiError, Elasticsearch

from search.exceptions import ClusterUnavailableError

READ_TIMEOUT_SECONDS = 2
WRITE_TIMEOUT_SECONDS = 60
PRODUCT = "x-elastic-product"
# The client's media types, mapped to those that both products accept.
_MEDIA_TYPES = {
    "application/vnd.elasticsearch+json": "application/json",
    "application/vnd.elasticsearch+x-ndjson": "application/x-ndjson",
}
# A field that each endpoint's response always has, and a proxy's own page does not.
_REQUIRED_FIELDS = {"_search": "hits", "_msearch": "responses", "_bulk": "items", "_aliases": "acknowledged"}


@contextmanager
def translate_errors() -> Iterator[None]:
    """Convert client and transport errors to ClusterUnavailableError."""
    try:
        yield
    except ApiError as error:
        status = error.meta.status
        if status == 200:  # One search in a multi-search failed.
            status = error.body.get("status")
        # Too many clauses can have a different status.
        is_rejected = status == 400 or "too_many_" in str(error.body)
        raise ClusterUnavailableError(
            f"{type(error).__name__}, status {status}", is_about_the_question=is_rejected
        ) from None
    except TransportError as transport_error:
        raise ClusterUnavailableError(type(transport_error).__name__) from None


def connect(urls: Sequence[str], *, api_key: str = "", ca_file: str = "") -> Elasticsearch:
    """Return a client for the nodes at `urls`, each scheme://[user:password@]host[:port].

    It uses a short timeout and retries on another node. Raises ValueError for an invalid URL.
    """
    secure: dict[str, Any] = {"ca_certs": ca_file} if ca_file else {}
    return Elasticsearch(
        [url_to_node_config(url, use_default_ports_for_scheme=True) for url in urls],
        api_key=api_key or None,
        transport_class=CompatibleTransport,
        request_timeout=READ_TIMEOUT_SECONDS,
        max_retries=len(urls),
        retry_on_timeout=True,
        **secure,
    )


class CompatibleTransport(Transport):
    """A transport that uses plain JSON media types, so that it never needs to know which product it is talking to."""

    def perform_request(  # type: ignore[override]  # options are passed through
        self, method: str, target: str, *, headers: Mapping[str, str] | None = None, **options: Any
    ) -> TransportApiResponse:
        headers = HttpHeaders(headers or {})
        for name in ("accept", "content-type"):
            if name in headers:
                media_type = headers[name].partition(";")[0]
                headers[name] = _MEDIA_TYPES.get(media_type, media_type)
        response = super().perform_request(method, target, headers=headers, **options)
        if 200 <= response.meta.status < 300:
            _validate_response(urlsplit(target).path.rpartition("/")[2], response.body)
        # The client refuses a response without this header, which OpenSearch does not send.
        response_headers = HttpHeaders({**response.meta.headers, PRODUCT: "Elasticsearch"})
        return TransportApiResponse(replace(response.meta, headers=response_headers), response.body)


def _validate_response(endpoint: str, body: object) -> None:
    """Raise ClusterUnavailableError if a successful response is incomplete or did not come from a cluster."""
    if not isinstance(body, dict) or (endpoint in _REQUIRED_FIELDS and _REQUIRED_FIELDS[endpoint] not in body):
        raise ClusterUnavailableError("the response did not come from a search cluster")
    if endpoint in ("_search", "_msearch"):
        for result in body.get("responses", [body]):
            if result.get("timed_out"):
                raise ClusterUnavailableError("the search timed out")
            if result.get("_shards", {}).get("failed"):
                raise ClusterUnavailableError("a shard failed")
