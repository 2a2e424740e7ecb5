"""A client for Elasticsearch 8 or 9 or OpenSearch, which detects the product on first use."""

import logging
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

from elastic_transport import HttpHeaders, Transport, TransportApiResponse, TransportError
from elastic_transport.client_utils import url_to_node_config
from elasticsearch import ApiError, Elasticsearch

from search.exceptions import SearchError

READ_TIMEOUT_SECONDS = 2
WRITE_TIMEOUT_SECONDS = 60
PRODUCT = "x-elastic-product"
# The client's media types, mapped to those that OpenSearch accepts.
_MEDIA_TYPES = {
    "application/vnd.elasticsearch+json": "application/json",
    "application/vnd.elasticsearch+x-ndjson": "application/x-ndjson",
}

logger = logging.getLogger(__name__)


class ClusterUnavailableError(SearchError):
    """A cluster request failed. The message gives the error type and status, and never the query.

    `is_about_the_question` is true when the cluster is healthy but rejected this particular query.
    """

    def __init__(self, message: str, *, is_about_the_question: bool = False) -> None:
        super().__init__(message, code="query_rejected" if is_about_the_question else "cluster_unavailable")
        self.is_about_the_question = is_about_the_question


@contextmanager
def translate_errors() -> Iterator[None]:
    """Convert client and transport errors to ClusterUnavailableError."""
    try:
        yield
    except ApiError as error:
        status = error.meta.status
        # Too many clauses. Inside a multi-search response this has a different status.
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
    """A transport that also supports OpenSearch, by using plain JSON media types.

    The product is detected from a header that Elasticsearch has sent since 7.14.
    """

    _is_elasticsearch: bool | None = None

    def perform_request(  # type: ignore[override]  # options are passed through
        self, method: str, target: str, *, headers: Mapping[str, str] | None = None, **options: Any
    ) -> TransportApiResponse:
        headers = HttpHeaders(headers or {})
        if self._is_elasticsearch is None:
            probe_headers = HttpHeaders({**headers, "accept": "application/json"})
            probe_headers.pop("content-type", None)
            response = super().perform_request("GET", "/", headers=probe_headers, **(options | {"body": None}))
            self._is_elasticsearch = PRODUCT in response.meta.headers
        if self._is_elasticsearch:
            return super().perform_request(method, target, headers=headers, **options)
        for name in ("accept", "content-type"):
            if name in headers:
                media_type = headers[name].partition(";")[0]
                headers[name] = _MEDIA_TYPES.get(media_type, media_type)
        response = super().perform_request(method, target, headers=headers, **options)
        response_headers = HttpHeaders({**response.meta.headers, PRODUCT: "Elasticsearch"})
        return TransportApiResponse(replace(response.meta, headers=response_headers), response.body)
